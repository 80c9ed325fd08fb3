import { basename, resolve } from 'node:path';
import { joinPath } from '../../reports/paths.ts';
import { isRelevantDivergence, runDirectory, scenarioCommand } from '../../reports/index.ts';
import type { RunReport, Seed, ShrunkReport } from '../../reports/index.ts';
import type { RunOptions } from '../backend/run-request.ts';
import type { OpenScenario, PreparedRun } from '../backend/simulation-backend.ts';
import { setAside } from '../files/earlier-output.ts';
import { inputsOfRun } from '../files/inputs.ts';
import { ProtectedFiles } from '../files/protected-files.ts';
import { writeFileWhole } from '../files/output-file.ts';
import type { Host } from '../host/host.ts';
import type { Interrupt } from '../host/interrupt.ts';
import { keepScenario } from '../keep/keep-scenario.ts';
import { execute, rerunCommand } from '../run/execute.ts';
import { shrinkBudget } from './shrink-budget.ts';
import { whyNotShrunk } from './shrink-result.ts';
import type { NotShrunk, SmallestRun } from './shrink-result.ts';
import { ShrinkThreads } from './shrink-threads.ts';
import { smallestRun } from './smallest-run.ts';
import type { FailedRun } from './smallest-run.ts';
import { rerunOptions } from '../run/rerun-options.ts';
import { withoutOrigin } from '../fix/origin.ts';

/**
 * Whether a failure of this scenario should be shrunk. A scenario that is already shrunk is usually run just
 * to see the failure, so it is shrunk again only on request.
 *
 * A `shrinkMs` of 0 disables shrinking, and null selects the default budget.
 */
export function isToBeShrunk(
  { shrinkMs, shrinksAgain = false }: Pick<RunOptions, 'shrinkMs' | 'shrinksAgain'>,
  { isShrunk = false }: Pick<OpenScenario, 'isShrunk'>,
): boolean {
  return shrinkMs !== 0 && (shrinksAgain || !isShrunk);
}

/**
 * Shrinks a failure within its budget, and writes the smallest run found beside the original: its scenario file, its
 * trace and its report. Ctrl-C ends the search and keeps the smallest run so far. If there is no such run, it warns with
 * the reason, and returns null. A caller with several failures passes `shared` threads, and closes them.
 */
export async function shrinkFailure(
  failed: FailedRun,
  scenario: OpenScenario,
  options: RunOptions,
  host: Host,
  interrupt: Pick<Interrupt, 'pressed'>,
  shared?: ShrinkThreads,
): Promise<ShrunkReport | null> {
  const { scenario: name, seed } = failed.prepared;
  const directory = resolve(host.directory, shrunkDirectory(name, seed, options));
  const threads = shared ?? new ShrinkThreads(options, scenario, host);
  try {
    const found = await smallestRun(
      failed,
      { scenario, rerun: rerunOptions(options), directory, threads },
      options,
      host,
      interrupt,
    );
    if ('obstacle' in found) {
      warnNotShrunk(seed, found, options, host);
      return null;
    }
    return await writeShrunk(
      found.smallest,
      () => Promise.resolve(found.prepared),
      { name, seed },
      options,
      host,
    );
  } finally {
    if (shared === undefined) await threads.close();
  }
}

/** Warns that a failure has no shrunk run, and says why. */
export function warnNotShrunk(
  seed: Seed,
  result: NotShrunk,
  { keeps }: Pick<RunOptions, 'keeps'>,
  host: Host,
): void {
  host.progress.warning(
    `seed ${seed} is not shrunk${keeps === true ? ' or kept' : ''}: ${whyNotShrunk(result)}`,
  );
}

/** Returns the directory of a failure's files, relative to the current directory. */
export function shrunkDirectory(scenario: string, seed: Seed, { out }: Pick<RunOptions, 'out'>): string {
  return joinPath(out, runDirectory(scenario, seed));
}

/** The time limit for analysing the shrunk run, unless the user has set one. The scenario does not depend on it. */
const DEFAULT_EXPLAIN_MS = 60_000;

/**
 * Matches a scenario that stores its seed. That seed is rarely the original failure's, so its command omits
 * `--seed` to avoid confusing the two.
 */
const HOLDS_SEED = /^seed:/m;

/**
 * Writes the scenario file, trace and report of a shrunk run. `preparedOf` returns the run that the file
 * describes, and `original` identifies the run that was shrunk.
 *
 * It repeats the run with a trace, and adds it to the original's HTML report. With `--keep`, it then stores
 * the scenario as a regression test.
 */
export async function writeShrunk(
  smallest: SmallestRun,
  preparedOf: (file: string) => Promise<PreparedRun>,
  original: { readonly name: string; readonly seed: Seed },
  options: RunOptions,
  host: Host,
): Promise<ShrunkReport> {
  const directory = shrunkDirectory(original.name, original.seed, options);
  const absolute = resolve(host.directory, directory);
  const inputs = new ProtectedFiles(inputsOfRun(options), host.directory);
  setAside(absolute, inputs, ['scenario.yaml', 'shrunk']);
  const file = joinPath(directory, basename(inputs.unprotectedPath(joinPath(absolute, 'scenario.yaml'))));
  writeFileWhole(resolve(host.directory, file), smallest.text);
  const bug = options.mutant === null ? [] : ['--mutant', options.mutant];
  const rerun = ['--scenario', file, ...bug];
  const { nearestPass, ...found } = smallest;
  const { seed, ending, realMs } = found;
  const prepared = await preparedOf(file);
  // After Ctrl-C the user is waiting for the command to end, so skip the analysis.
  const leftMs =
    ending === 'interrupted' ? 0 : Math.max(0, shrinkBudget(prepared, options.shrinkMs).ms - realMs);
  const explainMs = options.shrinkMs === null ? Math.min(leftMs, DEFAULT_EXPLAIN_MS) : leftMs;
  const progress = host.progress.explanation(explainMs);
  const { report, context } = await execute(() => prepared, {
    host,
    inputs,
    out: options.out,
    directory: joinPath(directory, 'shrunk'),
    joins: joinPath(directory, 'report.html'),
    original: { scenario: original.name, seed: original.seed },
    ...(nearestPass === undefined ? {} : { nearestPass }),
    trace: true,
    watched: false,
    explainMs,
    yieldNow() {
      progress.update();
      return host.yieldNow();
    },
    wantsFiles: () => true,
    scenario: prepared.scenario,
    seed,
    rerun,
  }).finally(() => progress.end());
  const chain = context?.chain ?? [];
  return {
    ...found,
    ...(nearestPass !== undefined && isRelevantDivergence(nearestPass, chain) && { nearestPass }),
    text: withoutOrigin(smallest.text),
    // The shrinker's runs are not observed, so only this one has clues.
    violation: report.result.violation ?? smallest.violation,
    chain,
    rerun:
      host.gate === undefined && HOLDS_SEED.test(smallest.text)
        ? scenarioCommand(rerun)
        : rerunCommand({ seed, rerun, host }),
    ...(report.replay === undefined ? {} : { replay: report.replay }),
    scenario: file,
    ...filesOf(report),
    ...(options.keeps === true && {
      kept: keepScenario(
        { scenario: file, text: smallest.text, property: smallest.violation.property },
        host.directory,
      ),
    }),
  };
}

function filesOf({ files }: RunReport): Pick<ShrunkReport, 'trace' | 'report' | 'page'> {
  const { trace, report, page } = files;
  if (trace === undefined || report === undefined) throw new Error('a shrunk run has no files');
  return { trace, report, ...(page === undefined ? {} : { page }) };
}
