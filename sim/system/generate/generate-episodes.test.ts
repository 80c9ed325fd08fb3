import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../clock/micros.ts';
import type { TimedFault } from '../../plan/fault-plan.ts';
import { withEpisodes } from './generate-episodes.ts';
import { generateInput } from './generate-input.ts';
import { FAULT_KINDS } from '../../faults/fault-table.ts';
import type { FaultOption } from '../../input/drawn-faults.ts';

const habits = { delays: [2 * SECOND], syncing: ['store'] };
const span = { chaos: 60 * SECOND, recovery: 0 };
const times = [5, 6, 7, 20, 21, 22, 40, 41, 42].map((second) => second * SECOND);
const requests = times.map((at) => ({ at, node: 'ann', body: 'write' }));

/** Returns, for each of many seeds, the faults that episodes add to an empty plan. */
function episodesOf(faults: readonly FaultOption[]): readonly (readonly TimedFault[])[] {
  const nodes = ['api', 'store', 'ann'];
  const choices = { nodes, members: nodes, clients: [], faults: [], requests: {}, span, programs: habits };
  return Array.from({ length: 400 }, (_, seed) => {
    const input = { ...generateInput(seed, choices), plan: { faults: [], requests } };
    return withEpisodes(input, { servers: ['api', 'store'], faults, habits }).plan.faults;
  });
}

describe('episodes, in which a server gets a fault and restarts a few requests later,', () => {
  const all = episodesOf(FAULT_KINDS.filter((kind) => kind !== 'clog'));
  const some = all.filter((faults) => faults.length > 0);

  it('leave many runs unchanged', () => {
    expect(some.length / all.length).toBeGreaterThan(0.35);
    expect(some.length / all.length).toBeLessThan(0.6);
  });

  it('begin just before a request', () => {
    for (const [first] of some) expect(times).toContain((first?.at ?? 0) + MILLISECOND);
  });

  it('target servers, and only the disks of servers that write', () => {
    const struck = some.flat().map(({ fault }) => {
      const node = 'node' in fault ? fault.node : 'target' in fault ? fault.target : null;
      return `${fault.kind} ${JSON.stringify(node)}`;
    });
    expect([...new Set(struck)].sort()).toEqual([
      ...['crash "api"', 'crash "store"', 'diskFull "store"', 'diskSlow "store"'],
      ...['lossy "api"', 'lossy "store"', 'pause "api"', 'pause "store"'],
    ]);
  });

  it('mostly have a quick restart after a full disk', () => {
    const full = some.filter(([first]) => first?.fault.kind === 'diskFull');
    const quick = full.filter((faults) =>
      faults.some(({ fault }) => fault.kind === 'crash' && (fault.for ?? 0) <= SECOND),
    );
    expect(quick.length / full.length).toBeGreaterThan(0.7);
  });

  it("delay a server's messages for most of a timeout, and then cut the receiver off", () => {
    const runs = episodesOf(['clog', 'cut']).filter((faults) => faults.length > 1);
    expect(runs.length).toBeGreaterThan(40);
    for (const [clog, cut] of runs) {
      if (clog?.fault.kind !== 'clog') throw new Error('no clog comes first');
      const { link, for: held } = clog.fault;
      expect(held / (2 * SECOND)).toBeGreaterThanOrEqual(0.8);
      expect(held / (2 * SECOND)).toBeLessThan(1);
      expect(cut).toMatchObject({ at: clog.at + held, fault: { link: { from: link.to, to: link.from } } });
    }
  });

  it("use only the system's kinds of fault", () => {
    const kills = episodesOf(['kill', 'partition']).flat();
    expect(kills.length).toBeGreaterThan(0);
    for (const { fault } of kills) expect(fault).toMatchObject({ kind: 'crash', signal: 'SIGKILL' });
    expect(episodesOf(['partition']).flat()).toEqual([]);
  });
});
