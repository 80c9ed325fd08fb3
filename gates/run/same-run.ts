import { differenceOf, isSameRun } from '../../runner/run/nondeterminism.ts';
import { repeatLater } from '../../runner/system/repeat-later.ts';
import { stackInFiles } from '../../runner/host/stack-places.ts';
import type { ProcessTypes, RunResult, RunSpec } from '../../sim/index.ts';

/** @throws {Error} with the causes if a run came out differently when it was made again */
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

/** Makes a run again, at another time of the day. */
export function expectRepeatable<T extends ProcessTypes>(spec: () => RunSpec<T>, first: RunResult): void {
  expectSameRun(spec, first, repeatLater(spec, stackInFiles).result);
}
