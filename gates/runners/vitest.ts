import * as vitest from 'vitest';
import type { RunnerTestCase } from 'vitest';
import { PEERS, checkPeer } from '../../runner/host/peer-packages.ts';
import { gateTest } from '../system/system-gate.ts';
import { testFileOf } from '../test-location.ts';
import type { TestLocation } from '../test-location.ts';

/** The test that is being run just now. */
export function thisTest(): TestLocation {
  checkPeer(PEERS.gates);
  const { currentTestName, testPath } = vitest.expect.getState();
  if (currentTestName === undefined || testPath === undefined) {
    throw new Error('a gate must be called within a test of vitest');
  }
  return { test: currentTestName, file: testFileOf(testPath) };
}

/** Milliseconds until the test that is being run fails, whatever it does; null if it may take as long as it likes. */
export function timeLeft(): number | null {
  // Vitest has it since 4.1.
  const runner = vitest.TestRunner as Partial<typeof vitest.TestRunner> | undefined;
  const test = runner?.getCurrentTest?.<RunnerTestCase | undefined>();
  const start = test?.result?.startTime;
  if (test === undefined || start === undefined || !(test.timeout > 0 && test.timeout < Infinity))
    return null;
  return test.timeout - (Date.now() - start);
}

/** Declares a gate over a system as a test of vitest, without a timeout. */
export function systemGate(...gate: Parameters<typeof gateTest>): void {
  const run = gateTest(...gate);
  checkPeer(PEERS.gates);
  vitest.test(gate[0], { timeout: 0 }, (context) =>
    run({ ...thisTest(), id: context.task.id }, async (page) => {
      // Reporters show annotations beside the test, such as GitHub's beside the line. Vitest has them since 3.2.
      if ('annotate' in context) await context.annotate(`HTML report: ${page}`);
    }),
  );
}
