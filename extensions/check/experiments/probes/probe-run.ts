import { NOT_FOUND, TOO_MANY_REQUESTS, hasRepeatKey, isSuccess } from '../flow/step.ts';
import type { StepRequest } from '../flow/step.ts';
import type { ActorName } from '../lab/actor.ts';
import type { Lab } from '../lab/lab.ts';
import { Experiment, isFailure } from '../lab/experiment.ts';
import type { Outcome } from '../lab/experiment.ts';
import { invalidVariants, withoutRoute } from '../plan/variants.ts';
import { withDeclaredRoutes } from '../verdict/aliases.ts';
import { differencesOf } from '../verdict/differences.ts';
import type { Difference } from '../verdict/differences.ts';
import { effectsOf, isIgnored } from '../verdict/effects.ts';
import type { Effects } from '../verdict/effects.ts';
import type { ExperimentPlan } from '../verdict/evaluate-failures.ts';
import type { Evidence } from '../verdict/evidence.ts';
import { DATA_KINDS, crashIdOfCause, shownId, signatureOf } from '../verdict/finding.ts';
import type { CheckFinding, Trigger } from '../verdict/finding.ts';
import { GeneratedValues } from '../verdict/generated-values.ts';
import { filterSignificant } from '../verdict/harm.ts';
import { TableRoles } from '../verdict/table-roles.ts';
import { suspectedTimestamps } from './hidden-timestamps.ts';
import { resourceOf } from './footprint.ts';
import { routeNameOf } from './probe.ts';
import type { Aftermath, Probe, ProbeListener, Subject } from './probe.ts';
import { Suspects } from './suspects.ts';

/**
 * The number of interleavings or faults in the part `best`. It keeps a request with hundreds of calls from
 * using up the budget.
 */
export const BEST_PART = 6;
const MAX_REPEATS = 3;
const MAX_ESCAPES = 2;

/** A minor finding that may turn out to be major ranks above one that cannot. */
const rankOf = ({ harm, ifRead }: CheckFinding): number => (ifRead === undefined ? harm : 1);

/** The service has refused a request that a probe cannot do without, because of a rate limit. */
export class RateLimited extends Error {}

/**
 * Runs the experiments of one probe, and learns generated values from their repetition.
 *
 * `effects` and `evaluate` use what `learn` and `learnRoles` have found so far, so the verdict on one outcome
 * can change. A probe therefore keeps outcomes, and evaluates them again before it calls `report`. In the
 * end, `runProbe` turns `wasLimited` into a gap, and `unexplainedChange` into a skipped probe.
 */
export class ProbeRun {
  readonly lab: Lab;
  readonly probe: Probe;
  /**
   * The tables and columns that are not compared. The tables that the service writes at its start are added
   * once they are known.
   */
  readonly ignored: string[];
  /** Whether an experiment has been left out because of a rate limit. */
  wasLimited = false;
  /** How the last two runs that `repeatUntilStable` has compared differ. It is null again once two agree. */
  instability: string | null = null;
  /** The tables and servers that the requests have used. */
  readonly used = new Set<string>();
  /** The part of `ignored` that a middleware has written differently in two runs of the same requests. */
  readonly noise: string[] = [];
  readonly tableRoles: TableRoles;
  readonly suspects = new Suspects();
  /** The invented requests during which the service has crashed, or has violated a property. */
  readonly failedVariants: Subject[] = [];
  /** The experiments that have left timers pending, by their key. */
  readonly aftermaths = new Map<string, Aftermath>();
  private readonly listener: ProbeListener;
  private hasLearnedRoles = false;
  /** Whether 429 is how the service refuses the second of two requests, however long the first has waited. */
  private refusesWith429 = false;
  /** Whether two runs within one second have written the same value, which may hold a timestamp. */
  private mayWriteTimestamps = false;
  /** The requests and the state of the probe as text, once that is needed. */
  private inputs: string | undefined;
  /** Whether the listener wants no further finding. */
  private isStopped = false;
  private readonly generated = new GeneratedValues();
  /** A table that the first request has changed although none of its calls is a write, so that no pause was planned for it. */
  unexplainedChange: string | null = null;
  /** The highest rank that has been reported for each signature. */
  private readonly reported = new Map<string, number>();

  constructor(lab: Lab, probe: Probe, listener: ProbeListener) {
    this.lab = lab;
    this.probe = probe;
    this.listener = listener;
    this.ignored = [...probe.ignore];
    this.tableRoles = new TableRoles(probe.read ?? []);
  }

  subject(name: ActorName): Subject {
    const [a, b = a] = this.probe.subjects;
    return name === 'A' ? a : b;
  }

  /** Selects the interleavings or faults of this probe's part, and says whether others are left. */
  partOf<T>(all: readonly T[]): { readonly part: readonly T[]; readonly hasRest: boolean } {
    const { part } = this.probe;
    const hasRest = part === 'best' && all.length > 2 * BEST_PART;
    return {
      part: hasRest ? all.slice(0, BEST_PART) : part === 'rest' ? all.slice(BEST_PART) : all,
      hasRest,
    };
  }

  begin(title: string): Promise<Experiment> {
    return Experiment.from(this.lab, this.probe.state, this.probe.timing, title, this.requests);
  }

  get requests(): readonly StepRequest[] {
    return [this.subject('A').request, this.subject('B').request];
  }

  send(experiment: Experiment, name: ActorName): ReturnType<Experiment['send']> {
    return experiment.send(name, this.subject(name).request, name === 'B' ? this.probe.instances : 1);
  }

  /**
   * Sends the requests one after the other.
   *
   * @throws {RateLimited} if the first one keeps getting 429
   */
  async sequence(...names: readonly ActorName[]): Promise<Outcome> {
    const send = (): Promise<Outcome> => this.inSequence(names.map((name) => [name, this.subject(name)]));
    const outcome = await send();
    this.suspects.add({ sequence: names }, outcome, send);
    if (names.join() !== 'B') this.noteTimers({ sequence: names }, outcome);
    return outcome;
  }

  /**
   * Runs an experiment, and runs it again if a rate limit has interfered. Returns null if it keeps interfering: the
   * experiments have caused that themselves, so it says nothing about the service.
   */
  async withinRateLimit<T>(
    trigger: Trigger,
    attempt: () => Promise<T>,
    outcomeOf: (result: T) => Outcome,
  ): Promise<T | null> {
    for (let escapes = 0; ; escapes += 1) {
      const result = await attempt();
      const outcome = outcomeOf(result);
      const statuses = Object.values(outcome.statuses);
      const limited = statuses.filter((status) => status === TOO_MANY_REQUESTS).length;
      this.observe(outcome);
      this.suspects.add(trigger, outcome, () => attempt().then(outcomeOf));
      this.noteTimers(trigger, outcome);
      if (limited === 0 || (this.refusesWith429 && limited < statuses.length)) return result;
      if (escapes === MAX_ESCAPES) break;
      await this.lab.escapeRateLimit();
    }
    this.wasLimited = true;
    return null;
  }

  /**
   * Sends one request on its own, and restarts the service if an expected success fails. `A` was recorded on
   * this data, so it must succeed. `B` must do so only if the probe reproduces a finding.
   */
  async sendAlone(name: ActorName): Promise<Outcome> {
    const isExpected = ({ statuses }: Outcome): boolean =>
      isSuccess(statuses[name]) || (name === 'B' && this.probe.first === undefined);
    const outcome = await this.lab.retryAfterRestart(this.probe.state, () => this.sequence(name), isExpected);
    if (name === 'A' && outcome.calls.every(({ writes }) => writes.length === 0))
      this.unexplainedChange =
        outcome.changes.find(({ table }) => !isIgnored(this.ignored, table))?.table ?? null;
    return outcome;
  }

  /**
   * Runs the experiment that has produced `earlier` again, in another second if the lab separates runs. If `isLast`,
   * its calls may be reported, so their source lines are recorded.
   */
  async repeat<T>(
    earlier: Outcome,
    attempt: () => Promise<T>,
    outcomeOf: (result: T) => Outcome | undefined,
    isLast = false,
  ): Promise<T> {
    const { lab } = this;
    const isSeparated = lab.separatesRuns === 'always' || this.mayWriteTimestamps;
    if (isSeparated) await lab.leaveSecond(earlier.endedAt);
    lab.findSources(isLast && this.listener.wantsSources);
    const result = await attempt().finally(() => lab.findSources(false));
    const later = outcomeOf(result);
    if (isSeparated || lab.separatesRuns === 'never' || later === undefined) return result;
    this.mayWriteTimestamps = this.suspectedTimestamps(earlier, later).length > 0;
    return this.mayWriteTimestamps ? this.repeat(earlier, attempt, outcomeOf, isLast) : result;
  }

  /**
   * Repeats requests in sequence until two runs in a row agree, since a periodic job may have disturbed one. Returns the last, or null if
   * they never do, or the first request now fails.
   */
  async repeatUntilStable(
    first: Outcome,
    names: readonly ActorName[],
    isShown = false,
  ): Promise<Outcome | null> {
    let last = first;
    for (let repeats = 0; repeats < MAX_REPEATS; repeats += 1) {
      const next = await this.repeat(
        last,
        () => this.sequence(...names),
        (each) => each,
        isShown,
      );
      if (!isSuccess(next.statuses[names[0] ?? 'A'])) return null;
      this.learn(last, next);
      const differences = (): readonly Difference[] =>
        filterSignificant(
          differencesOf(this.effects(next), this.effects(last)),
          this.tableRoles.roles(new Set()),
        );
      if (differences().length > 0) await this.learnRoles();
      for (const each of differences()) this.ignoreIfNoise(each, next);
      const [difference] = differences();
      this.instability =
        difference === undefined
          ? null
          : `${difference.describe(this.effects(last))}, then ${difference.describe(this.effects(next))}`;
      if (difference === undefined) return next;
      last = next;
    }
    return null;
  }

  /** Learns which values are generated, from two outcomes of the same experiment. */
  learn(first: Outcome, second: Outcome): void {
    this.generated.learn(first, second, this.suspectedTimestamps(first, second));
  }

  /**
   * Finds out what the requests do when they are refused, repeated or not routed. That takes a few experiments, so it waits until
   * a major finding depends on it. Returns false if it was known already.
   */
  async learnRoles(): Promise<boolean> {
    if (this.hasLearnedRoles) return false;
    this.hasLearnedRoles = true;
    for (const subject of new Set([this.subject('A'), this.subject('B')])) {
      const twice = (): Promise<Outcome> =>
        this.inSequence([
          ['A', subject],
          ['B', subject],
        ]);
      const once = await this.inSequence([['A', subject]]);
      const first = await twice();
      const second = await this.repeat(first, twice, (each) => each);
      this.learn(first, second);
      this.tableRoles.observeRepetition(
        this.effects(once),
        this.effects(second),
        second,
        hasRepeatKey(subject.request),
      );
      for (const request of invalidVariants(subject)) {
        const outcome = await this.sendVariant(`an invalid ${subject.route}`, subject, request);
        const { A: status = 0 } = outcome.statuses;
        if (status >= 400 && status < 500) this.tableRoles.observeRefusal(this.effects(outcome));
      }
      const unrouted = await this.sendVariant(
        'a path without a route',
        subject,
        withoutRoute(subject.request),
      );
      this.tableRoles.observeUnrouted(
        this.effects(once),
        unrouted.statuses.A === NOT_FOUND ? this.effects(unrouted) : new Map(),
      );
    }
    return true;
  }

  effects(outcome: Outcome): Effects {
    return effectsOf(outcome, this.generated, this.ignored);
  }

  /** Applies a verdict. Each finding also says what holds if the whole check gives one of its tables another role. */
  evaluate(verdict: (evidence: Evidence) => readonly (CheckFinding | null)[]): readonly CheckFinding[] {
    const subjects = { A: this.subject('A'), B: this.subject('B') };
    const findingsIf = (assumed: Set<string> | null, log?: string): CheckFinding[] =>
      verdict({
        subjects,
        instances: this.probe.instances ?? 1,
        roles: this.tableRoles.roles(assumed, log),
        ignored: this.ignored,
        effects: (outcome) => this.effects(outcome),
      }).flatMap((each) => (each === null ? [] : withDeclaredRoutes(each, subjects)));
    const assumed = new Set<string>();
    const findings = findingsIf(assumed);
    const alternatives = assumed.size === 0 ? [] : findingsIf(null);
    return findings.map((finding) => {
      const isMinorWith = (log: string): boolean =>
        !findingsIf(new Set(), log).some(({ kind, harm }) => kind === finding.kind && harm > 0);
      if (finding.harm > 0)
        return { ...finding, minorIfLog: this.tableRoles.possibleLogs.filter(isMinorWith) };
      const worse = alternatives.find(({ kind, harm }) => kind === finding.kind && harm > 0);
      return worse === undefined ? finding : { ...finding, ifRead: { tables: [...assumed], finding: worse } };
    });
  }

  /** Like {@link evaluate}, but learns the roles of the tables first if a finding about data would affect the verdict. */
  async evaluateFully(verdict: Parameters<ProbeRun['evaluate']>[0]): Promise<readonly CheckFinding[]> {
    const findings = this.evaluate(verdict);
    const dependsOnRoles = findings.some(
      ({ harm, isDoubtful, kind }) => (harm > 0 || isDoubtful === true) && DATA_KINDS.includes(kind),
    );
    return dependsOnRoles && (await this.learnRoles()) ? this.evaluate(verdict) : findings;
  }

  /** Whether a finding with this signature is known already, and is at least as severe. A major one hides a minor one. */
  isKnown(finding: CheckFinding): boolean {
    const signature = signatureOf(finding);
    const isHidden = (each: string): boolean =>
      rankOf(finding) === 0 && each.startsWith(`${shownId(finding)} [`);
    return (
      this.signatures.some(isHidden) ||
      this.listener.known.includes(signature) ||
      (this.reported.get(signature) ?? -1) >= rankOf(finding)
    );
  }

  /** Whether a probe can drop the finding of an experiment, because it {@link isKnown}. */
  dismisses(finding: CheckFinding): boolean {
    const isKnown = this.isKnown(finding);
    if (isKnown) this.suspects.cover(finding);
    return isKnown;
  }

  /** Whether the first request is known to hang. */
  get hasHung(): boolean {
    return this.signatures.includes(`hang ${routeNameOf(this.subject('A'))}`);
  }

  /** Whether the service has a crash that fails the check, because the user has not accepted it. */
  get hasNewCrash(): boolean {
    const { accepted = [] } = this.listener;
    return this.signatures.some(
      (cause) =>
        cause.startsWith('crash ') && !accepted.includes(cause) && !accepted.includes(crashIdOfCause(cause)),
    );
  }

  /** Passes a new finding to the listener. Returns whether the probe should continue. */
  report(finding: CheckFinding): boolean {
    this.suspects.cover(finding);
    if (this.isKnown(finding)) return true;
    this.reported.set(signatureOf(finding), rankOf(finding));
    this.isStopped = !this.listener.found(finding);
    return !this.isStopped;
  }

  /** Reports the crashes and violations of all experiments so far. Returns whether there are any. */
  async reportFailures(): Promise<boolean> {
    return this.isStopped || this.suspects.confirm(this, this.listener.wantsSources);
  }

  private get signatures(): readonly string[] {
    return [...this.listener.known, ...this.reported.keys()];
  }

  /** A difference between two runs of the same requests does not count against their route if a middleware has made it. */
  private ignoreIfNoise({ table, data, columns }: Difference, { calls }: Outcome): void {
    const writes = calls.filter((call) => call.writes.includes(resourceOf({ table, kind: data })));
    const isInEndHook = writes.length > 0 && writes.every(({ isOfMiddleware }) => isOfMiddleware);
    if (!isInEndHook && !this.tableRoles.isWrittenByMiddleware(table)) return;
    const names = columns.length === 0 ? [table] : columns.map((column) => `${table}.${column}`);
    this.noise.push(...names);
    this.ignored.push(...names);
  }

  /** Whether a request has had the same response as a path without a route. A route may have a 404 of its own. */
  async isUnrouted(name: ActorName, { statuses, bodies }: Outcome): Promise<boolean> {
    const { request } = this.subject(name);
    const variant = withoutRoute(request);
    const unrouted = await this.sendVariant('a path without a route', this.subject(name), variant);
    // Frameworks quote the path, and some add a timestamp or an id.
    const wordsOf = (body: string | undefined, { path }: StepRequest): string =>
      (body ?? '').replaceAll(path.replace(/\?.*/s, ''), '').replace(/[\da-f-]*\d[\da-f-]*/gi, '');
    return (
      unrouted.statuses.A === statuses[name] &&
      wordsOf(unrouted.bodies.A, variant) === wordsOf(bodies[name], request)
    );
  }

  private async sendVariant(title: string, original: Subject, variant: StepRequest): Promise<Outcome> {
    const request: StepRequest = { ...variant, isInvented: true };
    const experiment = await this.begin(title);
    experiment.send('A', request);
    const outcome = await experiment.outcome();
    if (isFailure(outcome)) this.failedVariants.push({ ...original, request });
    else if (this.lab.pendingTimers?.().some(({ isOfRequest }) => isOfRequest) === true)
      this.noteTimers({ sequence: ['A'] }, outcome, [{ ...original, request }]);
    return outcome;
  }

  /**
   * Keeps the experiment that has just ended, if timers are pending. If its requests have set none of them, it stands for
   * all experiments of its kind with the same statuses.
   */
  private noteTimers(plan: ExperimentPlan, { statuses }: Outcome, subjects = this.probe.subjects): void {
    const timers = this.lab.pendingTimers?.() ?? [];
    if (timers.length === 0) return;
    const places = [
      ...new Set(timers.flatMap(({ place, isOfRequest }) => (isOfRequest ? place : []))),
    ].sort();
    const kind = 'fault' in plan ? plan.fault.kind : 'schedule' in plan ? 'race' : plan.sequence;
    const involved = 'sequence' in plan && plan.sequence.length === 1 ? subjects.slice(0, 1) : subjects;
    const routes = [...new Set(involved.map((subject) => subject?.route))];
    const { instances = 1 } = this.probe;
    const key = JSON.stringify([routes, instances, statuses, places, places.length > 0 ? plan : kind]);
    this.aftermaths.getOrInsert(key, { key, plan, subjects });
  }

  private suspectedTimestamps(earlier: Outcome, later: Outcome): readonly string[] {
    const inputs = (): string => (this.inputs ??= JSON.stringify([this.requests, this.probe.state]));
    return suspectedTimestamps(earlier, later, inputs);
  }

  private observe(outcome: Outcome): void {
    this.tableRoles.observe(outcome);
    for (const { reads, writes } of outcome.calls)
      for (const name of [...reads, ...writes]) this.used.add(name);
    for (const change of outcome.changes) this.used.add(resourceOf(change));
  }

  /** Like {@link sequence}, for any requests, and without keeping the experiment as a suspect. */
  async inSequence(requests: readonly (readonly [ActorName, Subject])[]): Promise<Outcome> {
    const run = async (): Promise<Outcome> => {
      const experiment = await this.begin(requests.map(([, { route }]) => route).join(', then '));
      for (const [name, { request }] of requests) {
        experiment.send(name, request, name === 'B' ? this.probe.instances : 1);
        await experiment.finish();
      }
      return experiment.outcome();
    };
    for (let escapes = 0; ; escapes += 1) {
      const outcome = await run();
      const limited = requests.findIndex(([name]) => outcome.statuses[name] === TOO_MANY_REQUESTS);
      this.observe(outcome);
      this.refusesWith429 ||= limited > 0 && escapes === MAX_ESCAPES;
      if (limited < 0 || (limited > 0 && this.refusesWith429)) return outcome;
      if (escapes === MAX_ESCAPES) throw new RateLimited();
      await this.lab.escapeRateLimit();
    }
  }
}
