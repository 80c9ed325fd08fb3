import * as vitest from 'vitest';
import type { RunnerTestCase } from 'vitest';
import { PEERS, checkPeer } from '../runner/host/peer-packages.ts';
import { testFileOf } from './test-location.ts';
import type { TestLocation } from './test-location.ts';

/** Returns the name and file of the vitest test that is currently running. Among concurrent tests, it is the last to have begun. */
export function thisTest(): TestLocation {
  checkPeer(PEERS.gates);
  const { currentTestName, testPath } = vitest.expect.getState();
  if (currentTestName === undefined || testPath === undefined) {
    throw new Error('a gate must be called within a test of vitest');
  }
  return { test: currentTestName, file: testFileOf(testPath) };
}

/** Returns the location of a test, whichever others run beside it. */
export function locationOf(test: Readonly<RunnerTestCase>): TestLocation {
  const names = [test.name];
  for (let { suite } = test; suite !== undefined; suite = suite.suite)
    if (suite.name) names.unshift(suite.name);
  return { test: names.join(' > '), file: testFileOf(test.file.filepath), id: test.id };
}

/** Returns the milliseconds until the current test times out, or null if it has no timeout. */
export function timeLeft(): number | null {
  // `TestRunner` exists since vitest 4.1.
  const runner = vitest.TestRunner as Partial<typeof vitest.TestRunner> | undefined;
  const test = runner?.getCurrentTest?.<RunnerTestCase | undefined>();
  const start = test?.result?.startTime;
  if (test === undefined || start === undefined || !(test.timeout > 0 && test.timeout < Infinity))
    return null;
  return test.timeout - (Date.now() - start);
}
