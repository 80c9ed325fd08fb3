import { MILLISECOND } from '../../../sim/index.ts';
import type { Accepted } from '../../accept-file.ts';
import { NEVER_CHANGED, OUT_OF_EXPERIMENTS, OUT_OF_TIME } from '../../check-report.ts';
import { formatStatus, isMeantToChange, isSuccess } from '../../experiment/flow/step.ts';
import type { Step } from '../../experiment/flow/step.ts';
import { LabError } from '../../experiment/lab/lab-error.ts';
import type { Timing } from '../../experiment/lab/trial.ts';
import { PER_VARIANT, neverSuccessful } from '../../experiment/plan/plan-probes.ts';
import type { Example, SurveyedKind } from '../../experiment/plan/plan-probes.ts';
import { Routes } from '../../experiment/plan/routes.ts';
import type { ProbeEnd } from '../../experiment/probes/probe.ts';
import { runProbe } from '../../experiment/probes/run-probe.ts';
import { survey } from '../../experiment/probes/survey.ts';
import type { Survey } from '../../experiment/probes/survey.ts';
import { isIgnored } from '../../experiment/verdict/effects.ts';
import type { CheckFinding } from '../../experiment/verdict/finding.ts';
import { Results } from '../../search/results.ts';
import { whyUncheckable } from '../../search/search.ts';
import { isInShard, routesOf } from '../../shard.ts';
import type { CheckShard } from '../../shard.ts';
import { REDIS_NODE } from '../databases/redis/redis-copy.ts';
import type { RequestLine } from '../messages/messages.ts';
import { SHARE } from './budget.ts';
import type { Budget } from './budget.ts';
import { Confirmations, majorFormOf } from './confirmations.ts';
import type { InPlaceLab, ServiceTraits } from './in-place-lab.ts';
import { ProbeAgenda, shareOf } from './probe-agenda.ts';
import type { AgendaItem } from './probe-agenda.ts';

/**
 * The maximum number of successful requests of a kind, and of refused requests of a route, that are followed by
 * experiments.
 */
const MAX_VISITS = 4;
/** The maximum number of requests of a kind that are replayed in search of one that reproduces its response. */
const MAX_SURVEYS = 3;
/** The maximum number of optional probes after one request. The first race and the interruptions do not count. */
const MAX_OPTIONAL_PROBES = 8;
/**
 * The number of earlier requests that are kept for each workspace. They provide examples of other users and of refused
 * requests.
 */
const MAX_HISTORY = 200;
/** How long to wait after the response of a request that has made no later calls, if its work cannot be observed. */
const SHORT_AFTERMATH = 2 * MILLISECOND;
/**
 * This margin is added to the silence timeout, because a request may have to open a connection or wait for the
 * processor.
 */
const SILENCE_MARGIN = 40 * MILLISECOND;

/** A request of the tests, with what it has changed. */
export interface Observation extends Step {
  /** The reason why a request that changes data cannot be used for experiments, or null. */
  readonly obstacle: string | null;
}

/** The experiments that are to follow a request of the tests. */
export interface Visit {
  run(lab: InPlaceLab): Promise<void>;
  /** Skips the experiments, and records the reason. */
  skip(reason: string): void;
}

/** The options and the callbacks of an {@link Explorer}. */
export interface ExplorerOptions {
  readonly accepted: Accepted;
  readonly budget: Budget;
  readonly shard: CheckShard | null;
  /** The id of the only finding to look for, or null to look for all findings. */
  readonly only: string | null;
  readonly directory: string;
  /** Reports progress. It is called after each probe. */
  onProgress(): void;
  isStopped(): boolean;
}

/** The requests that the tests have sent to one set of copies. Their states can be restored only there. */
interface History {
  readonly examples: Example[];
  /** The surveyed kinds of request, by a label that consists of the route and the tables that it changes. */
  readonly kinds: Map<string, SurveyedKind>;
}

/** Decides which experiments follow each request of the tests, runs them, and collects their results. */
export class Explorer {
  readonly results: Results;
  readonly confirmations: Confirmations;
  readonly uncompared = new Set<string>();
  /** The keys of queues, whose bookkeeping depends on the timing of their workers. The effects of the jobs are still compared. */
  readonly backgroundTables = new Set<string>();
  readonly traits: ServiceTraits = {
    needsClient: false,
    hasHung: false,
    hasLeaked: false,
    hasBackgroundWork: false,
  };
  requests = 0;
  /** The combinations that are left to other shards. */
  readonly elsewhere = new Set<string>();
  private readonly options: ExplorerOptions;
  private readonly agenda: ProbeAgenda;
  private readonly routes = new Routes();
  private readonly histories = new Map<object, History>();
  private readonly read = new Set<string>();
  /** The most telling request of each route: one that has changed data, or else a successful one, or else the first. */
  private readonly outcomes = new Map<string, Example>();
  private readonly missed = new Map<string, string>();
  private readonly racedRoutes = new Set<string>();
  private readonly visits = new Map<string, number>();
  /** For each label, the reason why none of its requests could be replayed so far, or null if one was replayed. */
  private readonly obstacles = new Map<string, { readonly route: string; readonly reason: string } | null>();

  constructor(options: ExplorerOptions) {
    this.options = options;
    this.results = new Results(options.accepted);
    this.agenda = new ProbeAgenda(this.results);
    this.confirmations = new Confirmations(options.directory);
  }

  get whyLeft(): string {
    return this.options.budget.isCounted ? OUT_OF_EXPERIMENTS : OUT_OF_TIME;
  }

  /**
   * Records a request that the tests have sent to a workspace. Returns the experiments that are to follow it, if any.
   */
  observe(workspace: object, observation: Observation): Visit | null {
    const history: History = this.histories.get(workspace) ?? { examples: [], kinds: new Map() };
    this.histories.set(workspace, history);
    const example = this.remember(history, observation);
    const { route, status, changed } = example;
    if (!isSuccess(status)) {
      const label = [...history.kinds].find(([, kind]) => kind.route === route)?.[0];
      return label === undefined || !this.countVisit(`${route} refused`, MAX_VISITS)
        ? null
        : this.probeVisit(history, label);
    }
    const label = [route, ...changed.toSorted()].join('\n');
    const skip = (reason: string): void => {
      if (!this.obstacles.has(label)) this.obstacles.set(label, { route, reason });
    };
    if (observation.obstacle !== null) skip(observation.obstacle);
    if (observation.obstacle !== null || changed.length === 0) return null;
    // Another kind of request for a route that has been raced must not keep a new route from its turn.
    const isRaced = this.racedRoutes.has(route);
    const share = isRaced ? SHARE.interruption : SHARE.firstRace;
    if (!this.hasBudget(share)) skip(this.whyLeft);
    const known = history.kinds.get(label);
    if (
      !this.hasBudget(share) ||
      !this.countVisit(label, known === undefined && this.obstacles.get(label) ? MAX_SURVEYS : MAX_VISITS)
    )
      return null;
    if (known === undefined)
      return {
        skip,
        run: (lab) => this.options.budget.spend(() => this.explore(lab, history, label, example, skip)),
      };
    history.kinds.set(label, { ...known, examples: [...known.examples, example] });
    return this.probeVisit(history, label);
  }

  /**
   * Records a request that could not be watched. Its route counts as unchecked, unless another of its requests is
   * watched.
   */
  miss(workspace: object, line: RequestLine, reason: string): void {
    const before = this.histories.get(workspace)?.examples.at(-1)?.before ?? {};
    this.requests += 1;
    this.missed.set(this.routes.of({ request: { ...line, headers: {}, body: '' }, before }), reason);
  }

  /** Completes the results when the tests have ended. */
  close(): void {
    const { results } = this;
    const isWanted = (route: string): boolean => this.concerns([route]);
    this.agenda.close();
    const watched = [...this.outcomes.keys()];
    // The route of a GraphQL request also names its operation, which only its body shows.
    for (const [route, reason] of this.missed)
      if (isWanted(route) && !watched.some((each) => `${each} `.startsWith(`${route} `)))
        results.skip(route, reason);
    for (const obstacle of this.obstacles.values())
      if (obstacle !== null && isWanted(obstacle.route)) results.skip(obstacle.route, obstacle.reason);
    for (const { route, status } of neverSuccessful([...this.outcomes.values()]))
      if (isWanted(route)) results.skip(route, `none of its requests succeeded (${formatStatus(status)})`);
    for (const { route, request, status, changed } of this.outcomes.values())
      if (isWanted(route) && isSuccess(status) && changed.length === 0 && isMeantToChange(request))
        results.skip(route, NEVER_CHANGED);
  }

  private remember({ examples }: History, observation: Observation): Example {
    const changed = observation.changed.filter((table) => !isIgnored(this.options.accepted.ignore, table));
    const example = { ...observation, changed, index: this.requests, route: this.routes.of(observation) };
    this.requests += 1;
    if (examples.push(example) > MAX_HISTORY) examples.shift();
    const known = this.outcomes.get(example.route);
    if (
      known === undefined ||
      (isSuccess(example.status) && (changed.length > 0 || !isSuccess(known.status)))
    )
      this.outcomes.set(example.route, { ...example, before: {} });
    this.addReads(example.reads ?? []);
    return example;
  }

  private addReads(tables: readonly string[]): void {
    this.results.addReads(tables);
    for (const table of tables) this.read.add(table);
  }

  private countVisit(label: string, max: number): boolean {
    const count = this.visits.get(label) ?? 0;
    this.visits.set(label, count + 1);
    return count < max;
  }

  private hasBudget(share: number): boolean {
    const { options } = this;
    return !options.isStopped() && options.budget.allows(options.only === null ? share : 1);
  }

  /** Whether probes with these routes may show the wanted finding. The id of a crash names no route. */
  private concerns(routes: readonly string[]): boolean {
    const { only } = this.options;
    return (
      only === null || only.startsWith('crash ') || routes.some((route) => `${only} `.includes(` ${route} `))
    );
  }

  /** Surveys the first request of a kind, and runs its probes. */
  private async explore(
    lab: InPlaceLab,
    history: History,
    label: string,
    example: Example,
    skip: Visit['skip'],
  ): Promise<void> {
    const { route } = example;
    const replayed = await this.counted(lab, () => this.survey(lab, example));
    if (replayed instanceof LabError) return skip(replayed.message);
    const caveat =
      lab.blocked.size === 0
        ? "it may depend on the service's memory, or on a mock that responds only once"
        : `${[...lab.blocked].join(' and ')} is blocked during experiments`;
    const reason = whyUncheckable({ ...example, caveat }, replayed, []);
    if (reason !== undefined) return skip(reason);
    this.traits.hasBackgroundWork ||= lab.hasSeenBackgroundWork;
    if (lab.hasRedisWorker)
      for (const table of replayed.changed)
        if (table.startsWith(`${REDIS_NODE}.`)) this.backgroundTables.add(table);
    const timing: Timing = {
      silence: 2 * replayed.timing.silence + SILENCE_MARGIN,
      aftermath: lab.seesAllWork || lab.hasWorkedLate ? replayed.timing.aftermath : SHORT_AFTERMATH,
    };
    this.obstacles.set(label, null);
    this.racedRoutes.add(route);
    for (const name of lab.stores.uncompared) this.uncompared.add(name);
    history.kinds.set(label, { route, examples: [example], survey: { ...replayed, timing } });
    await this.runProbes(lab, this.openProbes(history, label));
  }

  /**
   * Replays a request. If it reproduces its status only from the tests' own client address, all further copies use that
   * address, since a service may bind sessions to it.
   */
  private async survey(lab: InPlaceLab, example: Example): Promise<Survey> {
    const { ignore } = this.options.accepted;
    const first = await survey(lab, example, ignore);
    if (first.status === example.status || this.traits.needsClient || lab.blocked.size > 0) return first;
    this.traits.needsClient = true;
    const second = await survey(lab, example, ignore);
    this.traits.needsClient = second.status === example.status;
    return second;
  }

  private probeVisit(history: History, label: string): Visit | null {
    const items = this.openProbes(history, label);
    if (!items.some((item) => this.hasBudget(shareOf(item)))) return null;
    return {
      skip: () => undefined,
      run: (lab) => this.options.budget.spend(() => this.runProbes(lab, items)),
    };
  }

  private openProbes({ kinds, examples }: History, label: string): readonly AgendaItem[] {
    const { accepted, shard, only } = this.options;
    const kind = kinds.get(label);
    if (kind === undefined) return [];
    const others = [...kinds.values()].filter((other) => other !== kind);
    const wanted = this.agenda
      .open(kind, label, others, examples, accepted.ignore)
      .filter(
        ({ probe }) =>
          this.concerns(routesOf(probe)) && (only?.startsWith('race ') !== true || probe.kind === 'race'),
      );
    const own = wanted.filter(({ probe }) => shard === null || isInShard(probe, shard));
    for (const item of wanted)
      if (own.includes(item)) this.agenda.plan(item);
      else this.elsewhere.add(item.slot);
    return own;
  }

  private async runProbes(lab: InPlaceLab, items: readonly AgendaItem[]): Promise<void> {
    const queue = [...items];
    let optional = 0;
    for (const item of queue) {
      if (!this.agenda.isOpen(item) || !this.hasBudget(shareOf(item))) continue;
      if (
        shareOf(item) === SHARE.optional &&
        this.options.only === null &&
        (optional += 1) > MAX_OPTIONAL_PROBES &&
        item.probe.part !== 'rest'
      )
        continue;
      const { hasRest = false } = await this.runProbe(lab, item);
      if (!hasRest) continue;
      const rest = {
        key: `${item.key} rest`,
        slot: `${item.slot} rest`,
        probe: { ...item.probe, part: 'rest' as const },
        priority: item.priority - 2 * PER_VARIANT,
      };
      this.agenda.plan(rest);
      queue.push(rest);
    }
  }

  private async runProbe(lab: InPlaceLab, item: AgendaItem): Promise<ProbeEnd> {
    const { confirmations, results, options } = this;
    const { accepted, only } = options;
    const isWanted = (id: string): boolean => (only === null ? !accepted.accept.includes(id) : id === only);
    const probe = {
      ...item.probe,
      read: [...this.read],
      ignore: [...item.probe.ignore, ...this.backgroundTables],
    };
    const majorIds = results.major.flatMap(([worst]) => worst?.finding.id ?? []);
    const known = [...results.known, ...majorIds].filter(
      (id) => confirmations.isSettled(id) || !isWanted(id),
    );
    const findings: CheckFinding[] = [];
    const listener = {
      found: (finding: CheckFinding) => findings.push(finding) > 0,
      known,
      wantsSources: false,
    };
    this.agenda.begin(item);
    const answer = await this.counted(lab, () => runProbe(lab, probe, listener));
    const end = answer instanceof LabError ? { skipped: answer.message } : answer;
    // An earlier request may no longer apply, because the tests have changed their stubs or their tables since.
    const isStale = end.skipped !== null && !lab.isCurrent(probe.state);
    const relevant = findings.filter(({ id }) => only === null || id === only);
    for (const finding of relevant) {
      const confirm = (): Promise<unknown> =>
        this.counted(lab, () => confirmations.confirm(lab, probe, finding));
      const major = majorFormOf(finding);
      if (major === undefined ? this.hasBudget(SHARE.interruption) : isWanted(major.id))
        await (finding.harm > 0 ? options.budget.exempt(confirm) : confirm());
    }
    const standing = relevant.filter((finding) => !confirmations.isRefuted(finding));
    this.agenda.record(item, isStale ? { ...end, isInapplicable: true } : end, standing);
    this.traits.hasLeaked ||= standing.some(({ kind }) => kind === 'no-recovery');
    options.onProgress();
    return end;
  }

  private async counted<T>(lab: InPlaceLab, work: () => Promise<T>): Promise<T | LabError> {
    const before = lab.experiments;
    try {
      return await work();
    } catch (error) {
      if (error instanceof LabError) return error;
      throw error;
    } finally {
      this.options.budget.experiments += lab.experiments - before;
    }
  }
}
