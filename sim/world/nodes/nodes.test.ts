import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import type { PropertyFamily } from '../../checks/property/property.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import type { Script, ScriptTypes } from '../../testing/scripted-process.ts';
import { deliveries, eventsOfKind, runScripted, startScripted } from '../../testing/scripted-run.ts';
import type { ScriptedRunResult, ScriptedRun } from '../../testing/scripted-run.ts';

const TICK = 10 * MILLISECOND;

/** Every node saves its tick count every 10 ms, and starts from the saved count. */
const counting: Script = {
  timers: ['tick'],
  start(_self, out) {
    out.setTimer(0, TICK, TICK);
  },
  input(input, out, _state, now) {
    if (input.kind !== 'timer') return;
    out.setTimer(0, TICK, TICK);
    out.save(payloadOf('image', now));
  },
};

function struck(faults: readonly (readonly [number, Fault])[], rest: ScriptedRun = {}): ScriptedRunResult {
  return runScripted({ script: counting, faults, ...rest });
}

function ticksOf(run: ScriptedRunResult, node: string, start: number, end: number): number {
  return eventsOfKind(run, 'timer').filter(([at, of]) => of === node && at > start && at < end).length;
}

function startsOf(run: ScriptedRunResult, node: string): (readonly [number, unknown])[] {
  return run.events.flatMap((event) =>
    event.e === 'start' && event['node'] === node ? [[event.t, event['disk']] as const] : [],
  );
}

describe('a node', () => {
  it("crashes, and restarts from its disk after the fault's duration", () => {
    const run = struck([[500_000, { kind: 'crash', node: 'a', for: 200_000 }]]);
    expect(startsOf(run, 'a')).toEqual([
      [0, 'blank'],
      [700_000, 'durable'],
    ]);
    expect(ticksOf(run, 'a', 500_000, 700_001)).toBe(0);
    expect(ticksOf(run, 'a', 700_001, SECOND)).toBe(29);
    expect(run.result.counts).toMatchObject({ crashes: 1, restarts: 1 });
  });

  it.each(['restart', 'start'] as const)('stays down until %s', (kind) => {
    const run = struck([
      [500_000, { kind: 'crash', node: 'a' }],
      [800_000, { kind, node: 'a' }],
    ]);
    expect(startsOf(run, 'a').map(([at]) => at)).toEqual([0, 800_000]);
  });

  it('starts only once if several starts are scheduled', () => {
    const run = struck([
      [500_000, { kind: 'crash', node: 'a', for: 100_000 }],
      [550_000, { kind: 'restart', node: 'a' }],
      [550_000, { kind: 'start', node: 'a' }],
    ]);
    expect(startsOf(run, 'a').map(([at]) => at)).toEqual([0, 550_000]);
  });

  it('can be off at first and be started by the plan', () => {
    const run = struck([[300_000, { kind: 'start', node: 'c' }]], { off: ['c'] });
    expect(startsOf(run, 'c')).toEqual([[300_000, 'blank']]);
  });

  it('loses its queued inputs and pending requests in a crash', () => {
    const run = runScripted({
      script: { input: (_input, out) => void out.save(payloadOf('image')) },
      diskLatency: [100, 100],
      requests: [1, 2, 3].map((at) => ({ at, node: 'a', body: payloadOf('ask') })),
      faults: [[50, { kind: 'crash', node: 'a', for: 10 }]],
    });
    expect(run.result.counts).toMatchObject({ requests: 1, dropped: 2, saves: 1 });
    expect(startsOf(run, 'a').map(([, disk]) => disk)).toEqual(['blank', 'blank']);
  });

  it('takes no step while it is paused, queues its inputs, and its clock keeps running', () => {
    const run = struck([[505_000, { kind: 'pause', node: 'a', for: 100_000 }]]);
    expect(ticksOf(run, 'a', 500_000, 605_000)).toBe(0);
    expect(eventsOfKind(run, 'timer').filter(([at]) => at === 605_000)).toEqual([[605_000, 'a']]);
    expect(ticksOf(run, 'b', 505_000, 605_000)).toBe(10);
  });

  it('is paused until the longest of its pauses is over', () => {
    const run = struck([
      [500_000, { kind: 'pause', node: 'a', for: 100_000 }],
      [520_000, { kind: 'pause', node: 'a', for: 200_000 }],
      [530_000, { kind: 'pause', node: 'a', for: 10_000 }],
    ]);
    expect(ticksOf(run, 'a', 500_000, 720_000)).toBe(0);
    expect(eventsOfKind(run, 'resume')).toEqual([[720_000, 'a']]);
  });

  it('holds back the effects after a save that became durable during a pause', () => {
    const run = runScripted({
      script: {
        start(self, out) {
          if (self !== 0) return;
          out.save(payloadOf('image'));
          out.send(1, payloadOf('word'));
        },
      },
      diskLatency: [10_000, 10_000],
      faults: [[5_000, { kind: 'pause', node: 'a', for: 20_000 }]],
    });
    expect(eventsOfKind(run, 'durable')).toEqual([[10_000, 'a']]);
    expect(deliveries(run, 'word')).toEqual([[26_000, 'b', 'a', 0]]);
  });

  it("drifts at the fault's rate from the fault on", () => {
    const run = struck([[500_000, { kind: 'drift', node: 'a', ppm: 100_000 }]]);
    // 10 ms of its own clock are 9.0909 ms of true time.
    expect(ticksOf(run, 'a', 500_000, SECOND)).toBe(54);
    expect(ticksOf(run, 'b', 500_000, SECOND)).toBe(49);
  });

  it('keeps its clock across restarts, with a different offset from other nodes', () => {
    const clocks: number[][] = [[], [], []];
    struck([[500_000, { kind: 'crash', node: 'a', for: 1 }]], {
      script: { start: (self, _out, _state, now) => void clocks[self]?.push(now) },
    });
    const [a = []] = clocks;
    expect((a[1] ?? 0) - (a[0] ?? 0)).toBe(500_001);
    expect(new Set(clocks.map(([first]) => first)).size).toBe(3);
  });

  it('has its own constant drift within the profile', () => {
    const world = startScripted({ driftPpm: 300, members: Array.from({ length: 40 }, (_, i) => `n${i}`) });
    const rates = Array.from({ length: 40 }, (_, node) => world.view.driftPpm(node));
    expect(Math.max(...rates)).toBeGreaterThan(150);
    expect(Math.max(...rates)).toBeLessThanOrEqual(300);
    expect(Math.min(...rates)).toBeLessThan(-150);
    expect(Math.min(...rates)).toBeGreaterThanOrEqual(-300);
  });

  it('gets a new incarnation at every start, which is positive, unique and unordered', () => {
    const drawn: number[] = [];
    runScripted({
      script: { start: (_self, _out, state) => void drawn.push(state.incarnation) },
      faults: Array.from(
        { length: 30 },
        (_, i) => [i * 100 + 100, { kind: 'crash', node: 'a', for: 50 }] as const,
      ),
    });
    expect(drawn).toHaveLength(33);
    expect(new Set(drawn).size).toBe(33);
    expect(drawn.every((incarnation) => Number.isSafeInteger(incarnation) && incarnation > 0)).toBe(true);
    expect(drawn).not.toEqual([...drawn].sort((x, y) => x - y));
  });
});

describe('a disk', () => {
  it('takes a time within its range for each save', () => {
    const run = struck([], { diskLatency: [1_000, 3_000], chaos: 10 * SECOND });
    const begun = new Map<unknown, number>();
    const took: number[] = [];
    for (const { e, t, node } of run.events) {
      if (e === 'timer') begun.set(node, t);
      if (e === 'durable') took.push(t - (begun.get(node) ?? 0));
    }
    expect(took.length).toBeGreaterThan(2_000);
    expect(Math.min(...took)).toBeLessThan(1_010);
    expect(Math.min(...took)).toBeGreaterThanOrEqual(1_000);
    expect(Math.max(...took)).toBeGreaterThan(2_990);
    expect(Math.max(...took)).toBeLessThanOrEqual(3_000);
  });

  it("is slow for the fault's duration, and the slower of two faults applies", () => {
    const run = struck([
      [200_000, { kind: 'diskSlow', node: 'a', latency: [5_000, 5_000], for: 300_000 }],
      [300_000, { kind: 'diskSlow', node: 'a', latency: [7_000, 7_000], for: 100_000 }],
    ]);
    const durable = eventsOfKind(run, 'durable').map(([at]) => at / MILLISECOND);
    expect(durable).toContain(215);
    expect(durable).toContain(317);
    expect(durable).toContain(415);
    expect(durable.some((at) => at > 511)).toBe(false);
  });

  it('recovers only when the last save that started during the fault is done', () => {
    const changed: number[] = [];
    const family: PropertyFamily<ScriptTypes> = {
      name: 'conditions',
      properties: [{ id: 'seen', sentence: 'Seen.', requirements: [], kind: 'always' }],
      monitor: (view) => ({ onConditions: () => void changed.push(view.now / MILLISECOND) }),
    };
    const slow = { kind: 'diskSlow', node: 'a', latency: [500_000, 500_000] } as const;
    struck([[205_000, { ...slow, for: 10_000 }]], { families: [family], diskLatency: [1_000, 1_000] });
    expect(changed.filter((at) => at > 0 && at < 1_000)).toEqual([205, 215, 216]);
  });

  it('that hangs completes its save soon after the fault ends, and no later save too early', () => {
    const hour = 3_600 * SECOND;
    const hang = { kind: 'diskSlow', node: 'a', latency: [hour, hour] } as const;
    const rest: ScriptedRun = { diskLatency: [2_000, 3_000], chaos: 600_000, recovery: SECOND };
    const saves = (faults: readonly (readonly [number, Fault])[], setup: ScriptedRun = rest): number[] =>
      eventsOfKind(struck(faults, setup), 'durable').flatMap(([at, node]) => (node === 'a' ? [at] : []));
    const between = (from: number, to: number, all: readonly number[]): number[] =>
      all.filter((at) => at > from && at <= to);
    for (const [ends, faults] of [
      [300_000, [[205_000, { ...hang, for: 95_000 }]]],
      [
        300_000,
        [
          [205_000, hang],
          [300_000, { kind: 'heal', target: 'all' }],
        ],
      ],
      [600_000, [[205_000, hang]]],
    ] as const) {
      const all = saves(faults);
      expect(between(213_000, ends, all)).toEqual([]);
      expect(between(ends, ends + 3_000, all)).toHaveLength(1);
    }
    // The disk is still slower than normal, and the remaining latency counts from the end of the other fault.
    const slower = { kind: 'diskSlow', node: 'a', latency: [50_000, 50_000] } as const;
    const left = saves([
      [205_000, { ...hang, for: 95_000 }],
      [205_000, slower],
    ]);
    expect(between(213_000, 400_000, left)).toEqual([350_000, 400_000]);
    // The originally scheduled completion, 150 ms after the save began, must not complete the next save.
    const long = { ...hang, latency: [150_500, 150_500] } as const;
    const usual = saves([[205_000, { ...long, for: 10_000 }]], { ...rest, diskLatency: [3_000, 3_000] });
    expect(usual.filter((at) => at > 350_000 && at < 380_000).map((at) => at % 10_000)).toEqual(
      usual.filter((at) => at > 400_000 && at < 430_000).map((at) => at % 10_000),
    );
  });

  it('that is full crashes the node at its first save, and restarts it when the fault ends', () => {
    const run = struck([[305_000, { kind: 'diskFull', node: 'a', for: 200_000 }]]);
    expect(run.events.find(({ t, node }) => t === 310_000 && node === 'a')?.['effects']).toContainEqual({
      down: 'a',
      reason: 'disk full',
    });
    expect(startsOf(run, 'a').map(([at]) => at)).toEqual([0, 505_000]);
  });

  it('that is no longer full restarts only the node that it crashed', () => {
    const run = struck(
      [
        [300_000, { kind: 'crash', node: 'a' }],
        [310_000, { kind: 'diskFull', node: 'a', for: 100_000 }],
      ],
      { recovery: 1 },
    );
    expect(startsOf(run, 'a').map(([at]) => at)).toEqual([0, SECOND]);
  });

  it.each([
    ['diskWipe', 'blank'],
    ['diskCorrupt', 'corrupt'],
  ] as const)('%s: crashes the node, which finds its disk %s', (kind, found) => {
    const run = struck([[305_000, { kind, node: 'a', for: 100_000 }]]);
    expect(startsOf(run, 'a')).toEqual([
      [0, 'blank'],
      [405_000, found],
    ]);
  });

  it("that is wiped while its node is down restarts the node after the wipe's duration", () => {
    const run = struck([
      [300_000, { kind: 'crash', node: 'a', for: 100_000 }],
      [350_000, { kind: 'diskWipe', node: 'a', for: 200_000 }],
    ]);
    expect(startsOf(run, 'a')).toEqual([
      [0, 'blank'],
      [550_000, 'blank'],
    ]);
  });

  it('can have content, or be corrupt, before the first start', () => {
    expect(startsOf(struck([], { disk: { kind: 'durable', durable: payloadOf('old') } }), 'a')).toEqual([
      [0, 'durable'],
    ]);
    expect(startsOf(struck([], { disk: { kind: 'corrupt' } }), 'b')).toEqual([[0, 'corrupt']]);
  });
});

describe('recovery', () => {
  it('heals, resumes and restarts everything, ends drift and disk faults, and injects no more faults', () => {
    const setup: ScriptedRun = {
      script: counting,
      members: ['a', 'b', 'c', 'd'],
      off: ['d'],
      faults: [
        [100_000, { kind: 'crash', node: 'a' }],
        [100_000, { kind: 'pause', node: 'b', for: 10 * SECOND }],
        [100_000, { kind: 'drift', node: 'c', ppm: 5_000 }],
        [100_000, { kind: 'isolate', node: 'c' }],
        [100_000, { kind: 'diskSlow', node: 'c', latency: [9_000, 9_000] }],
        [100_000, { kind: 'flap', target: 'c', up: 1_000, down: 1_000 }],
        [200_000, { kind: 'crash', node: 'c', when: { on: 'save', n: 60 } }],
        [500_000, { kind: 'crash', node: 'b' }],
        [600_000, { kind: 'crash', node: 'b' }],
      ],
      chaos: 500_000,
      recovery: SECOND,
    };
    const run = runScripted(setup);
    expect(startsOf(run, 'a').map(([at]) => at)).toEqual([0, 500_000]);
    expect(startsOf(run, 'd')).toEqual([]);
    expect(ticksOf(run, 'b', 500_001, 1_500_000)).toBeGreaterThan(98);
    expect(run.result.counts).toMatchObject({ crashes: 1 });
    expect(run.result.virtualMicros).toBe(1_500_000);
    expect(eventsOfKind(run, 'flap').every(([at]) => at <= 500_000)).toBe(true);
    const world = startScripted(setup);
    while (world.view.now <= 510_000) world.step();
    const { view } = world;
    expect(view.isUp(0)).toBe(true);
    expect(view.isPaused(1)).toBe(false);
    expect(view.driftPpm(2)).toBe(0);
    expect(view.link(2, 0).cut).toBe(false);
    expect(view.recoveryFrom).toBe(500_000);
  });
});
