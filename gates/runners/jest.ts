import type { DefinedSystem } from '../../sim/index.ts';
import { gateTest } from '../system/system-gate.ts';
import type { SystemGate } from '../system/system-gate.ts';
import { testFileOf } from '../test-location.ts';

/** The globals of a jest test file. They must be passed in, because Lockstep runs outside jest's sandbox. */
export interface JestGlobals {
  readonly test?: (name: string, body: () => Promise<void>, timeoutMs: number) => void;
  readonly expect?: { getState(): { readonly currentTestName?: string; readonly testPath?: string } };
}

/** The largest possible test timeout, because jest has no way to disable it. */
const MAX_TIMEOUT_MS = 2 ** 31 - 1;

/** The `gate` of `lockstep/jest`, for one test file. */
export function gateFor(
  globals: JestGlobals,
): (name: string, system: DefinedSystem | string, options?: SystemGate) => void {
  return function gate(name, system, options = {}) {
    const { test, expect } = globals;
    if (test === undefined || expect === undefined)
      throw new Error("lockstep/jest needs jest's globals test and expect");
    const run = gateTest(name, system, options, gate);
    const body = (): Promise<void> => {
      const { currentTestName = name, testPath = '' } = expect.getState();
      return run({ test: currentTestName, file: testFileOf(testPath), runner: 'jest' });
    };
    test(name, body, MAX_TIMEOUT_MS);
  };
}
