import { evidenceOf } from '../../reports/campaign/evidence.ts';
import { nothingTested, seedsToConfirm } from '../../reports/index.ts';
import { campaignCommand } from '../../reports/rerun.ts';
import type { RecheckReport } from '../../reports/index.ts';
import { SpecError } from '../../sim/index.ts';
import type { WorldCounts } from '../../sim/index.ts';
import { acceptedProperty } from '../../sim/checks/property/accepted-failure.ts';
import { NEARBY_RUNS } from '../backend/run-request.ts';
import type { NearbyOption } from '../backend/run-request.ts';
import type {
  OpenScenario,
  OriginRuns,
  Outcome,
  PreparedRun,
  StoredFailure,
} from '../backend/simulation-backend.ts';
import type { YieldNow } from '../host/slices.ts';
import { injectedIn, responseShareIn } from './origin.ts';

type AnyRuns = Pick<OpenScenario, 'prepare'>;
type SeriesName = NonNullable<RecheckReport['failedIn']>;

/** The series that share the limit of `addedFault`, each with its weight. */
const SHARING = { addedFault: 2, largerClusters: 1, otherLengths: 1 } as const;

/** The series in the order in which they run. */
const SERIES = [
  'nearby',
  'original',
  'addedFault',
  'largerClusters',
  'otherLengths',
  'variants',
  'newPlans',
] as const;

/** No further run of a series starts after this many runs or events. A time limit would make the verdict depend on the machine. */
interface Limit {
  readonly runs: number;
  readonly events: number;
}

/** The fraction of each limit that a kept test gets, because it runs at every commit. */
const KEPT_SHARE = 0.25;

/** The max number of runs that a kept test makes in each series that varies one thing, whatever they cost. */
const MIN_KEPT_RUNS = 4;

/** The events that nearby runs may take by default. */
const MAX_NEARBY_EVENTS = 500_000;

/** The max number of nearby runs if the fix lets only some of them decide the property. */
const MAX_REPLACING_RUNS = 600;

/** The default limits if there is an origin. Together, they take a few seconds. Nearby runs exceed theirs for a rare failure. */
const OF_PROCESSES: Readonly<Record<Exclude<SeriesName, 'largerClusters' | 'otherLengths'>, Limit>> = {
  nearby: { runs: NEARBY_RUNS, events: 100_000 },
  original: { runs: 1, events: Infinity },
  addedFault: { runs: 200, events: 120_000 },
  variants: { runs: 100, events: 100_000 },
  newPlans: { runs: 100, events: 100_000 },
};

/** The cluster's events cost more, and its original runs are long. */
const OF_BUILT_IN: typeof OF_PROCESSES = {
  ...OF_PROCESSES,
  nearby: { runs: NEARBY_RUNS, events: 40_000 },
  addedFault: { runs: 200, events: 70_000 },
  variants: { runs: 100, events: 15_000 },
};

const OF_PROGRAMS: typeof OF_PROCESSES = {
  ...OF_PROCESSES,
  addedFault: { runs: 30, events: 40_000 },
  variants: { runs: 5, events: 40_000 },
  newPlans: { runs: 5, events: 40_000 },
};

const LIMITS = { processes: OF_PROCESSES, 'built-in': OF_BUILT_IN, programs: OF_PROGRAMS };

/** A right fix may refuse some requests. With less than this fraction of its earlier responses, a system has stopped serving. */
const MIN_RESPONSES = 0.25;

/** A stored failure does not know how many seeds fail, so new seeds assume a share of 1 in this many, or fewer. */
const MIN_SEEDS_PER_FAILURE = 100;

/** A higher seed was probably chosen at random, and is not the first of a campaign to fail. */
const MAX_SEEDS_PER_FAILURE = 10_000;

/** What the runs of one series have shown. */
interface SeriesResult {
  runs: number;
  events: number;
  decided: number;
  /** The number of runs with an accepted failure of the property. */
  accepted: number;
  /** The counts of each run that the system has accepted. */
  readonly counts: WorldCounts[];
  last?: PreparedRun;
  /** The max number of nodes in those runs. */
  nodes: number;
  /** Why the system has rejected a plan, if it has. */
  rejection?: string;
  /** Whether some run was not vacuous, as one is in which every request fails. */
  hasTested: boolean;
}

/** The result of checking a fix. */
interface FixCheck<Runs> {
  readonly report: RecheckReport;
  readonly failing: { readonly series: Runs; readonly number: number } | null;
}

/**
 * Checks the fix of a stored failure whose own run passes: for a replay, a shrunk scenario and a kept test. It makes the
 * nearby runs, and then those of the origin, until one fails. The same request always makes the same runs.
 */
export async function checkFix<Runs extends AnyRuns>(
  { nearby, origin, ...recorded }: StoredFailure<Runs>,
  option: NearbyOption,
  yieldNow: YieldNow,
): Promise<FixCheck<Runs>> {
  if (option.nearbyRuns === 0)
    return { report: { ...recorded, ...countsOf({}, undefined), reproduced: false }, failing: null };
  const { property, before } = recorded;
  const usable = origin !== undefined && 'original' in origin ? origin : undefined;
  const isMeasured = usable?.variants !== undefined && before !== undefined;
  const toConfirm = isMeasured ? seedsToConfirm(before.failures, before.runs) : Infinity;
  const isKept = option.isKept === true && option.nearbyRuns === undefined;
  const needed = isKept ? toConfirm : Math.max(before?.runs ?? 0, toConfirm);
  // These nearby runs are made whatever they cost, because a right fix would stay undecided without them.
  const minNearby = toConfirm < Infinity && option.nearbyRuns === undefined ? toConfirm : 0;
  const results: Partial<Record<SeriesName, SeriesResult>> = {};
  for (const name of SERIES) {
    const series = name === 'nearby' ? nearby : usable?.[name];
    if (series === undefined || (isKept && name === 'variants' && isCostlyToVary(results.original, usable)))
      continue;
    const result: SeriesResult = (results[name] = {
      runs: 0,
      events: 0,
      decided: 0,
      accepted: 0,
      counts: [],
      nodes: 0,
      hasTested: false,
    });
    const minRuns =
      name === 'nearby' ? minNearby : isKept && isSharing(name) ? Math.min(toConfirm, MIN_KEPT_RUNS) : 0;
    while (
      isShortOf(minRuns, result) ||
      (name === 'nearby' && mayReplaceMore(minRuns, result)) ||
      mayContinue(name, results, usable, option, needed)
    ) {
      const violated = await addRun(result, series, property, yieldNow);
      // Nobody has shown that the system holds its other properties under other faults.
      const hasOtherFaults = isSharing(name) || name === 'newPlans';
      if (violated === undefined || (hasOtherFaults && violated !== property)) continue;
      const failure =
        violated === property ? { reproduced: true } : { reproduced: false, otherProperty: violated };
      const report = { ...recorded, ...countsOf(results, origin), ...failure, failedIn: name };
      return { report, failing: { series, number: result.runs } };
    }
  }
  const newSeeds = usable?.foundBy && { newSeeds: newSeedsAfter(usable.foundBy) };
  const accepted = Object.values(results).reduce((sum, each) => sum + each.accepted, 0);
  return {
    report: {
      ...recorded,
      ...countsOf(results, origin),
      ...newSeeds,
      ...(accepted > 0 && { accepted }),
      reproduced: false,
    },
    failing: null,
  };
}

/** Whether one variant would exceed the limit of its series, and the original run has already shown that the system works. */
function isCostlyToVary(
  original: SeriesResult | undefined,
  origin: OriginRuns<unknown> | undefined,
): boolean {
  if (original?.last === undefined || !original.hasTested || original.decided === 0) return false;
  const { events } = LIMITS[original.last.system.kind].variants;
  return original.events > KEPT_SHARE * events && responds(original.counts, origin?.responseShare ?? 0);
}

function responds(counts: readonly WorldCounts[], earlierShare: number): boolean {
  return counts.some((each) => responseShareIn(each) >= MIN_RESPONSES * earlierShare);
}

/** Returns a campaign of seeds that follow the one that has failed. The later that came, the rarer is the failure. */
function newSeedsAfter({
  seed,
  rerun,
}: NonNullable<OriginRuns<unknown>['foundBy']>): NonNullable<RecheckReport['newSeeds']> {
  const last = typeof seed === 'number' && seed <= MAX_SEEDS_PER_FAILURE ? seed : 0;
  const oneIn = Math.max(MIN_SEEDS_PER_FAILURE, last);
  return { oneIn, command: campaignCommand(oneIn + 1, oneIn + seedsToConfirm(1, oneIn), rerun) };
}

/** Whether a series has too few runs. Those that decide nothing are replaced, unless they are half as many as it needs. */
function isShortOf(needed: number, { runs, decided }: SeriesResult): boolean {
  return runs < needed || (decided < needed && runs - decided < needed / 2);
}

/** Whether more nearby runs that decide nothing are replaced, because some do decide, and they are short. */
function mayReplaceMore(needed: number, { runs, events, decided }: SeriesResult): boolean {
  return decided > 0 && decided < needed && runs < MAX_REPLACING_RUNS && events < MAX_NEARBY_EVENTS;
}

function isSharing(name: SeriesName): name is keyof typeof SHARING {
  return name in SHARING;
}

/** Whether a series makes another run. A series that shares a limit leaves their parts of it to the later ones. */
function mayContinue(
  name: SeriesName,
  results: Partial<Record<SeriesName, SeriesResult>>,
  origin: OriginRuns<unknown> | undefined,
  option: NearbyOption,
  needed: number,
): boolean {
  const sharing = SERIES.filter(isSharing).filter((each) => origin?.[each] !== undefined);
  const begun = sharing.filter((each) => results[each] !== undefined);
  const weightOf = (names: typeof sharing): number => names.reduce((sum, each) => sum + SHARING[each], 0);
  const share = isSharing(name) ? weightOf(begun) / weightOf(sharing) : 1;
  const counted = (isSharing(name) ? begun : [name]).flatMap((each) => results[each] ?? []);
  const runs = counted.reduce((sum, each) => sum + each.runs, 0);
  const events = counted.reduce((sum, each) => sum + each.events, 0);
  const kind = counted[0]?.last?.system.kind ?? 'processes';
  const limit = limitOf(isSharing(name) ? 'addedFault' : name, kind, option, runs < needed);
  return runs < share * limit.runs && events < share * limit.events;
}

/** `needsMore` says that the nearby runs are still too few to confirm a fix. The option scales all series. */
function limitOf(
  name: keyof typeof OF_PROCESSES,
  kind: keyof typeof LIMITS,
  { nearbyRuns, isKept }: NearbyOption,
  needsMore: boolean,
): Limit {
  const limit = LIMITS[kind][name];
  if (name === 'original') return limit;
  if (name === 'nearby' && nearbyRuns !== undefined) return { runs: nearbyRuns, events: Infinity };
  const factor = nearbyRuns === undefined ? (isKept === true ? KEPT_SHARE : 1) : nearbyRuns / NEARBY_RUNS;
  const events = name === 'nearby' && needsMore ? MAX_NEARBY_EVENTS : limit.events;
  return { runs: factor * limit.runs, events: factor * events };
}

/** Makes the next run of a series, and counts it. Returns the property that it violates, if any. */
async function addRun(
  soFar: SeriesResult,
  series: AnyRuns,
  property: string,
  yieldNow: YieldNow,
): Promise<string | undefined> {
  await yieldNow({ now: 0, events: soFar.events });
  soFar.runs += 1;
  try {
    soFar.last = series.prepare(soFar.runs, true);
    const outcome = await soFar.last.run(yieldNow);
    const { events, counts, violation } = outcome.result;
    soFar.events += events;
    soFar.counts.push(counts);
    soFar.nodes = Math.max(soFar.nodes, soFar.last.nodes);
    if (outcome.result.accepted?.some((each) => each.first && acceptedProperty(each) === property))
      soFar.accepted += 1;
    if (decides(outcome, property)) soFar.decided += 1;
    soFar.hasTested ||= nothingTested(evidenceOf(outcome)).length === 0;
    return violation?.property;
  } catch (error) {
    if (!(error instanceof SpecError)) throw error;
    soFar.rejection = error.message;
    return undefined;
  }
}

/** Whether a run is evidence about a property. A node's start exercises `no-crash`, even if its program never comes up. */
function decides({ result: { properties, neverStarted } }: Outcome, property: string): boolean {
  return (
    neverStarted === undefined &&
    properties.some(({ id, status }) => id === property && status !== 'not-exercised')
  );
}

function countsOf(
  {
    nearby,
    original,
    addedFault,
    largerClusters,
    otherLengths,
    variants,
    newPlans,
  }: Partial<Record<SeriesName, SeriesResult>>,
  origin: StoredFailure<unknown>['origin'],
): Pick<RecheckReport, 'runs' | 'decided' | 'withFaults' | 'origin' | 'obstacle'> {
  const {
    injected = 1,
    responseShare = 0,
    obstacle = original?.rejection,
  }: Partial<OriginRuns<unknown> & { obstacle: string }> = origin ?? {};
  const { runs = 0, decided = 0, counts = [], last } = nearby ?? {};
  const stored = Math.min(injected, last?.plan.faults.length ?? 0);
  const ofNearby = { runs, decided, withFaults: counts.filter((each) => injectedIn(each) >= stored).length };
  if (obstacle !== undefined) return { ...ofNearby, obstacle };
  if (original === undefined) return ofNearby;
  const isResponding = responds([...original.counts, ...(variants?.counts ?? [])], responseShare);
  return {
    ...ofNearby,
    origin: {
      variants: variants?.counts.length ?? 0,
      addedFault: addedFault?.counts.length ?? 0,
      ...(newPlans && { newPlans: newPlans.counts.length }),
      ...(largerClusters && { largerClusters: largerClusters.counts.length, maxNodes: largerClusters.nodes }),
      ...(otherLengths && { otherLengths: otherLengths.counts.length }),
      decided: [original, variants, addedFault, largerClusters, otherLengths].reduce(
        (sum, each) => sum + (each?.decided ?? 0),
        0,
      ),
      isServing: isResponding && (original.hasTested || variants?.hasTested === true),
    },
  };
}
