import { dirname, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import {
  CampaignTally,
  PointTally,
  campaignVerdict,
  coverageSummary,
  runVerdict,
} from '../../reports/index.ts';
import type { ChangeSummary, Seed } from '../../reports/index.ts';
import { isExclusion } from '../../sim/checks/property/property-selection.ts';
import type { Claim } from '../../sim/index.ts';
import { openSystemOf } from '../backend/expect-mutants.ts';
import type { ChangeRequest, RunOptions } from '../backend/run-request.ts';
import type { OpenScenario, SimulationBackend } from '../backend/simulation-backend.ts';
import { pointsToMeasure } from '../coverage/coverage-result.ts';
import { ProtectedFiles } from '../files/protected-files.ts';
import { CommandError } from '../host/command-error.ts';
import type { Host } from '../host/host.ts';
import type { Interrupt } from '../host/interrupt.ts';
import { execute } from '../run/execute.ts';
import { rerunOptions } from '../run/rerun-options.ts';
import { ALL_PROPERTIES } from '../system/checked-properties.ts';
import { candidateRuns } from './candidate-runs.ts';
import type { CandidateRun } from './candidate-runs.ts';
import { changeSince } from './changed-lines.ts';
import { changedPoints, functionKey, isWithinFunctions, pointKeys } from './changed-points.ts';
import { ReachMap } from './reach-map.ts';

/** A run that has failed, with the options that repeat it. */
export interface FailedRun {
  readonly options: RunOptions;
  readonly seed: Seed;
  /** The number of runs that had passed. */
  readonly passed: number;
}

interface OpenRun {
  readonly scenario: OpenScenario;
  readonly options: RunOptions;
}

/**
 * Tests a change of the code with the runs that reach its functions, until one fails. While a changed branch is not reached,
 * or anything else is unchecked, all other runs follow, because they may close that gap.
 *
 * @throws {CommandError} if the change or the system cannot be read, or Ctrl-C ends the runs
 */
export async function testChange(
  request: ChangeRequest,
  host: Host,
  builtIn: SimulationBackend,
  { yieldNow }: Interrupt,
): Promise<ChangeSummary | FailedRun> {
  const start = host.clock();
  const { backend } = await openSystemOf(request, host, builtIn);
  const change = await changeSince(
    request.ref,
    resolve(host.directory, dirname(request.scenario)),
    host.environment,
  );
  const main = backend.open(request.scenario, request);
  const points = pointsToMeasure(request, main) ?? [];
  const functionsIn = (all: typeof points): ReadonlySet<string> => {
    const changed = changedPoints(all, change, host.directory);
    return new Set(all.flatMap((point, index) => (changed.has(index) ? [functionKey(all, point)] : [])));
  };
  const functions = functionsIn(points);
  const isLocal = functions.size > 0 && isWithinFunctions(points, change, host.directory);
  const map = new ReachMap(request.scenario, host);
  const candidates =
    change.lines.size === 0 ? [] : candidateRuns(request, backend, backend === builtIn, host.directory);
  const { reaching, others } = map.order(candidates, [...functions]);
  const keys = pointKeys(points);
  const tally = new PointTally(points);
  const missed = (): ChangeSummary['missed'] => {
    const { coverage } = tally;
    return coverageSummary(coverage, changedPoints(coverage.points, change, host.directory)).missed;
  };
  const counts = { stored: 0, seeds: 0, unfit: 0 };
  // All runs count as one campaign. A stored scenario may add properties.
  const properties = [...main.properties];
  const { from, to, scenario: name } = request;
  const campaign = new CampaignTally({ scenario: name, from, to, properties, required: main.required });
  const gaps = (): readonly Claim[] => {
    if (campaign.runs === 0) return [];
    const { untested, undecided } = campaignVerdict(campaign.summary(0));
    return [...untested, ...undecided];
  };

  /** Returns null for a stored scenario of another system, or one that the options do not fit. */
  async function open({ scenario: path, seed }: CandidateRun): Promise<OpenRun | null> {
    if (seed !== undefined) return { scenario: main, options: request };
    const { backend: own } = await openSystemOf({ ...request, scenario: path }, host, builtIn);
    // An upgrade of the cluster has the only properties that apply to its old code.
    const isUpgrade = backend === builtIn && own !== builtIn;
    const options = { ...request, scenario: path, ...(!isUpgrade && { properties: widened(request) }) };
    try {
      const scenario = own.open(path, options);
      // A folder can hold the scenarios of several systems.
      return scenario.codePoints === points || isDeepStrictEqual(scenario.codePoints, points)
        ? { scenario, options }
        : null;
    } catch (error) {
      const hasOptions = request.keys !== undefined || request.properties !== null;
      if (hasOptions && error instanceof CommandError && error.kind === 'usage') return null;
      throw error;
    }
  }

  const meter = host.progress.work({ total: candidates.length, forMs: null, what: 'runs', atMost: true });
  try {
    for (const [done, candidate] of [...reaching, ...others].entries()) {
      if (done >= reaching.length && isLocal && missed().length + gaps().length === 0) break;
      meter.update({ done, failures: 0, elapsedMs: host.clock() - start });
      const opened = await open(candidate);
      if (opened === null) {
        counts.unfit += 1;
        continue;
      }
      const { scenario, options } = opened;
      const seed = candidate.seed ?? scenario.seeds?.[0] ?? 1;
      const { report, reached } = await execute(() => scenario.prepare(seed, done > 0), {
        host,
        scenario: scenario.name,
        seed,
        rerun: rerunOptions(options),
        inputs: new ProtectedFiles([], host.directory),
        out: request.out,
        trace: false,
        watched: false,
        yieldNow,
        wantsFiles: () => false,
      });
      if (runVerdict(report).outcome === 'violated')
        return { options, seed, passed: counts.stored + counts.seeds };
      properties.push(...report.properties.filter(({ id }) => !properties.some((each) => each.id === id)));
      campaign.add({ ...report, observations: new Map(), faults: 0, skipped: 0 });
      counts[candidate.seed === undefined ? 'stored' : 'seeds'] += 1;
      if (reached === undefined) continue;
      tally.add(reached);
      map.record(
        candidate.name,
        report.result.events,
        reached.byNodes.flatMap((index) => keys[index] ?? []),
      );
    }
  } finally {
    meter.end();
    if (counts.stored + counts.seeds > 0) map.save();
  }
  return {
    change: change.name,
    files: change.lines.size,
    functions: functionsIn(tally.coverage.points).size,
    runs: { ...counts, omitted: candidates.length - counts.stored - counts.seeds - counts.unfit },
    missed: missed(),
    gaps: gaps(),
    realMs: host.clock() - start,
  };
}

/** Returns the properties for a stored scenario, which itself usually names only the one that it once violated. */
function widened({ properties }: ChangeRequest): readonly string[] {
  return properties?.every(isExclusion) === false ? properties : [ALL_PROPERTIES, ...(properties ?? [])];
}
