import { createHash } from 'node:crypto';
import { dirname, resolve } from 'node:path';
import { joinPath, relativePath } from '../../reports/paths.ts';
import {
  RowTally,
  compareRows,
  comparisonPage,
  withBuild,
  comparisonSummary,
  plainPaint,
  runDirectory,
} from '../../reports/index.ts';
import type { Comparison, FailureFiles } from '../../reports/index.ts';
import { missing } from '../../sim/primitives/values/missing.ts';
import { InputCollector } from '../backend/external-inputs.ts';
import type { KeyValue } from '../backend/key-value.ts';
import { changesOf } from '../backend/run-request.ts';
import type { ComparisonRequest, VariedKey } from '../backend/run-request.ts';
import type { OpenScenario, SimulationBackend } from '../backend/simulation-backend.ts';
import { RepeatCheck } from '../campaign/workers/repeat-check.ts';
import { runSeeds } from '../campaign/workers/run-seeds.ts';
import type {
  CampaignSetup,
  CompletedRange,
  CompletedRun,
  SeedRange,
} from '../campaign/workers/worker-pool.ts';
import { inputsOfRun } from '../files/inputs.ts';
import { ProtectedFiles } from '../files/protected-files.ts';
import { expectWritable, writeFileWhole } from '../files/output-file.ts';
import { addStepSummary } from '../files/step-summary.ts';
import { CommandError, asCommandError } from '../host/command-error.ts';
import { buildName } from '../host/build-name.ts';
import type { Host } from '../host/host.ts';
import { interruptible } from '../host/interrupt.ts';
import type { Interrupt } from '../host/interrupt.ts';
import { rerunOptions } from '../run/rerun-options.ts';
import { comparisonPool } from './comparison-pool.ts';
import type { ComparisonPool } from './comparison-pool.ts';

/** The campaign of one combination of values. */
interface Row {
  readonly scenario: OpenScenario;
  readonly setup: CampaignSetup;
  readonly tally: RowTally;
  readonly repeatCheck: RepeatCheck;
}

/**
 * Runs the same seeds with each combination of the varied values. Ctrl-C ends it with the results so far. Each row has
 * the runs of a campaign with its values, but no failure is shrunk.
 *
 * @throws {CommandError} before the first run, if the scenario refuses one of the combinations
 */
export function runComparison(
  request: ComparisonRequest,
  host: Host,
  backend: Pick<SimulationBackend, 'open'>,
): Promise<Comparison> {
  return interruptible(host, async (interrupt) => {
    const { varied, from, to } = request;
    const digest = createHash('sha256')
      .update(JSON.stringify([rerunOptions(request), varied, from, to]))
      .digest('hex');
    const folderOf = ({ name }: OpenScenario): string =>
      joinPath(request.out, runDirectory(name, `vary-${digest.slice(0, 8)}`));
    const rows = combinationsOf(varied).map((values, at) => {
      const options = { ...request, keys: [...values, ...(request.keys ?? [])] };
      const scenario = backend.open(request.scenario, changesOf(options));
      return rowOf(scenario, values, { ...options, out: joinPath(folderOf(scenario), String(at + 1)) }, host);
    });
    const { scenario } = rows[0] ?? missing('the first row');
    host.progress.notes(scenario.notes);
    expectWritable(resolve(host.directory, request.out));
    const start = host.clock();
    const total = rows.length * (to - from + 1);
    const jobs = Math.min(request.jobs ?? host.processors, total);
    const pool = await comparisonPool(
      jobs,
      rows.map(({ setup }) => setup),
      host,
      backend,
      interrupt,
    );
    const done = await runRows(rows, request, pool, host, interrupt).finally(() => pool.close());
    const known = {
      scenario: scenario.name,
      keys: varied.map(({ key }) => key),
      seeds: { from, to },
      realMs: host.clock() - start,
    };
    const compared = compareRows(
      rows.map(({ tally }) => tally),
      known,
      done < total,
    );
    const comparison = request.page ? withPage(compared, folderOf(scenario), request, host) : compared;
    addStepSummary(comparisonSummary(comparison, plainPaint), host, inputsOfRun(request));
    return comparison;
  });
}

/** Returns all combinations of the values. The last key changes fastest. */
function combinationsOf([first, ...others]: readonly VariedKey[]): (readonly KeyValue[])[] {
  if (first === undefined) return [[]];
  const rests = combinationsOf(others);
  return first.values.flatMap((value) => rests.map((rest) => [{ key: first.key, value }, ...rest]));
}

function rowOf(
  scenario: OpenScenario,
  values: readonly KeyValue[],
  options: ComparisonRequest,
  host: Host,
): Row {
  const { from, to, mutant, upgradeFrom, out } = options;
  const { name, digest, properties, required, adjusted = [] } = scenario;
  const rerun = rerunOptions(options);
  const advice = scenario.advice?.() ?? missing('the values of a row');
  return {
    scenario,
    setup: {
      scenario: options.scenario,
      changes: changesOf(options),
      digest,
      ...(mutant !== null && { mutant }),
      ...(upgradeFrom !== undefined && { upgradeFrom }),
      out,
      rerun,
    },
    tally: new RowTally(
      { values: values.map(({ value }) => value), adjusted, advice, rerun },
      { scenario: name, from, to, properties, required },
    ),
    repeatCheck: new RepeatCheck(scenario, rerun, host),
  };
}

/**
 * Executes and tallies all runs, and returns how many have ended. They are numbered seed by seed, so that the rows of an
 * interrupted comparison have nearly the same seeds.
 */
async function runRows(
  rows: readonly Row[],
  request: ComparisonRequest,
  pool: ComparisonPool,
  host: Host,
  interrupt: Interrupt,
): Promise<number> {
  const { from, to } = request;
  const total = rows.length * (to - from + 1);
  const progress = host.progress.work({ total, forMs: null, what: 'runs', atMost: false });
  const start = host.clock();
  const inputs = new InputCollector(request.scenario, undefined);
  let done = 0;
  let failures = 0;
  const stop = (): void => pool.stop();
  interrupt.onPress(stop);
  const runs = (numbers: SeedRange): Promise<CompletedRange> =>
    rangeOf(numbers, (number) => pool.run(number % rows.length, from + Math.floor(number / rows.length)));
  const filesOf = (at: number, { tally }: Row, run: CompletedRun): Promise<FailureFiles> => {
    const { violation } = run.result;
    const isWanted =
      violation !== null &&
      tally.wouldShow(violation) &&
      (request.page || !tally.objectives.has(violation.property));
    if (!isWanted) return Promise.resolve({});
    // The failure must not be lost with its files.
    return pool.files(at, run.seed).catch((error: unknown) => {
      if (!(error instanceof CommandError) || !['output', 'interrupted'].includes(error.kind)) throw error;
      if (error.kind === 'output') host.progress.warning(error.message);
      return {};
    });
  };
  try {
    await runSeeds(
      { size: pool.size, runs, stop },
      { from: 0, to: total - 1 },
      {
        more: () => !interrupt.pressed(),
        enough: () => false,
        async take(run) {
          const at = done % rows.length;
          const row = rows[at] ?? missing('the row of a run');
          inputs.add(run.inputs);
          await row.repeatCheck.take(run, {
            size: pool.size,
            runs: (seeds) => rangeOf(seeds, (seed) => pool.run(at, seed)),
          });
          row.tally.add({ ...run, files: await filesOf(at, row, run) });
          done += 1;
          if (run.result.violation !== null && !row.tally.objectives.has(run.result.violation.property))
            failures += 1;
          progress.update({ done, failures, elapsedMs: host.clock() - start });
        },
      },
    );
  } catch (error) {
    if (!(error instanceof CommandError && error.kind === 'interrupted')) throw error;
  } finally {
    progress.end();
  }
  return done;
}

/** Executes one run for each number of a range, up to the first that ends without a verdict. */
async function rangeOf(
  { from, to }: SeedRange,
  run: (number: number) => Promise<CompletedRun>,
): Promise<CompletedRange> {
  const runs: CompletedRun[] = [];
  try {
    for (let number = from; number <= to; number += 1) runs.push(await run(number));
    return { runs, fault: null };
  } catch (error) {
    return { runs, fault: asCommandError(error) };
  }
}

/** Writes the HTML report into the comparison's folder. */
function withPage(
  comparison: Comparison,
  folder: string,
  request: ComparisonRequest,
  host: Host,
): Comparison {
  const { directory } = host;
  const path = new ProtectedFiles(inputsOfRun(request), directory).unprotectedPath(
    resolve(directory, folder, 'index.html'),
  );
  const linkTo = (file: string): string =>
    relativePath(dirname(path), resolve(directory, file)).split('/').map(encodeURIComponent).join('/');
  writeFileWhole(path, withBuild(comparisonPage(comparison, linkTo), buildName(host)));
  return { ...comparison, page: joinPath(folder, relativePath(resolve(directory, folder), path)) };
}
