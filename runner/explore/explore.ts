import { basename, resolve } from 'node:path';
import { joinPath } from '../../reports/paths.ts';
import { scenarioCommand } from '../../reports/index.ts';
import type { SearchReport, Seed } from '../../reports/index.ts';
import { boundsOf, validateBounds, missedBy } from '../../sim/index.ts';
import type { EventOrder, SearchBounds } from '../../sim/index.ts';
import type { SearchableSystem, SimulationBackend } from '../backend/simulation-backend.ts';
import { inputsOfRun } from '../files/inputs.ts';
import { ProtectedFiles } from '../files/protected-files.ts';
import { writeFileWhole } from '../files/output-file.ts';
import { CommandError } from '../host/command-error.ts';
import type { Host } from '../host/host.ts';
import { interruptible } from '../host/interrupt.ts';
import { execute, expectSameWhenReloaded } from '../run/execute.ts';
import { runSearch } from './run-search.ts';
import type { SearchOptions } from './run-search.ts';
import { withTightHeaps } from './search-memory.ts';
import { coverageOfSeeds, failedSeed } from './seed-checks.ts';

/** The options of the `explore` command, which searches every order of events. */
export interface ExploreRequest extends Omit<SearchOptions, 'bounds'> {
  /** The path of a module or of a scenario's file, or the name of a system that ships. */
  readonly scenario: string;
  /** The bounds that override the system's own. */
  readonly bounds: SearchBounds;
  /** The seed that determines the random walks, and the settings that the scenario leaves open. */
  readonly seed: Seed;
  readonly properties: readonly string[] | null;
  readonly mutant: string | null;
  readonly out: string;
}

/** Searches every order of events within the bounds. If one violates a property, its files are written. */
export async function explore(
  request: ExploreRequest,
  host: Host,
  backend: Pick<SimulationBackend, 'open'>,
): Promise<SearchReport> {
  const { scenario, seed, mutant, properties } = request;
  const changes = { nodes: null, durationMicros: null, config: null, properties };
  const opened = backend.open(scenario, changes);
  const searchable = opened.searchable(seed);
  const { subject, unchecked } = searchable;
  const timers = [...new Set(subject.nodes.flatMap(({ process }) => process.timers))];
  const problem = validateBounds(request.bounds, timers);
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
  const meter = host.progress.search(request.forMs);
  const outcome = await interruptible(host, (interrupt) =>
    withTightHeaps(() => runSearch({ ...request, bounds }, { searchable, searched, host, interrupt, meter })),
  ).finally(() => meter.end());
  const { found } = outcome.progress;
  const checked = subject.invariants.map(({ id }) => id);
  const isOver = found !== null || outcome.ending === 'interrupted';
  const failed = isOver
    ? null
    : await failedSeed(backend.open(scenario, { ...changes, properties: checked }), request, host);
  return {
    scenario: opened.name,
    seed,
    bounds,
    memoryBytes: request.memoryBytes,
    ...outcome,
    isNarrowed: subject.defaults.within !== undefined,
    checked,
    failedSeed: failed,
    neverReached:
      isOver || failed !== null
        ? null
        : missedBy(outcome.reached, await coverageOfSeeds(opened, subject, host), subject),
    unchecked: unchecked.map(({ id }) => id),
    failure:
      found === null
        ? null
        : await writeFailure(found.order, searchable, { ...request, name: opened.name }, host),
  };
}

/** Runs a violating order in the simulator, and writes its scenario file, trace, report and HTML page. */
async function writeFailure(
  order: EventOrder,
  searchable: SearchableSystem,
  { name, scenario, seed, mutant, out }: ExploreRequest & { readonly name: string },
  host: Host,
): Promise<SearchReport['failure']> {
  const directory = joinPath(out, `${name}-explored`);
  const absolute = resolve(host.directory, directory);
  const inputs = new ProtectedFiles(inputsOfRun({ scenario, config: null }), host.directory);
  const { prepared, file: text } = searchable.failure(order, absolute);
  const file = joinPath(directory, basename(inputs.unprotectedPath(joinPath(absolute, 'scenario.yaml'))));
  const rerun = ['--scenario', file, ...(mutant === null ? [] : ['--mutant', mutant])];
  const { report, context } = await execute(() => prepared, {
    host,
    inputs,
    out,
    directory,
    seed,
    rerun,
    scenario: prepared.scenario,
    trace: true,
    watched: false,
    yieldNow: () => host.yieldNow(),
    wantsFiles: () => true,
  });
  if (context === null) throw new Error('the order of events that was found violates no property');
  // The search has used the modules for a long time, so data that processes keep in module variables may be
  // the only reason why this order fails.
  await expectSameWhenReloaded({ scenario: name, seed, rerun, host }, report.result, prepared);
  // Write the file only now, because writing the trace moves an earlier search's files aside.
  writeFileWhole(resolve(host.directory, file), text);
  return {
    report: host.gate === undefined ? { ...report, rerun: scenarioCommand(rerun) } : report,
    context,
    file,
  };
}
