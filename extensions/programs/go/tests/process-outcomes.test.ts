import { expect, it } from 'vitest';
import { GoPanic } from '../process/output.ts';
import { sharedOutcomes, soleOutcome } from './process-outcomes.ts';
import type { TrackedOutcome } from './process-outcomes.ts';
import { TestTracker } from './test-tracker.ts';

const PANIC = { exitCode: 2, panic: new GoPanic(['panic: wrong']) };
const TIMEOUT = { exitCode: 2, panic: new GoPanic(['panic: test timed out after 10m0s']) };

/** A process with the tests A, B and C, each in a goroutine of its own. A step such as `A begins` is an event of a test. */
function processAfter(steps: string, end: object) {
  const tracker = new TestTracker();
  const tests = ['A', 'B', 'C'].map((name) => tracker.addTest(name));
  for (const [name, event] of steps.split(', ').map((step) => step.split(' '))) {
    tracker.goroutineRuns(name.charCodeAt(0));
    if (event === 'end') tracker.hasRunAll = true;
    else if (event !== 'runs') tracker.record(tracker.addTest(name), event);
  }
  const list = { goroutines: [], hasTimers: false };
  const clean = { stoppedBy: null, exitCode: 0, panic: null, violation: null, list, virtualMicros: 0 };
  const watches = {
    leaks: { leaked: [], undecided: [] },
    lateTimers: { affected: new Map() },
    usualWaits: [],
  };
  return { ended: { tracker, ...watches, end: { ...clean, ...end } }, tests };
}

const kindOf = ({ outcome }: TrackedOutcome): string =>
  outcome.kind === 'failed' ? outcome.failure : outcome.kind;

const PARALLEL = 'A begins, A pauses, B begins, B pauses, A continues, B continues';

it.each([
  ['A begins, A failed, B begins, B passed, main end', { exitCode: 1 }, 'A check, B passed, C excluded'],
  ['A begins, A passed, B begins', PANIC, 'A passed, B panic'],
  ['A begins, A passed, B begins, A runs', PANIC, 'A passed, B panic'],
  ['A begins, A pauses, B begins', TIMEOUT, 'B timeout'],
  [`${PARALLEL}, A runs`, PANIC, 'A panic'],
  [`${PARALLEL}, B fails, A runs`, PANIC, 'A panic, B check'],
  [`${PARALLEL}, A runs`, TIMEOUT, 'A timeout, B timeout'],
  ['A begins, A passed, B begins', { exitCode: 0 }, 'A passed, B exit'],
  ['A begins, A passed, main end', { exitCode: 1 }, 'A passed, B excluded, C excluded, outside exit'],
  ['main runs', PANIC, 'outside panic'],
])('blames the right tests of a shared process after: %s', (steps, end, expected) => {
  const { ended, tests } = processAfter(steps, end);
  const outcomes = sharedOutcomes(ended, tests).map(
    (each) => `${each.test.name || 'outside'} ${kindOf(each)}`,
  );

  expect(outcomes.join(', ')).toBe(expected);
});

it.each([
  ['A begins, A failed, B begins', 'check'],
  ['A begins, A passed, B begins', 'panic'],
])(
  'gives the one test of a process its own failure, or else that of the process, after: %s',
  (steps, expected) => {
    const { ended, tests } = processAfter(steps, PANIC);

    expect(kindOf(soleOutcome(ended, tests[0]))).toBe(expected);
  },
);

it('names the companions whose failures have failed the process of a test that has passed', () => {
  const { ended, tests } = processAfter('A begins, A passed, B begins, B failed, main end', { exitCode: 1 });

  expect(soleOutcome(ended, tests[0]).outcome).toMatchObject({
    kind: 'failed',
    summary: 'The test itself has not failed, but others in its process have: B.',
  });
});

it.each([
  ['A begins, A failed, B begins, B failed', ['B', 'C']],
  [`${PARALLEL}, B fails, A failed, B failed`, ['A', 'C']],
  ['A begins, A passed, B begins', []],
])('knows the tests that come after the first failure of: %s', (steps, expected) => {
  const { ended, tests } = processAfter(steps, {});

  expect(tests.filter((test) => ended.tracker.followsFailure(test)).map(({ name }) => name)).toEqual(
    expected,
  );
});
