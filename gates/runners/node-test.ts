import { test } from 'node:test';
import type { DefinedSystem } from '../../sim/index.ts';
import { gateTest } from '../system/system-gate.ts';
import type { SystemGate } from '../system/system-gate.ts';
import { testFileOf } from '../test-location.ts';

export type { SystemGate } from '../system/system-gate.ts';

/**
 * Declares a test that runs a system with many seeds, as the command does with `--seeds 1..200`. In place of a system, it takes the name
 * or path of a scenario, such as a shrunk failure.
 *
 * ```ts
 * gate('at most one node holds the token', ring, { runs: 200 });
 * ```
 */
export function gate(name: string, system: DefinedSystem | string, options: SystemGate = {}): void {
  const run = gateTest(name, system, options, gate);
  // Each test file is the entry of its own process.
  const location = { test: name, file: testFileOf(process.argv[1] ?? ''), runner: 'node:test' } as const;
  void test(name, { timeout: Infinity }, () => run(location));
}
