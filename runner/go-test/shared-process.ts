import type { TestRun } from '../../reports/go-test/test-results.ts';

/** The most times that one seed starts a package again. Each start repeats the tests before the one that has crashed. */
const MAX_RESTARTS = 8;

/** The most bytes of names in `-skip`. A process has 8 KiB for its arguments and its environment. */
const MAX_SKIP_BYTES = 4096;

/** A test's run in a process. The name is null for what has happened outside all tests. */
export interface NamedRun {
  readonly name: string | null;
  readonly endsProcess: boolean;
  readonly run: TestRun;
}

/**
 * Runs tests in one process, until each of `wanted` has a result. If a test ends the process, the next one runs without
 * it. So it does if a test fails for lack of something, because what that leaves behind may fail others.
 *
 * A test that is missing in the result has to run alone. The package then has a test that has failed or is not run.
 *
 * @param leftOut the tests that must not run in the process
 * @param start runs `members`, given a pattern for `-skip` that leaves out all others
 */
export async function runTogether(
  { all, wanted, leftOut }: Readonly<Record<'all' | 'wanted' | 'leftOut', readonly string[]>>,
  start: (members: readonly string[], skip: string | null) => Promise<readonly NamedRun[]>,
): Promise<ReadonlyMap<string | null, TestRun>> {
  const results = new Map<string | null, TestRun>();
  const skipped = [...leftOut];
  for (let restarts = 0; restarts <= MAX_RESTARTS; restarts += 1) {
    const members = all.filter((name) => !skipped.includes(name));
    const skip = skipped.length === 0 ? null : `^(${skipped.join('|')})$`;
    const isDone = wanted.every((name) => results.has(name) || skipped.includes(name));
    if (isDone || members.length < 2 || Buffer.byteLength(skip ?? '') > MAX_SKIP_BYTES) break;
    const runs = await start(members, skip);
    const lacking = runs.filter(({ name, run }) => name !== null && failsForLack(run));
    for (const each of runs) {
      const isTrusted = lacking.length === 0 || lacking.includes(each) || each.run.outcome.kind !== 'failed';
      if (isTrusted && !results.has(each.name)) results.set(each.name, each.run);
    }
    const causes = lacking.length > 0 ? lacking : runs.filter(({ endsProcess }) => endsProcess);
    const names = causes.flatMap(({ name }) => name ?? []);
    if (names.length === 0) break;
    skipped.push(...names);
  }
  return results;
}

/** Whether a run has failed after asking for something that the simulated machine lacks. */
export function failsForLack({ outcome, lacks }: TestRun): boolean {
  return outcome.kind === 'failed' && lacks.length > 0;
}
