import { expect, it } from 'vitest';
import { MILLISECOND, SECOND, always, createWorld, defineSystem } from '../../sim/index.ts';
import type { Process, ProcessTypes, SystemRun, TraceEvent } from '../../sim/index.ts';
import { neededLosses } from './needed-losses.ts';

interface Types {
  State: readonly string[];
  Durable: never;
  Message: string;
  Request: string;
  Response: never;
  Note: never;
}

/** Forwards each request to the database once, and stores what it receives. */
const node: Process<Types> = {
  timers: [],
  start: () => [],
  step(received, input, _now, out) {
    if (input.kind === 'request') out.send(1, input.body);
    return input.kind === 'receive' ? [...received, input.message] : received;
  },
};

const system = defineSystem({
  nodes: { client: node, db: node },
  properties: [
    always<Types['State']>('the order is there before it is paid', (world) => {
      const known = world.state('db') ?? [];
      return !known.includes('payment') || known.includes('order') || { seen: 'it is not' };
    }),
  ],
});

it('finds the lost messages that the violation depends on, and no other lost messages', async () => {
  const generated = system.generate(1);
  const network = { latency: [1, 5 * MILLISECOND], loss: 0.5, duplicate: 0, order: 'fifo' } as const;
  const asked = ['visit 1', 'visit 2', 'visit 3', 'order', 'visit 4', 'visit 5', 'payment'];
  const requests = asked.map((body, at) => ({ at: at * SECOND, node: 'client', body }));
  const profile = { ...generated.profile, network };
  const found: unknown[] = [];
  let lost = 0;
  for (let seed = 1; seed <= 30; seed += 1) {
    const run: Pick<SystemRun<ProcessTypes>, 'spec'> = {
      spec: () => system.build({ ...generated, seed, profile, plan: { faults: [], requests } }),
    };
    const events: TraceEvent[] = [];
    const world = createWorld({ ...run.spec(), trace: { event: (event) => events.push(event) > 0 } });
    while (world.step());
    const { violation, counts } = world.result();
    if (violation === null) continue;
    lost += counts.lost;
    for (const { event, to } of await neededLosses(run, violation, () => Promise.resolve()))
      found.push([events.find(({ n }) => n === event)?.['body'], to]);
  }
  expect(found.length).toBeGreaterThan(3);
  expect(lost).toBeGreaterThan(2 * found.length);
  expect(new Set(found.map(String))).toEqual(new Set(['order,db']));
});

it.each([
  [50, {}, 1],
  [51, {}, 0],
  [1, { property: 'another' }, 0],
])(
  'examines at most 50 losses of a fault, and only for the same failure: %i, %j',
  async (losses, change, needed) => {
    const generated = system.generate(1);
    const network = { latency: [1, 1], loss: 0, duplicate: 0, order: 'fifo' } as const;
    const faults = [
      { at: 1, fault: { kind: 'lossy', target: 'db', loss: 0.999_999, for: SECOND } },
      { at: 3 * SECOND, fault: { kind: 'crash', node: 'client' } },
    ] as const;
    const lost = Array.from({ length: losses }, (_, index) => ({
      at: 10 + index,
      node: 'client',
      body: index === 0 ? 'order' : 'visit',
    }));
    const requests = [...lost, { at: 2 * SECOND, node: 'client', body: 'payment' }];
    const spec = () =>
      system.build({ ...generated, profile: { ...generated.profile, network }, plan: { faults, requests } });
    const world = createWorld(spec());
    while (world.step());
    const violation = world.result().violation ?? expect.unreachable();
    expect(await neededLosses({ spec }, { ...violation, ...change }, () => Promise.resolve())).toHaveLength(
      needed,
    );
  },
);
