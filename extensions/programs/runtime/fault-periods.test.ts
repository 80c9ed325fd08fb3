import { expect, it } from 'vitest';
import { SECOND, always, createWorld, defineSystem } from '../../../sim/index.ts';
import type { Fault } from '../../../sim/index.ts';
import { ANY_CLIENT } from '../../../sim/checks/service/client-waits.ts';
import { FaultPeriods } from '../../../sim/checks/service/fault-periods.ts';
import { loadPrograms } from './load-programs.ts';
import { httpClient, program } from './program.ts';
import { runToEnd } from './settle.ts';

const link = { from: 'ann', to: 'server' };

it.each<[Fault, string, number]>([
  [{ kind: 'crash', node: 'server', for: 3 * SECOND }, 'crash server', 4],
  // The process restarts after a second.
  [{ kind: 'crash', node: 'server', signal: 'SIGKILL' }, 'crash server', 2],
  [{ kind: 'pause', node: 'server', for: 2 * SECOND }, 'pause server', 3],
  [{ kind: 'isolate', node: 'server', only: 'connection' }, 'reset server', 1],
  // The recovery phase heals this fault.
  [{ kind: 'cut', link }, 'cut ann → server', 10],
])(
  'reports the fault %j, injected at 1 s, as a period named "%s" that ends at %i s',
  async (fault, name, end) => {
    const system = defineSystem({
      nodes: { server: program('../testing/failing-server.ts'), ann: httpClient() },
      properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
    });
    await loadPrograms(system);
    const plan = { faults: [{ at: SECOND, fault }], requests: [] };
    const spec = system.build({
      ...system.generate(1),
      plan,
      span: { chaos: 10 * SECOND, recovery: SECOND },
    });
    const monitors: FaultPeriods[] = [];
    const watch = [
      (view: ConstructorParameters<typeof FaultPeriods>[0]) => {
        const monitor = new FaultPeriods(view, system.clientTerms ?? ANY_CLIENT);
        monitors.push(monitor);
        return monitor;
      },
    ];
    await runToEnd(createWorld({ ...spec, watch }));
    expect(monitors[0]?.all).toMatchObject([{ name, from: SECOND, until: end * SECOND }]);
  },
);
