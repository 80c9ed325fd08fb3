import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import { FAULT_KINDS } from '../../faults/fault-table.ts';
import type { FaultOption } from '../../runs/input/drawn-faults.ts';
import type { TimedFault } from '../../primitives/plan/fault-plan.ts';
import { withExtremeDraws } from '../../testing/extreme-draws.ts';
import { specOf } from '../../testing/scripted-run.ts';
import { withEpisodes } from './generate-episodes.ts';
import type { EpisodeChoices } from './generate-episodes.ts';
import { generateInput } from './generate-input.ts';
import { timeSpansOf } from './testing/time-spans.ts';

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

describe('the limits of episodes', () => {
  function drawn(
    end: 'min' | 'max',
    chances: number[],
    choices: Partial<EpisodeChoices>,
    chaos: number,
    busy: number[],
  ) {
    const input = specOf({
      chaos: chaos * MILLISECOND,
      requests: busy.map((at) => ({ at: at * MILLISECOND + 7, node: 'a', body: 0 })),
    });
    return withExtremeDraws(end, chances, () =>
      withEpisodes(input, {
        servers: ['a'],
        faults: ['crash'],
        habits: { delays: [], syncing: [] },
        ...choices,
      }),
    ).plan.faults;
  }
  const [NO_RESTART, STALE, AFTER_THE_END] = [0.2, 0.3, 0.7];

  it.each([
    [[], 1000, [1, 5, 10], '0+10 15+10'],
    [[AFTER_THE_END], 1000, [1, 5, 10, 12], '0+10 22+10'],
    [[NO_RESTART], 1000, [1, 10, 11, 1000], '0+10 10+10'],
    [[], 1000, [990], '989+10'],
    [[], 999, [1], ''],
    [[NO_RESTART], 3000, [], '999+10 1999+10'],
  ])(
    'with the chances %j and %i ms, fit the shortest crashes to requests at %j ms',
    (chances, chaos, busy, spans) => {
      expect(
        timeSpansOf(drawn('min', chances, {}, chaos, busy))
          .join(' ')
          .replaceAll('crash a ', ''),
      ).toBe(spans);
    },
  );

  it('are a rest of a sixteenth of the run, and a restart within the fault after four requests', () => {
    expect(
      timeSpansOf(
        drawn('max', [], { faults: ['kill', 'lossy'] }, 32_000, [1999, 2000, 2001, 2002, 2003, 2004, 11_998]),
      ),
    ).toEqual(['lossy a 1999+8000', 'crash a 3004']);
  });

  it.each<[FaultOption, object]>([
    ['crash', { when: { n: 4 }, for: SECOND }],
    ['lossy', { loss: 0.75 }],
    ['diskSlow', { latency: [0, 8 * SECOND], for: 8 * SECOND }],
    ['pause', { for: SECOND }],
  ])('bound the strength of %s', (kind, fault) => {
    const choices = { faults: [kind], habits: { delays: [], syncing: [], changing: ['a'] } };
    expect(drawn('max', [NO_RESTART], choices, 32_000, [2000])).toMatchObject([{ fault }]);
  });

  it('end a slow disk in time for the recovery', () => {
    expect(
      drawn('max', [], { servers: ['store'], faults: ['diskSlow'], habits }, 4001, [2002]),
    ).toMatchObject([{ fault: { latency: [0, SECOND], for: SECOND } }]);
  });

  it('are 24 faults in a series, and stale responses need two servers, a timeout and both kinds of fault', () => {
    const stale = (choices = {}, chances = [STALE]) =>
      timeSpansOf(
        drawn(
          'max',
          chances,
          { servers: ['a', 'b'], faults: ['clog', 'cut'], habits, ...choices },
          99_000,
          [],
        ),
      );
    expect(stale().slice(0, 3)).toEqual(['clog ba 1000+1980', 'cut ab 2980+4000', 'clog ba 7980+1980']);
    expect({ stale: stale().length, series: drawn('min', [], {}, 99_000, []).length }).toEqual({
      stale: 24,
      series: 24,
    });
    expect(
      [
        { servers: ['a'] },
        { faults: ['clog'] },
        { faults: ['cut'] },
        { habits: { ...habits, delays: [] } },
      ].flatMap((choices) => stale(choices)),
    ).toEqual([]);
    expect(stale({}, [])).toEqual([]);
  });

  it('give a server that writes four of five runs if there are two', () => {
    const firsts = episodesOf(['pause']).flatMap((faults) => timeSpansOf(faults.slice(0, 1)));
    expect(firsts.filter((first) => first.includes('store')).length / firsts.length).toBeCloseTo(0.8, 1);
  });
});
