import { leftOut } from '../experiments/lab/gap.ts';
import { formatStatus, isMeantToChange, isSuccess } from '../experiments/flow/step.ts';
import type { Dialogue, Snapshot, Step } from '../experiments/flow/step.ts';
import type { ProbeEnd, Subject } from '../experiments/probes/probe.ts';
import {
  PER_VARIANT,
  PRIORITY,
  withRoutes,
  kindsOf,
  neverSuccessful,
  planAftermath,
  planAlone,
  planFailures,
  planProbes,
} from '../experiments/plan/plan-probes.ts';
import type { RoutedStep, PlannedProbe, RequestKind, SurveyedKind } from '../experiments/plan/plan-probes.ts';
import { plainTableName } from '../../programs/api/calls.ts';
import { mayBeRefusal } from '../experiments/probes/refusal.ts';
import type { Survey } from '../experiments/probes/survey.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import type { Accepted } from '../accept-file.ts';
import type { Variables } from '../project/env-file.ts';
import { NEVER_CHANGED } from '../check-report.ts';
import { isInShard, ownsLimits, routesOf, sequentialPartOf } from '../shard.ts';
import type { CheckShard } from '../shard.ts';
import { chooseVariables, withPrefix, withSessions } from './adapt-steps.ts';
import { Dispatcher } from './dispatcher.ts';
import type { DispatcherSettings } from './dispatcher.ts';
import { Results } from './results.ts';
import type { TaskResponse, Tasks } from './tasks.ts';

/** This many steps of a kind are tried until one replays. */
const MAX_REPLAYS = 3;
/** This many kinds are replayed before they are raced against themselves, so that a short budget still gives findings. */
const GROUP_SIZE = 24;
/** This many probes run before those that follow from them are sorted in. */
const ROUND_SIZE = 48;

const REFUSED_LOGIN = [401, 403];
const STUBBED_LOGIN = 'if the tests stub the login, use --in-place, or write a flow that logs in';

/** The settings of a search. */
export interface SearchSettings extends DispatcherSettings {
  readonly accepted: Accepted;
  /** The shard of this machine, or null if it runs all probes. */
  readonly shard: CheckShard | null;
  /** Whether the service can run twice. */
  readonly allowsTwoInstances: boolean;
}

/** Searches a simulated service for findings. The order of its probes is fixed, and breadth comes first. */
export class Search {
  readonly results: Results;
  readonly dispatcher: Dispatcher;
  /** The tables that the service changes on its own, and what holds data and cannot be compared. */
  background: Tasks['background']['result'] = { tables: [], uncompared: [], unreadDatabases: [] };
  /** What the tests or the flow have sent and received, which shows the tokens that the service has issued. */
  dialogue: Dialogue = [];
  private readonly settings: SearchSettings;
  /** The probes that are left to the other shards. */
  private readonly ofOtherShards: PlannedProbe[] = [];
  /** The keys of all probes ever enqueued, in any shard. `run` plans the first races twice. */
  private readonly plannedKeys = new Set<string>();
  /** This shard's probes that no round has taken, by falling priority. `runQueue` relies on that order. */
  private queue: readonly PlannedProbe[] = [];
  /**
   * Whether the steps come from real tests, and may need other variables or a prefix. `runFlow` clears it.
   */
  private isRecorded = true;

  constructor(settings: SearchSettings) {
    this.settings = settings;
    this.results = new Results(settings.accepted, settings.host.directory);
    this.dispatcher = new Dispatcher(settings, () => this.results.major.length);
  }

  /** How many probes are left to the other shards. */
  get elsewhere(): number {
    return this.ofOtherShards.length;
  }

  /**
   * Runs the system's flow, or the given requests, and returns the steps.
   *
   * @throws {CommandError} of kind `system` if the service does not start, or the flow fails
   */
  async runFlow(requests: Tasks['flow']['given']['requests']): Promise<readonly Step[]> {
    const {
      steps = [],
      dialogue = [],
      endsAt = 0,
    } = expectDone(await this.dispatcher.run('flow', { requests })) ?? {};
    this.dispatcher.startsAt = endsAt;
    this.dialogue = [...this.dialogue, ...dialogue];
    this.isRecorded = false;
    return steps;
  }

  /**
   * Adapts the steps to the simulation and finds the background tables, which costs no budget. Then it
   * surveys the kinds in groups, and races the first kind of each route against itself. All other probes
   * follow. It is called once, after any `runFlow`. `ofTests` holds the variables that the recorded tests
   * have set.
   *
   * @throws {CommandError} of kind `system` if the service does not start
   */
  async run(recorded: readonly Step[], ofTests: Variables = {}): Promise<void> {
    const { accepted } = this.settings;
    const replay = async (step: Step): Promise<Survey | null> => (await this.replayAll([step]))[0] ?? null;
    if (this.isRecorded)
      this.dispatcher.variables = await chooseVariables(recorded, ofTests, (step, variables) => {
        this.dispatcher.variables = variables;
        return replay(step);
      });
    const prefixed = this.isRecorded ? await withPrefix(recorded, accepted.prefix, replay) : recorded;
    const steps = withRoutes(await withSessions(prefixed, replay));
    const kinds = kindsOf(steps);
    this.results.addReads(steps.flatMap(({ reads = [] }) => reads));
    for (const { route, status } of neverSuccessful(steps))
      this.results.skip(route, `none of its requests succeeded (${formatStatus(status)})`);
    this.enqueue(planFailures(steps));
    await this.runQueue();
    const [first] = kinds[0]?.steps ?? [];
    if (first === undefined) return;
    await this.findBackground(first);
    this.dispatcher.restartBudget();

    const ignore = [...accepted.ignore, ...this.background.tables];
    const surveyed: SurveyedKind[] = [];
    for (let from = 0; from < kinds.length; from += GROUP_SIZE) {
      for (const kind of await this.survey(kinds.slice(from, from + GROUP_SIZE))) {
        if (surveyed.every(({ route }) => route !== kind.route))
          this.enqueue(
            planProbes([kind], [], ignore).filter(({ priority }) => priority === PRIORITY.againstItself),
          );
        surveyed.push(kind);
      }
      await this.runQueue(PRIORITY.againstItself);
    }
    this.enqueue(planProbes(surveyed, steps, ignore));
    await this.runQueue();
    if (this.queue.length === 0) await this.observeLimits(surveyed, steps);
    if (this.results.logTables.length > 0) await this.observeReads(steps);
  }

  /** A failure ends the check only if the worker has never started the service, so that `startMs` is 0. */
  private async findBackground(first: RoutedStep): Promise<void> {
    await this.dispatcher.runEach('background', [first.before], {
      isRequired: true,
      given: (state) => ({ state }),
      take: (_state, response) => {
        if (response.startMs === 0) expectDone(response);
        if (response.failure !== null)
          this.dispatcher.addGaps([
            leftOut(`the idle service was not watched: ${response.failure.message}`, 'idle time'),
          ]);
        this.background = response.done?.result ?? this.background;
        if (this.background.hasFailure === true) this.suspect(first, first.before);
      },
    });
  }

  /** A recording does not show what its requests read, so one of each route is replayed. */
  private async observeReads(steps: readonly RoutedStep[]): Promise<void> {
    const unobserved = steps.filter(({ reads, status }) => reads === undefined && isSuccess(status));
    const surveys = await this.replayAll([...new Map(unobserved.map((each) => [each.route, each])).values()]);
    this.results.addReads(surveys.flatMap(({ reads }) => reads));
  }

  /** Finds the limits of this shard's routes, and whether a race of any shard competes for them. */
  private async observeLimits(kinds: readonly SurveyedKind[], steps: readonly RoutedStep[]): Promise<void> {
    const own = kinds.filter(({ route }) => ownsLimits(route, this.settings.shard));
    await this.observeRefusals(own, steps);
    const untested = new Set(this.results.limits.untested.map(({ route }) => route));
    this.addToQueue(
      this.ofOtherShards.flatMap((each) => sequentialPartOf(each, (route) => untested.has(route))),
    );
    await this.runQueue();
  }

  /** Replays the last refused requests of each route and status, to see whether a read has decided them. */
  private async observeRefusals(kinds: readonly SurveyedKind[], steps: readonly RoutedStep[]): Promise<void> {
    const { limits } = this.results;
    const refused = new Map<string, readonly RoutedStep[]>();
    for (const { route, survey } of kinds) limits.addWrites(route, survey.writes);
    for (const step of steps) {
      const key = `${step.route} ${step.status}`;
      if (mayBeRefusal(step.status) && kinds.some(({ route }) => route === step.route))
        refused.set(key, [...(refused.get(key) ?? []), step].slice(-MAX_REPLAYS));
    }
    await this.dispatcher.runEach('survey', [...refused.values()].flat(), {
      isRequired: true,
      given: ({ request, before, status }) => ({ step: { request, before, status }, ignore: [] }),
      take: (step, { done }) => {
        const { route, status } = step;
        if (done?.result.hasFailure === true) this.suspect(step, step.before);
        if (done?.result.refusal?.status === status) limits.addRefusal(route, done.result.refusal);
      },
    });
  }

  /** Replays steps, whatever is left of the budget. */
  private async replayAll(steps: readonly Step[]): Promise<readonly Survey[]> {
    const surveys: Survey[] = [];
    await this.dispatcher.runEach('survey', steps, {
      isRequired: true,
      given: ({ request, before, status }) => ({ step: { request, before, status }, ignore: [] }),
      take: (_step, { done }) => void (done !== null && surveys.push(done.result)),
    });
    return surveys;
  }

  /** Returns the kinds that change data when they are replayed. */
  private async survey(kinds: readonly RequestKind[]): Promise<readonly SurveyedKind[]> {
    const { ignore } = this.settings.accepted;
    // A kind that changes no data is mapped to null.
    const surveyed = new Map<RequestKind, SurveyedKind | null>();
    const reasons = new Map<RequestKind, string>();
    for (let at = 0; at < MAX_REPLAYS; at += 1) {
      const open = kinds.flatMap((kind) =>
        surveyed.has(kind) ? [] : kind.steps.slice(at, at + 1).map((step) => ({ kind, step })),
      );
      await this.dispatcher.runEach('survey', open, {
        given: ({ step: { request, before, status } }) => ({ step: { request, before, status }, ignore }),
        take: ({ kind, step }, { done, failure }) => {
          const reason =
            done === null ? failure?.message : whyUncheckable(step, done.result, this.background.tables);
          if (reason !== undefined && !reasons.has(kind)) reasons.set(kind, reason);
          if (done === null) return;
          const survey = done.result;
          if (survey.hasFailure === true) this.suspect(step, step.before);
          this.results.addReads(survey.reads);
          this.dispatcher.addGaps(survey.gaps ?? []);
          const isChange = survey.changed.some((table) => !this.background.tables.includes(table));
          const uncompared = this.background.tables.filter((table) =>
            survey.written?.includes(plainTableName(table)),
          );
          if (reason === undefined && uncompared.length > 0)
            this.results.skip(
              kind.route,
              `it writes ${uncompared.join(', ')}, which also changes without requests (to accept that, list it under ignore)`,
            );
          if (reason === undefined)
            surveyed.set(kind, isChange ? { ...kind, steps: kind.steps.slice(at), survey } : null);
        },
      });
    }
    for (const kind of kinds)
      if (!surveyed.has(kind)) this.results.skip(kind.route, reasons.get(kind) ?? this.dispatcher.whyLeft);
    return kinds.flatMap((kind) => surveyed.get(kind) ?? []);
  }

  private enqueue(probes: readonly PlannedProbe[]): void {
    const { shard } = this.settings;
    const fresh = probes.filter(({ key }) => !this.plannedKeys.has(key));
    const isOwn = ({ probe }: PlannedProbe): boolean => shard === null || isInShard(probe, shard);
    for (const { key } of fresh) this.plannedKeys.add(key);
    for (const planned of fresh) if (!isOwn(planned)) this.ofOtherShards.push(planned);
    this.addToQueue(fresh.filter(isOwn));
  }

  /** Plans a probe for a request around which this shard has seen a failure. No other shard may know of it. */
  private suspect(subject: Subject, state: Snapshot): void {
    this.enqueueHere(planAlone(subject, state));
  }

  /** Plans a probe that follows from this shard's results, whichever shard its kind and routes belong to. */
  private enqueueHere(planned: PlannedProbe): void {
    if (this.plannedKeys.has(planned.key)) return;
    this.plannedKeys.add(planned.key);
    this.addToQueue([planned]);
  }

  private addToQueue(probes: readonly PlannedProbe[]): void {
    for (const planned of probes) this.results.plan(planned);
    this.queue = [...this.queue, ...probes].sort((a, b) => b.priority - a.priority);
  }

  /** Runs the queued probes that have at least this priority. */
  private async runQueue(minPriority = -Infinity): Promise<void> {
    while (this.dispatcher.hasBudget) {
      const round = this.queue.slice(0, ROUND_SIZE).filter(({ priority }) => priority >= minPriority);
      if (round.length === 0) return;
      const following = new Map<PlannedProbe, readonly PlannedProbe[]>();
      const ends = new Map<PlannedProbe, ProbeEnd | undefined>();
      this.queue = this.queue.slice(round.length);
      await this.dispatcher.runEach('probe', round, {
        given: ({ probe }) => ({ probe, known: this.results.known, accepted: this.settings.accepted.accept }),
        take: (planned, response) => {
          const { done, failure, findings } = response;
          const end = failure === null ? (done?.result ?? null) : { skipped: failure.message };
          this.results.record(planned, end, findings);
          this.dispatcher.failures.explain(findings, done?.result.covered);
          ends.set(planned, done?.result);
          following.set(planned, this.followUpsOf(planned, response));
        },
      });
      for (const planned of round) this.followFailures(planned, ends.get(planned));
      this.enqueue(round.flatMap((planned) => following.get(planned) ?? []));
    }
  }

  /** Plans the probes for the crashes and violations that a probe could not settle, or that may come after it. */
  private followFailures({ probe, fallback }: PlannedProbe, end: ProbeEnd | undefined): void {
    for (const subject of end?.suspected ?? []) this.suspect(subject, probe.state);
    for (const aftermath of end?.aftermaths ?? []) this.enqueueHere(planAftermath(aftermath, probe));
    if (end?.isInconclusive === true && fallback !== undefined) this.enqueueHere(fallback);
  }

  private followUpsOf(
    { key, probe, priority }: PlannedProbe,
    { done, findings }: TaskResponse<'probe'>,
  ): PlannedProbe[] {
    const { needsTwoInstances = false, hasRest = false } = done?.result ?? {};
    const wantsTwo =
      needsTwoInstances && probe.instances === undefined && findings.every(({ harm }) => harm === 0);
    const { allowsTwoInstances } = this.settings;
    if (wantsTwo && !allowsTwoInstances)
      for (const route of routesOf(probe))
        this.results.skip(
          route,
          'the service serializes it in its own memory, and cannot run as two instances',
        );
    return [
      // Probes with two instances need a separate simulation, so they share one priority and run together.
      ...(wantsTwo && allowsTwoInstances
        ? [{ key: `${key} twice`, probe: { ...probe, instances: 2 }, priority: PRIORITY.twoInstances }]
        : []),
      ...(hasRest
        ? [
            {
              key: `${key} rest`,
              probe: { ...probe, part: 'rest' as const },
              priority: priority - 2 * PER_VARIANT,
            },
          ]
        : []),
    ];
  }
}

function expectDone<K extends keyof Tasks>({
  done,
  failure,
}: TaskResponse<K>): Tasks[K]['result'] | undefined {
  if (failure !== null) throw new CommandError('system', failure.message, { notes: failure.notes });
  return done?.result;
}

/** Why the replay of a request is no basis for experiments. A request that only reads needs none, and has no such reason. */
export function whyUncheckable(
  step: RoutedStep,
  survey: Survey,
  background: readonly string[],
): string | undefined {
  const { status, body, crash, failedLogin, changed, writes } = survey;
  const caveat = step.caveat === undefined ? '' : `; ${step.caveat}`;
  if (crash !== null) return `its replay fails with ${crash}${caveat}`;
  if (status === step.status) {
    if (changed.some((table) => !background.includes(table))) return undefined;
    if (changed.length > 0 && writes.length > 0)
      return `it changes only ${changed.join(', ')}, which also changes without requests`;
    if (step.changed.length === 0 && writes.length === 0)
      return isMeantToChange(step.request) ? NEVER_CHANGED : undefined;
    return `its replay changes nothing, or only what is not compared${caveat}`;
  }
  const now = `${formatStatus(status)} ${body.replace(/\s+/g, ' ')}`.trim();
  const { login } = step.request;
  const cause =
    login === undefined || failedLogin === null
      ? (step.caveat ??
        (step.reads === undefined && REFUSED_LOGIN.includes(status) ? STUBBED_LOGIN : undefined))
      : `its login, ${login.method} ${login.path}, was replayed with ${formatStatus(failedLogin)}`;
  const error =
    survey.serverError === undefined ? '' : `, after a server has replied with ${survey.serverError}`;
  return `recorded with ${step.status}, replayed with ${now}${error}${cause === undefined ? '' : `; ${cause}`}`;
}
