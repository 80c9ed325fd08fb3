import { SLOW_RECOVERY } from '../../sim/index.ts';
import type { DefinedSystem, OmittedFaults } from '../../sim/index.ts';
import type { Outcome, PreparedRun } from '../backend/simulation-backend.ts';
import type { YieldNow } from '../host/slices.ts';

/*
 * Faults can hide a bug: a restart repairs a stuck program before the final checks, and any fault excuses the server errors
 * around it. If a run that passes looks like that, it is repeated without those faults.
 * If the second run ends worse, it becomes the seed's run.
 */

/**
 * Whether the generated runs of a system can get a second run. A cluster that declares `consensus` gets none: its requests
 * fail during each election, so most of its runs would be repeated.
 */
export function mayOmitFaults({ programs, symbols }: DefinedSystem): boolean {
  return programs !== undefined && symbols === undefined;
}

type JudgedOutcome = Pick<Outcome, 'result' | 'findings' | 'suspectedFaults'>;

/** Orders the ends of a run: a plain pass, a slow recovery, an undecided property, and a violation. */
function severityOf({ result, findings = [] }: JudgedOutcome): number {
  if (result.violation !== null) return 3;
  if (result.properties.some(({ undecided }) => undecided !== undefined)) return 2;
  // Only the warnings of properties count, because those about clients can depend on how closely a run is observed.
  return Number(
    findings.some(
      ({ kind, key }) => kind === SLOW_RECOVERY && result.properties.some(({ id }) => id === key),
    ),
  );
}

/** Whether the run without the faults shows something that they have hidden in the first run. */
export function endsWorse(second: JudgedOutcome, first: JudgedOutcome): boolean {
  return severityOf(second) > severityOf(first);
}

/** Returns the outcome that decides a seed. `rerun` makes the second run, or returns undefined if there can be none. */
export async function decidingOutcome<O extends JudgedOutcome>(
  first: O,
  rerun: (omitted: OmittedFaults) => Promise<O> | undefined,
): Promise<O> {
  const second = first.suspectedFaults && (await rerun(first.suspectedFaults));
  return second !== undefined && endsWorse(second, first) ? second : first;
}

/** For a seed that is known to fail: the faults without which it does, or undefined if it fails with all. */
export async function omittedFaultsOf(
  prepared: PreparedRun,
  yieldNow: YieldNow,
): Promise<OmittedFaults | undefined> {
  if (prepared.withoutFaults === undefined) return prepared.omittedFaults;
  return (await prepared.run(yieldNow)).suspectedFaults;
}
