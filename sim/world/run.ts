import type { ProcessTypes } from '../primitives/process/process.ts';
import type { Streams } from '../primitives/random/streams.ts';
import type { RunResult, RunSpec } from './spec/run-spec.ts';
import { World } from './world.ts';

/**
 * Executes a run of pure processes. Pure and synchronous: the same spec gives the same result on every machine.
 *
 * ```ts
 * const { violation, hash } = run(system.build(system.generate(42)));
 * ```
 */
export function run<T extends ProcessTypes>(spec: RunSpec<T>): RunResult {
  const world = new World<T>(spec);
  while (world.step());
  return world.result();
}

/**
 * Sets up a run that the caller executes event by event. `random` replaces the random streams of the spec's
 * seed.
 */
export function createWorld<T extends ProcessTypes>(spec: RunSpec<T>, random?: Streams): World<T> {
  return new World<T>(spec, random);
}
