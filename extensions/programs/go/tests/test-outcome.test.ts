import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { placeOf } from '../process/goroutines.ts';
import type { Goroutine } from '../process/goroutines.ts';
import { GoPanic } from '../process/output.ts';
import { outcomeOf } from './test-outcome.ts';
import type { EndedTest } from './test-outcome.ts';

const RUN = '=== RUN   TestA';
const ended = (verdict: string): string => `--- ${verdict}: TestA (0.00s)`;

function outcomeWith(changes: Partial<EndedTest>): ReturnType<typeof outcomeOf> {
  return outcomeOf({
    state: 'passed',
    hasRunAll: true,
    output: [RUN, ended('PASS'), 'PASS'],
    failedAt: [],
    stoppedBy: null,
    exitCode: 0,
    panic: null,
    violation: null,
    list: { goroutines: [], hasTimers: false },
    owns: () => true,
    leaked: [],
    mayLeak: false,
    usualWaits: new Set(),
    hadLateTimers: false,
    virtualMicros: 600 * SECOND,
    packages: new Set(),
    ...changes,
  });
}

function goroutine(changes: Partial<Goroutine> = {}): Goroutine {
  const own = { name: 'app.work', place: 'app/a.go:3' };
  const waited = 599 * SECOND;
  return {
    id: 6,
    reason: 'chan send',
    waited,
    isLeaked: false,
    frames: [own],
    own,
    createdBy: null,
    holders: [],
    ...changes,
  };
}

it.each([
  ['passed', {}],
  ['skipped', { state: 'skipped' }],
  ['excluded', { state: 'waiting' }],
  ['excluded', { state: 'excluded' }],
  ['stopped', { state: 'waiting', hasRunAll: false }],
  ['stopped', { mayLeak: true }],
  ['leak', { leaked: [goroutine()], mayLeak: true }],
  ['stopped', { output: [RUN], stoppedBy: 'needs a deep recursion', exitCode: null }],
  ['check', { output: [RUN], failedAt: [1], stoppedBy: 'needs a deep recursion', exitCode: null }],
  ['passed', { state: 'outside' }],
  ['exit', { state: 'outside', exitCode: 1 }],
  ['exit', { state: 'running' }],
  ['exit', { state: 'paused' }],
  ['exit', { exitCode: 1 }],
  ['check', { state: 'failed' }],
  ['panic', { panic: new GoPanic(['panic: late']), exitCode: 2 }],
  ['assertion', { violation: { property: 'assertions-hold', message: 'it is false' } }],
  ['runaway', { violation: { property: 'no-crash', message: 'it computes forever' }, exitCode: 1 }],
  ['timeout', { output: [], exitCode: null }],
])('is %s for %j', (expected, changes) => {
  const outcome = outcomeWith(changes);

  expect(outcome.kind === 'failed' ? outcome.failure : outcome.kind).toBe(expected);
});

it('shows the message of each failure, and not what is logged after it', () => {
  const output = [
    RUN,
    '    a_test.go:1: begins',
    '    a_test.go:2: wrong:',
    '        1 is not 2',
    '    a_test.go:3: ends',
  ];

  expect(
    outcomeWith({ output: [...output, ended('FAIL')], failedAt: [4, 4], state: 'failed' }),
  ).toMatchObject({
    summary: 'a_test.go:2: wrong:',
    details: ['a_test.go:1: begins', 'a_test.go:2: wrong:', '    1 is not 2'],
  });
});

it.each([
  ['deadlock', { goroutines: [goroutine()], hasTimers: false }],
  ['timeout', { goroutines: [goroutine()], hasTimers: true }],
  ['timeout', { goroutines: [goroutine(), goroutine({ waited: 0 })], hasTimers: false }],
])('takes the end of the time for a %s', (failure, list) => {
  expect(outcomeWith({ panic: new GoPanic(['panic: test timed out after 10m0s']), list })).toMatchObject({
    failure,
  });
});

it('passes no test with any output and an exit code other than 0', async () => {
  const line = fc.oneof(fc.string(), fc.constantFrom(RUN, ended('PASS'), ended('SKIP'), '    a.go:1: x'));
  const property = fc.property(fc.array(line), fc.array(fc.nat(12)), (output, failedAt) => {
    expect(outcomeWith({ output, failedAt, exitCode: 1 }).kind).toBe('failed');
  });
  await fc.assert(property, { seed: 1 });
});

it("leaves the usual waits out of a hang, apart from the test's own goroutine and those that may block it", () => {
  const goroutines = ['chan receive', 'select', 'chan send', 'sleep', 'IO wait'].map((reason, id) =>
    goroutine({ id, reason }),
  );
  const usualWaits = new Set(goroutines.slice(0, -1).map(placeOf));
  const outcome = outcomeWith({
    state: 'running',
    exitCode: null,
    list: { goroutines, hasTimers: false },
    usualWaits,
  });

  expect(JSON.stringify(outcome).match(/(?<= in )[\w ]+(?= for)|\d other goroutines/g)).toEqual([
    'chan send',
    'chan receive',
    'IO wait',
    '2 other goroutines',
  ]);
});
