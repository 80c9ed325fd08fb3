import { describe, expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import { FAULT_KINDS } from '../../faults/fault-table.ts';
import type { ProgramProfile } from '../../index.ts';
import type { Fault, TimedFault } from '../../primitives/plan/fault-plan.ts';
import { Stream } from '../../primitives/random/stream.ts';
import { withExtremeDraws } from '../../testing/extreme-draws.ts';
import { generateInput } from './generate-input.ts';
import { durationForPrograms, lateCallbacks, triggerForPrograms } from './program-faults.ts';

const NODES = ['server', 'ann', 'bob'];

/** Returns the faults that many seeds generate. */
function faultsFor(habits: ProgramProfile): readonly TimedFault[] {
  return Array.from({ length: 200 }, (_, seed) =>
    generateInput(seed, {
      nodes: NODES,
      members: NODES,
      clients: [],
      faults: FAULT_KINDS,
      requests: {},
      span: { chaos: 60 * SECOND, recovery: 0 },
      programs: habits,
    }),
  ).flatMap(({ plan }) => plan.faults);
}

/** Returns the fraction of faults that satisfy a predicate. */
function share(faults: readonly Fault[], isSo: (fault: Fault) => boolean): number {
  return faults.filter(isSo).length / faults.length;
}

describe('faults for ordinary programs', () => {
  const waiting = faultsFor({ delays: [6 * SECOND], syncing: ['server'] }).map(({ fault }) => fault);
  const unknown = faultsFor({ delays: [], syncing: [] }).map(({ fault }) => fault);
  const crashes = waiting.filter((fault) => fault.kind === 'crash');

  it("last slightly shorter or longer than the programs' timeouts", () => {
    const lasts = (least: number, most: number) => (fault: Fault) => {
      const time = 'for' in fault ? (fault.for ?? 0) : 0;
      return time > least * SECOND && time < most * SECOND;
    };
    const cuts = (faults: readonly Fault[]): readonly Fault[] =>
      faults.filter(({ kind }) => kind === 'isolate');
    expect(share(cuts(waiting), lasts(1.7, 5.8))).toBeGreaterThan(0.2);
    expect(share(cuts(waiting), lasts(6.2, 18.1))).toBeGreaterThan(0.2);
    expect(share(cuts(unknown), lasts(8, 18.1))).toBeLessThan(share(cuts(waiting), lasts(8, 18.1)) / 1.5);
  });

  it('are triggered after a node has sent data, or while it syncs a file', () => {
    const on = (moment: string) => (fault: Fault) =>
      fault.kind === 'crash' && fault.when !== undefined && fault.when.on === moment;
    expect(share(crashes, on('send'))).toBeGreaterThan(0.4);
    expect(share(crashes, on('save'))).toBeGreaterThan(0.03);
    expect(crashes.filter(on('save')).every(({ node }) => node === 'server')).toBe(true);
    expect(unknown.some(on('save'))).toBe(false);
  });

  it('include signals', () => {
    expect(share(crashes, (fault) => fault.kind === 'crash' && fault.signal === 'SIGTERM')).toBeGreaterThan(
      0.05,
    );
    expect(share(crashes, (fault) => fault.kind === 'crash' && fault.signal === undefined)).toBeGreaterThan(
      0.5,
    );
  });

  it('repeatedly delay the callbacks of one node in some runs', () => {
    const pauses = share(waiting, (fault) => fault.kind === 'pause' && fault.for <= SECOND / 2);
    expect(pauses).toBeGreaterThan(0.1);
  });
});

it('programs get requests for a while after the last fault, but pure processes do not', () => {
  const late = (programs: ProgramProfile | null): readonly number[] =>
    generateInput(1, {
      nodes: NODES,
      members: NODES,
      clients: [],
      faults: FAULT_KINDS,
      requests: { ann: ['lock'] },
      span: { chaos: 60 * SECOND, recovery: 10 * SECOND },
      programs,
    })
      .plan.requests.map(({ at }) => at / SECOND)
      .filter((at) => at >= 60);
  const times = late({ delays: [], syncing: [] });
  expect(times.length).toBeGreaterThanOrEqual(5);
  expect(Math.max(...times)).toBeLessThan(65);
  expect(late(null)).toEqual([]);
});

it.each([
  ['min', [1], 1000],
  ['min', [1e6], 300_000],
  ['max', [1e6], 950_000],
  ['max', [1e9], 30e6],
  ['max', [], 8e6],
] as const)('with %s draws and the timeouts %j, a fault lasts %i µs', (end, delays, duration) => {
  expect(
    withExtremeDraws(end, [0.5], () => durationForPrograms(new Stream(''), { delays, syncing: [] })),
  ).toBe(duration);
});

it.each([
  [{ syncing: ['a'] }, [0.3], { on: 'saved', n: 5 }],
  [{ changing: ['a'] }, [0.3, 0.4], { on: 'save', of: 'change', n: 8 }],
  [{ syncing: ['a'], changing: ['a'] }, [], { on: 'send', n: 10, message: 'data' }],
  [{}, [0.4], undefined],
  [{ silent: ['a'] }, [], undefined],
])('a trigger fits the profile %j', (profile, chances, when) => {
  expect(
    withExtremeDraws('max', chances, () =>
      triggerForPrograms(new Stream(''), 'a', { delays: [], syncing: [], ...profile }),
    ),
  ).toEqual({ when });
});

it('late callbacks begin within the chaos phase, and take at most half a second', () => {
  expect(withExtremeDraws('max', [], () => lateCallbacks(new Stream(''), ['a'], 9000))).toEqual(
    Array(40).fill({ at: 8000, fault: { kind: 'pause', node: 'a', for: 500_000 } }),
  );
});
