import { differenceOf, isSameRun } from '../../runner/run/nondeterminism.ts';
import { repeatLater } from '../../runner/system/repeat-later.ts';
import { stackInFiles } from '../../runner/host/stack-locations.ts';
import type { ProcessTypes, RunResult, RunSpec } from '../../sim/index.ts';

/**
 * Checks that two executions of a run gave the same result.
 *
 * @throws {Error} with possible causes if they differ
 */
export function expectSameRun<T extends ProcessTypes>(
  spec: () => RunSpec<T>,
  first: RunResult,
  second: RunResult,
): void {
  if (isSameRun(first, second)) return;
  throw new Error(
    [differenceOf('a run', first, second), ...repeatLater(spec, stackInFiles).causes].join('\n'),
  );
}

/** Repeats a run with the real clock shifted, and throws if the result differs. */
export function expectRepeatable<T extends ProcessTypes>(spec: () => RunSpec<T>, first: RunResult): void {
  expectSameRun(spec, first, repeatLater(spec, stackInFiles).result);
}
