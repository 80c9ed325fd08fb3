import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Fault, TimedFault } from '../../primitives/plan/fault-plan.ts';
import { rounderTimes, smallerNumbers } from '../../primitives/plan/simpler-number.ts';
import { simplerFaults } from './simpler-fault.ts';

const END = 100_000_000;
const time = fc.integer({ min: 1, max: 60_000_000 });
const lasting = fc.oneof(
  fc.constant({}),
  time.map((each) => ({ for: each })),
);
const latency = fc.tuple(time, time).map(([a, b]) => [Math.min(a, b), Math.max(a, b)] as const);
const node = fc.constantFrom('a', 'b', 'c');

const fault: fc.Arbitrary<Fault> = fc.oneof(
  fc.tuple(node, lasting).map(([n, rest]): Fault => ({ kind: 'isolate', node: n, clients: true, ...rest })),
  fc
    .tuple(fc.shuffledSubarray(['a', 'b', 'c', 'd'], { minLength: 3 }), fc.boolean(), lasting)
    .map(([[first = '', second = '', ...others], oneWay, rest]): Fault => {
      return {
        kind: 'partition',
        groups: [[first], [second], others],
        ...(oneWay ? { oneWay } : {}),
        ...rest,
      };
    }),
  fc.tuple(node, time, time, lasting).map(([target, up, down, rest]): Fault => {
    return { kind: 'flap', target, up, down, ...rest };
  }),
  fc.tuple(node, latency, lasting).map(([n, l, rest]): Fault => {
    return { kind: 'diskSlow', node: n, latency: l, ...rest };
  }),
  fc.tuple(node, latency, lasting).map(([target, l, rest]): Fault => {
    return { kind: 'slow', target, latency: l, ...rest };
  }),
  fc.tuple(node, fc.integer({ min: 1, max: 99 }), lasting).map(([n, nth, rest]): Fault => {
    return { kind: 'crash', node: n, when: { on: 'send', n: nth, message: 'vote' }, ...rest };
  }),
  fc.tuple(node, fc.integer({ min: 1, max: 99 }), lasting).map(([n, nth, rest]): Fault => {
    return { kind: 'isolate', node: n, when: { on: 'save', n: nth }, ...rest };
  }),
  fc.tuple(node, time).map(([n, lasts]): Fault => ({ kind: 'diskCorrupt', node: n, for: lasts })),
  fc
    .tuple(node, fc.integer({ min: -500, max: 500 }))
    .map(([n, ppm]): Fault => ({ kind: 'drift', node: n, ppm })),
  fc.tuple(node, time).map(([n, lasts]): Fault => ({ kind: 'pause', node: n, for: lasts })),
  fc.tuple(node, time).map(([n, lasts]): Fault => {
    return { kind: 'pause', node: n, for: lasts, clock: 'stopped' };
  }),
);

const timed = fc.record({ at: time, fault });

describe('simpler faults', () => {
  it('terminate, whichever candidate the search continues from', async () => {
    await fc.assert(
      fc.property(timed, fc.iterator(fc.nat(), { minLength: Infinity }), (start, picks) => {
        let now: TimedFault = start;
        let steps = 0;
        for (const pick of picks) {
          const simpler = [...simplerFaults(now, END)];
          const next = simpler[pick % Math.max(1, simpler.length)];
          if (next === undefined) break;
          now = next;
          steps += 1;
          expect(steps).toBeLessThan(200);
        }
      }),
      { seed: 1 },
    );
  });

  it('have positive integer times, and at least two groups in a partition', async () => {
    await fc.assert(
      fc.property(timed, (start) => {
        for (const { at, fault: simpler } of simplerFaults(start, END)) {
          expect(Number.isSafeInteger(at) && at >= 0).toBe(true);
          if ('for' in simpler && simpler.for !== undefined) {
            expect(Number.isSafeInteger(simpler.for) && simpler.for >= 1).toBe(true);
          }
          if (simpler.kind !== 'partition') continue;
          expect(simpler.groups.length).toBeGreaterThanOrEqual(2);
          expect(simpler.groups.every((group) => group.length > 0)).toBe(true);
        }
      }),
      { seed: 1 },
    );
  });

  it.each<[string, Fault, Fault]>([
    [
      'a node alone is isolated',
      { kind: 'partition', groups: [['a'], ['b', 'c']] },
      { kind: 'isolate', node: 'a' },
    ],
    [
      'a crash happens at once',
      { kind: 'crash', node: 'a', when: { on: 'save', n: 3 } },
      { kind: 'crash', node: 'a' },
    ],
    [
      'an isolation happens at once',
      { kind: 'isolate', node: 'a', when: { on: 'saved', n: 3 } },
      { kind: 'isolate', node: 'a' },
    ],
    [
      'a suspended machine is a stalled process',
      { kind: 'pause', node: 'a', for: 5, clock: 'stopped' },
      { kind: 'pause', node: 'a', for: 5 },
    ],
    ['a lost disk is a crash', { kind: 'diskWipe', node: 'a', for: 5 }, { kind: 'crash', node: 'a', for: 5 }],
    [
      'a bad link is cut',
      { kind: 'lossy', target: { from: 'a', to: 'b' }, loss: 0.3 },
      { kind: 'cut', link: { from: 'a', to: 'b' } },
    ],
  ])('include, as the simplest candidate, the one in which %s', (_what, before, after) => {
    const [simplest] = simplerFaults({ at: 7, fault: before }, END);
    expect(simplest).toEqual({ at: 7, fault: after });
  });

  it('can start later as well as end earlier', () => {
    const simpler = [...simplerFaults({ at: 1_000, fault: { kind: 'pause', node: 'a', for: 800 } }, END)];
    expect(simpler).toContainEqual({ at: 1_000, fault: { kind: 'pause', node: 'a', for: 200 } });
    expect(simpler).toContainEqual({ at: 1_600, fault: { kind: 'pause', node: 'a', for: 200 } });
  });
});

describe('simpler numbers', () => {
  it('for a time are rounder times, the roundest first', () => {
    expect([...rounderTimes(25_080_468)].slice(0, 4)).toEqual([
      20_000_000, 30_000_000, 25_000_000, 26_000_000,
    ]);
    expect([...rounderTimes(2_000_000)]).toEqual([]);
  });

  it('for a count are smaller counts, the smallest first', () => {
    expect([...smallerNumbers(9, 1)]).toEqual([1, 5, 7, 8]);
    expect([...smallerNumbers(1, 1)]).toEqual([]);
  });
});

it('simplifies a signal, and leaves the message of a phase trigger alone', () => {
  const crash = { kind: 'crash', node: 'a', signal: 'SIGKILL' } as const;
  const simpler = (fields: object) =>
    [...simplerFaults({ at: 0, fault: { ...crash, ...fields } }, 1)].map(({ fault }) => fault);
  for (const fields of [
    { stays: 'down' },
    { signal: 'SIGTERM' },
    { when: { on: 'send', n: 1, phase: 'commit', message: 'data' } },
  ])
    expect(simpler(fields)).toEqual([crash]);
});

it('each simpler form of a fault that waits for a state keeps that state', () => {
  const after = { state: 'ping', delay: 1_234, within: 5_000 };
  const simpler = [
    ...simplerFaults({ at: 0, after, fault: { kind: 'crash', node: '@peer', for: 900 } }, 10_000),
  ];
  expect(new Set(simpler.map((each) => each.after.state))).toEqual(new Set(['ping']));
  expect(simpler.map((each) => each.after)).toContainEqual({ state: 'ping', within: 5_000 });
});
