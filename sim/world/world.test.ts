import { describe, expect, it } from 'vitest';
import { LocatedError } from '../primitives/process/located-error.ts';
import { RunawayError } from '../primitives/process/runaway-error.ts';
import type { PropertyFamily, Reporter } from '../checks/property/property.ts';
import { payloadOf } from '../testing/scripted-process.ts';
import type { ScriptTypes } from '../testing/scripted-process.ts';
import { eventsOfKind, runScripted, startScripted } from '../testing/scripted-run.ts';
import type { ScriptedRun } from '../testing/scripted-run.ts';

const detail = { node: null, message: 'm', expected: 'e', seen: 's' };
const familyOf = (monitor: PropertyFamily<ScriptTypes>['monitor']): PropertyFamily<ScriptTypes> => ({
  name: 'p',
  properties: [{ id: 'p', sentence: '', requirements: [], kind: 'always' }],
  monitor,
});
const monitored = (monitor: PropertyFamily<ScriptTypes>['monitor'], setup: ScriptedRun = {}) =>
  runScripted({ chaos: 100, families: [familyOf(monitor)], ...setup });

it('extends the recovery for a monitor, and sends its probes at the next full second', () => {
  const ends: unknown[] = [];
  const run = monitored(
    (view, report) => {
      ends.push(view.plannedEnd, view.latestEnd);
      report.wakeAt(105);
      return { onWake: () => report.probe?.(1, payloadOf('')), overtime: () => 2_500_000 };
    },
    { spec: { span: { chaos: 100, recovery: 10, maxRecovery: 9e6 }, watch: () => ({}) } },
  );
  expect(ends).toEqual([110, 9_000_100]);
  expect(eventsOfKind(run, 'request')).toEqual([[1_000_100, 'b']]);
  expect(run.result.virtualMicros).toBe(2_500_000);
});

it.each([
  [50, 3],
  [100, 4],
  [105, 4],
  [110, 4],
])('ends at a wake-up at %i µs in which a monitor gives up, after %i events', (at, events) => {
  for (const stall of [{}, { stall: 7, progress: (view: { now: number }) => view.now + NaN }]) {
    const world = startScripted({
      chaos: 100,
      recovery: 10,
      ...stall,
      families: [
        familyOf((_view, report) => {
          report.wakeAt(at);
          return { onWake: () => report.neverStarts?.(1), onEnd: () => report.violate('p', detail) };
        }),
      ],
    });
    let steps = 0;
    while (world.step()) steps += 1;
    expect(steps).toEqual(events);
    expect(world.step()).toBe(false);
    expect(world.result()).toMatchObject({ verdict: 'passed', neverStarted: 'b', virtualMicros: at, events });
  }
});

it('omits faults from the recovery on, and requests from the end on', () => {
  const run = runScripted({
    chaos: 100,
    recovery: 10,
    faults: [
      [98, { kind: 'pause', node: 'b', for: 1 }],
      [99, { kind: 'crash', node: 'a' }],
      [100, { kind: 'diskFull', node: 'a' }],
    ],
    requests: [109, 110].map((at) => ({ at, node: 'a', body: payloadOf('') })),
  });
  expect(Object.keys(run.result.counts.faults)).toEqual(['crash', 'pause']);
  expect(run.result.counts).toMatchObject({ requests: 1, delivered: 0 });
  expect(run.result).not.toHaveProperty('neverStarted');
});

it("takes no event until a program's step has settled", () => {
  const world = startScripted({ programs: { a: { goesOn: () => true } } });
  expect(world.hasPrograms).toBe(true);
  expect(startScripted({}).hasPrograms).toBe(false);
  expect(world.step()).toBe(true);
  expect(world.unsettled).toBe(true);
  expect(() => world.step()).toThrow('cannot run synchronously');
  expect(world.view.state(0)).toBeUndefined();
  world.settle();
  expect(world.view.state(0)).toMatchObject({ self: 0 });
  expect(() => world.settle()).toThrow('no pending step');
});

describe('the result of a property', () => {
  const report = {
    exercise: (to: Reporter) => to.exercise('p'),
    nothing: (to: Reporter) => to.nothingToCheck?.('p'),
    undecided: (to: Reporter) => to.undecided?.('p', 'why'),
    violate: (to: Reporter) => to.violate('p', detail),
    excuse: (to: Reporter) => to.violate('p', { ...detail, seen: 'excused' }),
  };

  it.each<[(keyof typeof report)[], object]>([
    [[], {}],
    [['nothing'], { isWaived: true }],
    [['nothing', 'exercise'], { status: 'held', exercised: 1 }],
    [['exercise', 'undecided'], { isWaived: true, undecided: 'why' }],
    [['exercise', 'excuse'], { isWaived: true, undecided: 'a monitor has excused a violation: excused' }],
    [['exercise', 'excuse', 'undecided', 'violate'], { status: 'violated', exercised: 1 }],
  ])('follows from the reports %j', (calls, expected) => {
    const { result } = monitored(
      (_view, to) => ({
        onEnd: () => calls.map((call) => report[call](to)),
        excuses: (_property, { seen }) => seen === 'excused',
      }),
      { spec: { watch: () => ({}) } },
    );
    expect(result.properties.at(-1)).toStrictEqual({
      id: 'p',
      requirements: [],
      kind: 'always',
      status: 'not-exercised',
      exercised: 0,
      ...expected,
    });
  });

  it.each([
    {},
    {
      cause: 'c',
      protects: 'q',
      remedy: 'r',
      pattern: 'x',
      evidence: [1],
      since: 0,
      clues: [{ label: 'l', lines: [] }],
    },
  ])('has exactly the details that were reported: %j', (more) => {
    const { result } = monitored((_view, to) => ({ onEnd: () => to.violate('p', { ...detail, ...more }) }));
    expect(result.violation).toStrictEqual({
      property: 'p',
      atMicros: 100,
      event: 4,
      others: [],
      ...detail,
      ...more,
      ...('cause' in more && { signature: 'p | all | x c' }),
    });
  });
  const runaway = { expected: 'e', seen: 's', cause: 'c', remedy: 'r' };

  it.each([
    [new Error('no key x'), { seen: 'it threw: no key x' }],
    [
      new LocatedError('a.ts:1', new Error('no key x'), 'hint', "'no key ' + key"),
      { seen: 'it threw at a.ts:1', remedy: 'hint', pattern: 'no key any1' },
    ],
    [
      new RunawayError('no key x', { ...runaway, clues: [] }),
      { ...runaway, signature: 'no-crash | a | no key x c' },
    ],
  ])('describes a thrown %s', (error, more) => {
    const { result } = runScripted({
      programs: {
        a: {
          settled() {
            throw error;
          },
        },
      },
    });
    expect(result.violation).toStrictEqual({
      property: 'no-crash',
      atMicros: 0,
      event: 1,
      node: 'a',
      others: [],
      message: 'no key x',
      expected: 'no uncaught error',
      ...more,
    });
  });
});

it.each([true, false])(
  'creates the monitor of unselected properties only if it is always on (%s)',
  (isAlwaysOn) => {
    let isCreated = false;
    const family = {
      ...familyOf(() => {
        isCreated = true;
        return {};
      }),
      isAlwaysOn,
    };
    startScripted({ families: [family], properties: [] });
    expect(isCreated).toBe(isAlwaysOn);
    expect(() => startScripted({ families: [family, family], properties: [] })).toThrow('the same id');
  },
);

it('sends only the requests that a branch keeps', () => {
  const world = startScripted({
    requests: [0, 1].map((n) => ({ at: 5, node: 'a', body: payloadOf('', n) })),
  });
  world.branchOff('other', { faults: new Set(), requests: new Set([1]) });
  while (world.step());
  expect(world.view.state(0)?.received).toEqual([payloadOf('', 1)]);
});
