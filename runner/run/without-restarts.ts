import type { DefinedSystem, LaterRestarts } from '../../sim/index.ts';
import type { Outcome, PreparedRun } from '../backend/simulation-backend.ts';
import type { YieldNow } from '../host/slices.ts';

/*
 * An injected restart can repair a stuck program before the final checks. If a run that passes looks like that, it is repeated
 * without that restart and the later ones. If the second run fails, it becomes the seed's run, which is reported and shrunk.
 */

/**
 * Whether the generated runs of a system can get a second run. A cluster that declares `consensus` gets none: its requests
 * fail during each election, so most of its runs would be repeated.
 */
export function mayOmitRestarts({ programs, symbols }: DefinedSystem): boolean {
  return programs !== undefined && symbols === undefined;
}

/** Returns the outcome that decides a seed. `rerun` makes the second run, or returns undefined if there can be none. */
export async function decidingOutcome<O extends Pick<Outcome, 'result' | 'repairingRestarts'>>(
  first: O,
  rerun: (omitted: LaterRestarts) => Promise<O> | undefined,
): Promise<O> {
  const second = first.repairingRestarts && (await rerun(first.repairingRestarts));
  return second?.result.violation ? second : first;
}

/** For a seed that is known to fail: the restarts without which it does, or undefined if it fails with all. */
export async function omittedRestartsOf(
  prepared: PreparedRun,
  yieldNow: YieldNow,
): Promise<LaterRestarts | undefined> {
  if (prepared.withoutRestarts === undefined) return prepared.omittedRestarts;
  return (await prepared.run(yieldNow)).repairingRestarts;
}
