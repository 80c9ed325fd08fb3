import { basename, join, resolve } from 'node:path';
import { scenarioCommand, searchDocument, searchSummary } from '../../reports/index.ts';
import type { SearchReport, Seed } from '../../reports/index.ts';
import { boundsOf, complaintAboutBounds, missedBy } from '../../sim/index.ts';
import type { EventOrder, SearchBounds } from '../../sim/index.ts';
import { CommandError } from '../command-error.ts';
import { EXIT } from '../exit-code.ts';
import type { ExitCode } from '../exit-code.ts';
import type { Host } from '../host.ts';
import { ProtectedFiles, inputsOfRun } from '../input/inputs.ts';
import { interruptible } from '../interrupt.ts';
import type { ShowOptions } from '../options/command-request.ts';
import { writeFileWhole } from '../output/output-file.ts';
import type { Show } from '../output/show.ts';
import { execute, expectSame } from '../run/execute.ts';
import type { SimulationBackend } from '../simulation-backend.ts';
import { runSearch } from './run-search.ts';
import type { SearchOptions } from './run-search.ts';
import { withTightHeaps } from './search-memory.ts';
import { searchProgressOf } from './search-progress.ts';
import type { Searchable } from '../simulation-backend.ts';
import { coverageOfSeeds, failedSeed } from './seed-checks.ts';

/** A search of every order of events. */
export interface ExploreRequest extends ShowOptions, Omit<SearchOptions, 'bounds'> {
  readonly command: string;
  /** The path of a module or of a scenario's file, or the name of a system that ships. */
  readonly scenario: string;
  /** Those that replace the system's own. */
  readonly bounds: SearchBounds;
  /** Decides the walks, and the settings that the scenario leaves open. */
  readonly seed: Seed;
  readonly properties: readonly string[] | null;
  readonly mutant: string | null;
  readonly out: string;
}

/** Searches, and shows what has come of it. */
export async function explore(
  request: ExploreRequest,
  show: Show,
  host: Host,
  backend: Pick<SimulationBackend, 'open'>,
): Promise<{ readonly code: ExitCode; readonly report: SearchReport }> {
  const { scenario, seed, mutant, properties } = request;
  const changes = { nodes: null, durationMicros: null, config: null, properties };
  const opened = backend.open(scenario, changes);
  const searchable = opened.searchable?.(seed);
  if (searchable === undefined) throw new Error(`${scenario} cannot be searched`);
  const { subject, unchecked } = searchable;
  const timers = [...new Set(subject.nodes.flatMap(({ process }) => process.timers))];
  const problem = complaintAboutBounds(request.bounds, timers);
  if (problem !== null) throw new CommandError('usage', problem);
  if (subject.invariants.length === 0 && properties?.includes('no-crash') !== true)
    throw new CommandError(
      'usage',
      `explore checks the invariants defined with always(), and ${properties === null ? `${opened.name} has` : '--properties names'} none`,
    );
  const bounds = boundsOf(subject, request.bounds);
  if (bounds.crashes === 0 && (request.bounds.crashes ?? 0) !== 0)
    throw new CommandError(
      'usage',
      `no node of ${opened.name} can crash: its faults or its atMost rule that out`,
    );
  const searched = { scenario, changes, mutant, seed, digest: opened.digest };
  const display = searchProgressOf(request, host);
  const made = await interruptible(host, (interrupt) =>
    withTightHeaps(() =>
      runSearch(
        { ...request, bounds },
        { searchable, searched, host, interrupt, onProgress: display.update },
      ),
    ),
  ).finally(display.end);
  const { found, neverExercised } = made.progress;
  const checked = subject.invariants.map(({ id }) => id);
  const isOver = found !== null || made.ending === 'interrupted';
  const failed = isOver
    ? null
    : await failedSeed(backend.open(scenario, { ...changes, properties: checked }), request, host);
  const report: SearchReport = {
    ...{ scenario: opened.name, seed, bounds, memoryBytes: request.memoryBytes, ...made },
    isNarrowed: subject.defaults.within !== undefined,
    checked,
    failedSeed: failed,
    neverReached:
      isOver || failed !== null
        ? null
        : missedBy(made.reached, await coverageOfSeeds(opened, subject, host), subject),
    unchecked: unchecked.map(({ id }) => id),
    failure:
      found === null
        ? null
        : await writeFailure(found.order, searchable, { ...request, name: opened.name }, host),
  };
  if (show.json) show.document(searchDocument(report));
  else show.lines(searchSummary(report, show.paint).slice(0, show.quiet ? 1 : undefined));
  if (found !== null || report.failedSeed !== null) return { code: EXIT.violated, report };
  if (made.ending === 'interrupted') return { code: EXIT.interrupted, report };
  return { code: neverExercised.length > 0 ? EXIT.vacuous : EXIT.passed, report };
}

/** Has the world run an order, and writes its scenario file, trace, report and page. */
async function writeFailure(
  order: EventOrder,
  searchable: Searchable,
  { name, scenario, seed, mutant, out }: ExploreRequest & { readonly name: string },
  host: Host,
): Promise<SearchReport['failure']> {
  const directory = join(out, `${name}-explored`);
  const absolute = resolve(host.directory, directory);
  const inputs = new ProtectedFiles(inputsOfRun({ scenario, config: null }), host.directory);
  const { prepared, file: text } = searchable.failure(order, absolute);
  const file = join(directory, basename(inputs.spared(join(absolute, 'scenario.yaml'))));
  const rerun = ['--scenario', file, ...(mutant === null ? [] : ['--mutant', mutant])];
  const { report, context } = await execute(() => prepared, {
    ...{ host, inputs, out, directory, seed, rerun, scenario: prepared.scenario },
    trace: true,
    watched: false,
    yieldNow: () => host.yieldNow(),
    wantsFiles: () => true,
  });
  if (context === null) throw new Error('the order of events that was found violates no property');
  // The search has used the modules for a long time: what processes keep in them may be all that makes this order fail.
  const alone = prepared.repeatReloaded?.();
  if (alone !== undefined)
    await expectSame({ scenario: name, seed, rerun, host }, report.result, alone.result, () => alone.causes);
  // Only now: what an earlier search has left in the folder was set aside with the trace.
  writeFileWhole(resolve(host.directory, file), text);
  return {
    report: host.gate === undefined ? { ...report, rerun: scenarioCommand(rerun) } : report,
    context,
    file,
  };
}
