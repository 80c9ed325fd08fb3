import type { TestRun } from '../../../go/test-reports/test-results.ts';
import { failureKey } from './test-tally.ts';

/** The most times that one seed starts a package again. Each start repeats the tests before the one that has failed. */
const MAX_RESTARTS = 8;

/** The most bytes of names in `-skip`. A process has 8 KiB for its arguments and its environment. */
const MAX_SKIP_BYTES = 4096;

/** A test's run in a process. The name is null for what has happened outside all tests. */
export interface NamedRun {
  readonly name: string | null;
  readonly endsProcess: boolean;
  /** Whether another test of the process had failed before. */
  readonly followsFailure: boolean;
  readonly run: TestRun;
}

/** The ways to start a process with the seed. */
export interface Starts {
  /** Runs `members`, given a pattern for `-skip` that leaves out all others. */
  together(members: readonly string[], skip: string | null): Promise<readonly NamedRun[]>;
  alone(name: string): Promise<TestRun>;
}

/**
 * Runs tests in one process, until each of `wanted` has a result. If a test ends the process, the next one runs without
 * it. So it does if others fail after a failed test, or beside one that lacks something, because what that leaves behind
 * may be the cause.
 *
 * A test that is missing in the result has to run alone. The package then has a test that has failed or is not run.
 *
 * @param leftOut the tests that must not run in the process
 */
export async function runTogether(
  { all, wanted, leftOut }: Readonly<Record<'all' | 'wanted' | 'leftOut', readonly string[]>>,
  starts: Starts,
): Promise<ReadonlyMap<string | null, TestRun>> {
  const results = new Map<string | null, TestRun>();
  const skipped = [...leftOut];
  const triedAlone = new Set<string>();
  let isOutsideInDoubt = false;
  for (let restarts = 0; restarts <= MAX_RESTARTS; restarts += 1) {
    const members = all.filter((name) => !skipped.includes(name));
    const skip = skipped.length === 0 ? null : `^(${skipped.join('|')})$`;
    const isDone = !isOutsideInDoubt && wanted.every((name) => results.has(name) || skipped.includes(name));
    if (isDone || members.length < 2 || Buffer.byteLength(skip ?? '') > MAX_SKIP_BYTES) break;
    const runs = await starts.together(members, skip);
    const doubtful = doubtfulAmong(runs);
    const trusted = runs.filter((each) => !doubtful.includes(each));
    for (const { name, run } of trusted) if (!results.has(name)) results.set(name, run);
    const causes = trusted.flatMap(({ name, endsProcess, run }) =>
      name !== null && (endsProcess || run.outcome.kind === 'failed') ? name : [],
    );
    if (causes.length === 0) break;
    skipped.push(...causes);
    isOutsideInDoubt = doubtful.some(({ name }) => name === null);
    // Many tests may have failures of their own, and a process for one is cheaper than a restart for each.
    for (const { name, run } of restarts === 0 ? [] : doubtful) {
      if (name === null || triedAlone.has(name)) continue;
      triedAlone.add(name);
      const alone = await starts.alone(name);
      if (failureKey(alone) !== failureKey(run)) continue;
      if (!results.has(name)) results.set(name, alone);
      skipped.push(name);
    }
  }
  return results;
}

/** The failures of a process that another failure may have caused. */
function doubtfulAmong(runs: readonly NamedRun[]): readonly NamedRun[] {
  const lacking = runs.filter(({ name, run }) => name !== null && failsForLack(run));
  const failed = runs.filter(({ run }) => run.outcome.kind === 'failed');
  return failed.filter((each) => (lacking.length > 0 ? !lacking.includes(each) : each.followsFailure));
}

/** Whether a run has failed after asking for something that the simulated machine lacks. */
export function failsForLack({ outcome, lacks }: TestRun): boolean {
  return outcome.kind === 'failed' && lacks.length > 0;
}
