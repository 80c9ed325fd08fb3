import type { Accepted } from '../../accept-file.ts';
import type { UnracedPair } from '../../check-report.ts';
import { isMeantToRead, isSuccess } from '../../experiments/flow/step.ts';
import { LabError } from '../../experiments/lab/lab-error.ts';
import type { RoutedStep } from '../../experiments/plan/plan-probes.ts';
import { Routes } from '../../experiments/plan/routes.ts';
import { routeNameOf } from '../../experiments/probes/probe.ts';
import type { ProbeEnd } from '../../experiments/probes/probe.ts';
import { runProbe } from '../../experiments/probes/run-probe.ts';
import type { Survey } from '../../experiments/probes/survey.ts';
import { isIgnored } from '../../experiments/verdict/effects.ts';
import { isListed, majorFormOf, signatureOf } from '../../experiments/verdict/finding.ts';
import type { CheckFinding } from '../../experiments/verdict/finding.ts';
import { Results } from '../../search/results.ts';
import { SeenFailures } from '../../search/seen-failures.ts';
import { isInShard, ownsLimits, ownsRaces, routesOf, sequentialPartOf } from '../../shard.ts';
import type { CheckShard } from '../../shard.ts';
import { UntestedRoutes } from '../../untested-routes.ts';
import type { Budget, Work } from '../budget/budget.ts';
import type { Changes } from '../budget/changes.ts';
import { SURVEY_COST } from '../budget/costs.ts';
import type { ReportedCrash, RequestLine } from '../../agent/messages/messages.ts';
import { Confirmations, asUnconfirmed } from './confirmations.ts';
import { History } from './history.ts';
import type { InPlaceLab, ServiceTraits } from './in-place-lab.ts';
import type { Observation, RequestListener, Visit } from './observation.ts';
import { ProbeAgenda } from './probe-agenda.ts';
import type { AgendaItem, PlannedWork } from './probe-agenda.ts';
import { workOf } from './probe-work.ts';
import { replay, timingOf, whatIsBlocked, whyUnusable, withLikelyCause } from './replay.ts';
import { RouteCoverage } from './route-coverage.ts';
import { RoutePairs } from './route-pairs.ts';
import { inSharedTransaction } from './shared-transaction.ts';
import { recordCrash } from './record-crash.ts';
import { UninterruptedCalls } from './uninterrupted-calls.ts';

/**
 * The maximum number of successful requests of a kind, and of refused requests of a route, that are followed by
 * experiments.
 */
const MAX_VISITS = 4;
/** The maximum number of requests of a kind that are replayed in search of one that reproduces its response. */
const MAX_SURVEYS = 3;
/** The source files of a route that only reads are found out from this many of its requests. */
const MAX_SAMPLED_READS = 3;
const SURVEY: Work = { tier: 'first', cost: SURVEY_COST, priority: Infinity };

/** A request that waits for such a lock would write after its experiment, into the data of the tests. */
const SIBLING_MAY_BE_LOCKED: ProbeEnd = {
  skipped: "another test's transaction may have locked the sibling row",
  isInapplicable: true,
};
const ON_ONE_CONNECTION = inSharedTransaction('only some interleavings can be tried, and no interruption');

/** The options and the callbacks of an {@link Explorer}. */
export interface ExplorerOptions {
  readonly accepted: Accepted;
  readonly budget: Budget;
  readonly shard: CheckShard | null;
  /** The id of the only finding to look for, or null to look for all findings. */
  readonly only: string | null;
  /** With `--since`, the changes whose routes come first. Otherwise it is null. */
  readonly changes: Changes | null;
  readonly directory: string;
  /** Reports progress. It is called after each probe. */
  onProgress(): void;
  isStopped(this: void): boolean;
}

/**
 * Decides which experiments follow each request of the tests, runs them, and collects their results.
 *
 * A *label* identifies a kind of request: its route, whether it runs in a transaction of the tests, its
 * variant, and the tables that it changes. A *visit* is the experiments that run while one response is held.
 * The first visit of a kind in a workspace surveys it, and later ones only run its open probes.
 *
 * One explorer serves all passes, and keeps what `beginPass` does not reset. The visits of one workspace run
 * in sequence, but those of several may overlap, so `runProbes` asks the agenda and the budget again before
 * each probe. `close` must be called before `results` are reported.
 */
export class Explorer implements RequestListener {
  readonly results: Results;
  readonly confirmations = new Confirmations();
  readonly failures = new SeenFailures();
  readonly coverage = new RouteCoverage();
  readonly uninterrupted = new UninterruptedCalls();
  readonly untested = new UntestedRoutes();
  readonly uncompared = new Set<string>();
  /** The keys of queues, whose bookkeeping depends on the timing of their workers. The effects of the jobs are still compared. */
  readonly backgroundTables = new Set<string>();
  /** All labs share this object. They set `hasHung`, and the explorer sets the other fields. */
  readonly traits: ServiceTraits = {
    needsClient: false,
    hasHung: false,
    hasLeaked: false,
    hasBackgroundWork: false,
  };
  /** The number of requests in this pass, including those that could not be watched. */
  requests = 0;
  /** The combinations that are left to other shards. */
  readonly elsewhere = new Set<string>();
  readonly options: ExplorerOptions;
  private isFinalPass = false;
  /** Whether this pass breaks connections. If not, those probes wait for the final pass. */
  private injectsFaults = true;
  private readonly agenda: ProbeAgenda;
  private readonly routes = new Routes();
  private readonly pairs = new RoutePairs();
  private readonly histories = new Map<object, History>();
  /** The tables that the tests' requests have read. `addReads` keeps `results` in step with it. */
  private readonly read = new Set<string>();
  /** The routes with a probe that was not skipped. Their races are no longer in the tier `first`. */
  private readonly racedRoutes = new Set<string>();
  /** The kinds of request that run in a transaction of the tests. */
  private readonly sharedLabels = new Set<string>();
  /** The number of visits in this pass, by label. It is infinite for a kind that this pass leaves alone. */
  private readonly visits = new Map<string, number>();
  /** The variant of each guessed route, and that of each route with a set of writes. */
  private readonly variants = new Map<string, string>();

  constructor(options: ExplorerOptions) {
    this.options = options;
    this.results = new Results(options.accepted, options.directory);
    this.agenda = new ProbeAgenda(this.results);
  }

  /** Whether a final pass would have work to do. */
  get hasWaitingWork(): boolean {
    return this.agenda.waiting.length > 0;
  }

  /** The pairs of routes that this check would have raced if they had shared a workspace. */
  get unracedPairs(): readonly UnracedPair[] {
    return this.pairs.unraced.filter(
      ({ routes }) => this.concerns(routes) && ownsRaces(routes, this.options.shard),
    );
  }

  wantsFiles(line: RequestLine): boolean {
    if (this.isFinalPass || this.options.changes?.hasSourceFiles !== true) return false;
    return !isMeantToRead(line) || this.countVisit(`${this.guessRoute(line)} files`) <= MAX_SAMPLED_READS;
  }

  observe(workspace: object, observation: Observation, files?: readonly string[]): Visit | null {
    const history = this.histories.getOrInsertComputed(workspace, () => new History());
    const step = this.remember(history, observation);
    const { status, changed } = step;
    const route = routeNameOf(step);
    if (files !== undefined) this.options.changes?.observe(route, files);
    // The data after a refusal are not read, so it is unknown whether a transaction of the tests allows experiments.
    if (!isSuccess(status)) return observation.sharesTransaction ? null : this.afterRefusal(history, step);
    const label = [
      route,
      observation.sharesTransaction,
      this.variantOf(step, observation),
      ...changed.toSorted(),
    ].join('\n');
    const skip = (reason: string): void =>
      this.coverage.obstruct(observation.sharesTransaction ? route : label, { route, reason });
    if (observation.obstacle !== null) skip(observation.obstacle);
    if (observation.obstacle !== null || changed.length === 0) return null;
    history.latest = { label, step };
    if (this.visits.get(label) === Infinity) return null;
    const known = history.kinds.get(label);
    if (known !== undefined) {
      const visit = this.countVisit(label);
      if (visit > MAX_VISITS) return null;
      history.kinds.set(label, { ...known, visit, steps: [...known.steps, step] });
      return this.probeVisit(history, label);
    }
    if (!this.hasBudget(SURVEY)) {
      skip(this.options.budget.whyLeft);
      return null;
    }
    const visit = this.countVisit(label);
    if (visit > (this.coverage.isObstructed(label) ? MAX_SURVEYS : MAX_VISITS)) return null;
    return this.visit(async (lab) => {
      const replayed = await this.surveyKind(lab, label, step, skip);
      if (replayed === null) return;
      history.kinds.set(label, { route, visit, steps: [step], survey: replayed });
      this.pairs.add(workspace, route, replayed);
      await this.runProbes(lab, this.openProbes(history, label));
    }, skip);
  }

  miss(workspace: object, line: RequestLine, reason: string): void {
    this.requests += 1;
    this.coverage.miss(this.guessRoute(line, this.histories.get(workspace)?.steps.at(-1)?.before), reason);
  }

  crashed(crash: ReportedCrash): void {
    recordCrash(crash, this, (line) => this.guessRoute(line));
  }

  /** Prepares another pass over the tests, which leaves alone the kinds of request that have had experiments. */
  beginCatchUpPass(): void {
    this.beginPass(() => true);
  }

  /**
   * Prepares a pass that only runs races, as do the catch-up passes after it. It visits the known kinds of request
   * again, because their later requests and their pairs with later routes may not have been reached.
   */
  beginPassWithoutFaults(): void {
    this.injectsFaults = false;
    this.beginPass((label) => this.coverage.isObstructed(label));
  }

  /** Prepares the pass in which the probes that have been put off get the rest of the budget, the most promising first. */
  beginFinalPass(): void {
    this.isFinalPass = true;
    this.injectsFaults = true;
    this.options.budget.divide(() => this.agenda.waiting.map((item) => this.workOf(item)));
    this.beginPass((label) => this.coverage.isObstructed(label));
  }

  /** Completes the results when the tests have ended. */
  close(): void {
    this.agenda.close();
    for (const { route, reason } of this.coverage.gaps)
      if (this.concerns([route])) this.results.skip(route, reason);
  }

  /** Races a refused request against the one before it, which may have reached a limit after its kind's last visit. */
  private afterRefusal(history: History, step: RoutedStep): Visit | null {
    const { kinds, latest } = history;
    const { only, shard } = this.options;
    const route = routeNameOf(step);
    if (step.refusal !== undefined && only === null && ownsLimits(route, shard))
      this.results.limits.addRefusal(route, step.refusal);
    const own = [...kinds].filter(([label, kind]) => kind.route === route && !this.sharedLabels.has(label));
    const [label, kind] = own.find(([each]) => each === latest?.label) ?? own[0] ?? [];
    if (label === undefined || kind === undefined) return null;
    if (this.countVisit(`${route} refused ${step.refusal?.key ?? ''}`) > MAX_VISITS) return null;
    if (step.refusal !== undefined && label === latest?.label && !kind.steps.includes(latest.step))
      kinds.set(label, {
        ...kind,
        visit: this.visits.get(label) ?? kind.visit,
        steps: [...kind.steps, latest.step],
      });
    return this.probeVisit(history, label);
  }

  private guessRoute(line: RequestLine, before: RoutedStep['before'] = {}): string {
    return this.routes.of({ request: { ...line, headers: {}, body: '' }, before });
  }

  private beginPass(isLeftAlone: (label: string) => boolean): void {
    this.requests = 0;
    this.histories.clear();
    this.pairs.beginPass();
    for (const label of this.visits.keys()) this.visits.set(label, isLeftAlone(label) ? Infinity : 0);
  }

  /**
   * Tells apart the operations behind one route, such as `/orders/:id/:action`. Another value in the path makes a new
   * variant only if it comes with other writes, or if the wanted finding is named after it.
   */
  private variantOf(step: RoutedStep, { writeShapes, changed }: Observation): string {
    const { route } = step;
    if (changed.length === 0 || this.isWantedRoute(route)) return route;
    const writes = JSON.stringify([routeNameOf(step), ...new Set(writeShapes.toSorted())]);
    const variant = this.variants.get(route) ?? this.variants.get(writes) ?? route;
    this.variants.set(route, variant).set(writes, variant);
    return variant;
  }

  private remember(history: History, observation: Observation): RoutedStep {
    const changed = observation.changed.filter((table) => !isIgnored(this.options.accepted.ignore, table));
    const step = { ...observation, changed, index: this.requests, route: this.routes.of(observation) };
    this.requests += 1;
    history.add(step);
    this.coverage.watched(step, observation.lateWrite);
    this.addReads(step.reads ?? []);
    return step;
  }

  private addReads(tables: readonly string[]): void {
    this.results.addReads(tables);
    for (const table of tables) this.read.add(table);
  }

  private countVisit(label: string): number {
    const count = (this.visits.get(label) ?? 0) + 1;
    this.visits.set(label, count);
    return count;
  }

  private workOf(item: PlannedWork): Work {
    return workOf(item, this.options.changes, this.racedRoutes.has(item.after.route));
  }

  private mayRun(item: PlannedWork): boolean {
    return (this.injectsFaults || item.probe.kind === 'race') && this.hasBudget(this.workOf(item));
  }

  /** The search for a single finding keeps nothing for other routes. */
  private hasBudget(work: Work): boolean {
    const { options } = this;
    return (
      !options.isStopped() && options.budget.allows(options.only === null ? work : { ...work, tier: 'first' })
    );
  }

  /** Whether probes with these routes may show the wanted finding. The id of a crash or a middleware names no route. */
  private concerns(routes: readonly string[]): boolean {
    const { only } = this.options;
    if (only === null || !/^\S+ [A-Z-]+ /.test(only)) return true;
    return routes.flatMap((route) => this.coverage.namesOf(route)).some((name) => this.isWantedRoute(name));
  }

  private isWantedRoute(name: string): boolean {
    return `${this.options.only ?? ''} `.includes(` ${name} `);
  }

  private visit(run: Visit['run'], skip: Visit['skip']): Visit {
    return { traits: this.traits, skip, run: (lab) => this.options.budget.spend(() => run(lab)) };
  }

  /** Surveys the first request of a kind. Returns null if it cannot be replayed. */
  private async surveyKind(
    lab: InPlaceLab,
    label: string,
    step: RoutedStep,
    skip: Visit['skip'],
  ): Promise<Survey | null> {
    const route = routeNameOf(step);
    // The budget that the final pass keeps for waiting probes does not include their second survey.
    if (!this.isFinalPass) this.options.budget.charge(SURVEY_COST);
    const replayed = await this.counted(lab, () =>
      replay(lab, step, this.traits, this.options.accepted.ignore),
    );
    if (replayed instanceof LabError) {
      skip(replayed.message);
      return null;
    }
    const reason = whyUnusable(lab, step, replayed);
    if (reason !== undefined) {
      skip(reason);
      return null;
    }
    this.traits.hasBackgroundWork ||= lab.hasSeenBackgroundWork;
    for (const table of replayed.changed) if (lab.isUsedByWorker(table)) this.backgroundTables.add(table);
    this.coverage.replayed(label);
    // The request succeeds all the same, but what it does after that effect has not been tried.
    const blocked = whatIsBlocked(lab);
    if (blocked !== undefined) this.coverage.obstruct(`${route} blocked`, { route, reason: blocked });
    this.results.limits.addWrites(route, replayed.writes);
    // What a transaction of the tests rules out is recorded for the whole route, until a test without one reaches it.
    if (lab.sharesTransaction) {
      this.sharedLabels.add(label);
      skip(ON_ONE_CONNECTION);
    } else this.coverage.replayed(route);
    for (const name of lab.stores.uncompared) this.uncompared.add(name);
    return { ...replayed, timing: timingOf(lab, replayed) };
  }

  private probeVisit(history: History, label: string): Visit | null {
    const items = this.openProbes(history, label);
    if (!items.some((item) => this.mayRun(item))) return null;
    return this.visit(
      (lab) => this.runProbes(lab, items),
      (reason) => {
        for (const item of items)
          if (this.agenda.isOpen(item)) this.agenda.record(item, { skipped: reason }, []);
      },
    );
  }

  private openProbes(history: History, label: string): readonly AgendaItem[] {
    const { kinds, steps } = history;
    const { accepted, shard, only } = this.options;
    const kind = kinds.get(label);
    if (kind === undefined) return [];
    const others = [...kinds.values()].filter((other) => other !== kind);
    const isOnlyRaced = only?.startsWith('race ') === true || this.sharedLabels.has(label);
    const wanted = this.agenda
      .open(kind, label, others, steps, accepted.ignore)
      .filter(({ probe }) => this.concerns(routesOf(probe)) && (!isOnlyRaced || probe.kind === 'race'));
    const own = wanted.flatMap((item) => {
      if (shard === null || isInShard(item.probe, shard)) return item;
      this.elsewhere.add(item.slot);
      // Any route may turn out to have a limit, and by then the data of this race may be gone.
      return sequentialPartOf(item, (route) => only === null && ownsLimits(route, shard));
    });
    for (const item of own) this.agenda.plan(item);
    return own;
  }

  /**
   * Gives the probes their budget in the order of `items`, but runs all races first, because a fault may damage the
   * process. Whatever is left when the process ends stays open for a later pass.
   */
  private async runProbes(lab: InPlaceLab, items: readonly AgendaItem[]): Promise<void> {
    const { agenda, options } = this;
    const queue = [...items];
    const faults: AgendaItem[] = [];
    for (const item of queue) {
      if (lab.hasEnded || !agenda.isOpen(item) || !this.mayRun(item)) continue;
      if (item.probe.needsCompetition === true && lab.hasOtherTransaction) {
        agenda.record(item, SIBLING_MAY_BE_LOCKED, []);
        continue;
      }
      options.budget.charge(this.workOf(item).cost);
      agenda.begin(item);
      if (item.probe.kind === 'race') queue.push(...(await this.runPart(lab, item)));
      else faults.push(item);
    }
    for (const item of faults)
      if (lab.hasEnded || options.isStopped()) agenda.putBack(item);
      else await this.runProbes(lab, await this.runPart(lab, item));
  }

  /** Runs a probe, and returns the probe for its remaining interleavings or faults, if it has any. */
  private async runPart(lab: InPlaceLab, item: AgendaItem): Promise<readonly AgendaItem[]> {
    const { skipped, lacksRoute = false } = await this.runProbe(lab, item);
    if (skipped === null || lacksRoute) this.pairs.tried(routesOf(item.probe), lacksRoute);
    // A probe that has ended or blocked the process would do so again in the next pass.
    if (lab.hasEnded) this.agenda.giveUp(item);
    if (skipped === null) this.racedRoutes.add(item.after.route);
    const rest = this.agenda.restOf(item);
    if (rest === null) return [];
    this.agenda.plan(rest);
    return [rest];
  }

  private async runProbe(lab: InPlaceLab, item: AgendaItem): Promise<ProbeEnd> {
    const { confirmations, results, options } = this;
    const { accepted, only } = options;
    const isWanted = (finding: CheckFinding): boolean =>
      only === null ? !isListed(finding, accepted.accept) : isListed(finding, [only]);
    const probe = {
      ...item.probe,
      read: [...this.read],
      ignore: [...item.probe.ignore, ...this.backgroundTables],
    };
    const known = results.majorCandidates
      .filter(({ finding }) => confirmations.isSettled(finding) || (only === null && !isWanted(finding)))
      .map(({ finding }) => signatureOf(finding));
    const findings: CheckFinding[] = [];
    const listener = {
      found: (finding: CheckFinding) => findings.push(finding) > 0,
      known,
      accepted: accepted.accept,
      wantsSources: false,
    };
    const answer = await this.counted(lab, () => runProbe(lab, probe, listener));
    const end =
      answer instanceof LabError
        ? { skipped: answer.message }
        : this.uninterrupted.record(routeNameOf(probe.subjects[0]), withLikelyCause(answer));
    // An earlier request may no longer apply, because the tests have changed their stubs or their tables since.
    const isStale = end.skipped !== null && !lab.hasEnded && !lab.isCurrent(probe.state);
    const relevant = findings.filter((finding) => only === null || isWanted(finding));
    const candidates = relevant.filter((finding) => {
      const major = majorFormOf(finding);
      return major === undefined
        ? this.hasBudget({ ...this.workOf(item), tier: 'essential', cost: 0 })
        : isWanted(major);
    });
    const confirmed: CheckFinding[] = [];
    const confirm = (): Promise<unknown> =>
      this.counted(lab, () => confirmations.confirm(lab, probe, candidates, confirmed));
    await (candidates.some(({ harm }) => harm > 0) ? options.budget.exempt(confirm) : confirm());
    const undecided = relevant.filter((finding) => confirmations.isUndecided(finding));
    const standing = [...confirmed, ...undecided.map(asUnconfirmed)];
    this.agenda.record(item, isStale ? { ...end, isInapplicable: true } : end, standing);
    this.failures.explain(standing);
    this.traits.hasLeaked ||= standing.some(({ kind }) => kind === 'no-recovery');
    options.onProgress();
    return end;
  }

  /**
   * Adds the experiments of `work` to the budget's count, and returns a `LabError` instead of throwing it.
   */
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
