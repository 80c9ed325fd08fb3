import { withLogins } from '../experiment/flow/logins.ts';
import { formatStatus } from '../experiment/flow/step.ts';
import type { Step } from '../experiment/flow/step.ts';
import {
  PER_VARIANT,
  PRIORITY,
  examplesOf,
  kindsOf,
  neverSuccessful,
  planProbes,
} from '../experiment/plan/plan-probes.ts';
import type { Example, PlannedProbe, RequestKind, SurveyedKind } from '../experiment/plan/plan-probes.ts';
import { PARAMETER } from '../experiment/plan/routes.ts';
import type { Probe } from '../experiment/probes/probe.ts';
import type { Survey } from '../experiment/probes/survey.ts';
import type { CheckFinding } from '../experiment/verdict/finding.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import type { Host } from '../../runner/host/host.ts';
import type { Progress } from '../../runner/host/progress.ts';
import type { Accepted } from '../accept-file.ts';
import { OUT_OF_TIME } from '../check-report.ts';
import type { UncheckedRoute } from '../check-report.ts';
import { isInShard, routesOf } from '../shard.ts';
import type { CheckShard } from '../shard.ts';
import type { CheckWorkers, TaskAnswer, Tasks } from './tasks.ts';

/** So many examples of a kind are tried until one replays. */
const MAX_REPLAYS = 3;
const USUAL_PREFIXES = ['/api', '/api/v1', '/v1'];
const NOT_FOUND = 404;
/** A proof starts the service, and records a trace. */
const STARTS_PER_PROOF = 1.5;

/** What a search works with. */
export interface SearchSetting {
  readonly workers: CheckWorkers;
  readonly host: Host;
  readonly progress: Progress;
  readonly accepted: Accepted;
  readonly forMs: number;
  /** Null: this machine does all of it. */
  readonly shard: CheckShard | null;
  /** Whether the service can run twice. */
  readonly allowsTwoInstances: boolean;
  isStopped(this: void): boolean;
}

/** A finding in a running service, which is still to be proven. */
export interface Candidate {
  readonly finding: CheckFinding;
  readonly probe: Probe;
}

/** Searches a running service for findings, within a time budget. */
export class Search {
  /** By id; the worst example first. */
  readonly candidates = new Map<string, Candidate[]>();
  /** The routes for which a probe has run to its end. */
  readonly checked = new Set<string>();
  readonly unchecked = new Map<string, UncheckedRoute>();
  /** The probes that have not run to their end. */
  readonly waiting: PlannedProbe[] = [];
  /** The tables that the service changes on its own. */
  background: readonly string[] = [];
  /** Whether a race was prevented only inside the process, and a second instance could not be tried. */
  lacksSecondInstance = false;
  experiments = 0;
  probes = 0;
  /** How many probes are left to the other shards. */
  elsewhere = 0;
  /** What the clocks of its worlds show at the start, in milliseconds since 1970. */
  startsAt = 0;
  private readonly setting: SearchSetting;
  private readonly began: number;
  private startMs = 0;
  private isRecorded = true;

  constructor(setting: SearchSetting) {
    this.setting = setting;
    this.began = setting.host.clock();
  }

  /** The worst example of each major finding that is not accepted, the worst first. */
  get major(): readonly (readonly Candidate[])[] {
    return [...this.candidates]
      .filter(([id, [worst]]) => (worst?.finding.harm ?? 0) > 0 && !this.setting.accepted.accept.includes(id))
      .map(([, all]) => all.filter(({ finding }) => finding.harm > 0))
      .sort(([a], [b]) => (b?.finding.harm ?? 0) - (a?.finding.harm ?? 0));
  }

  /** @throws {CommandError} of kind `system` if the service does not start, or the flow fails */
  async runFlow(requests: Tasks['flow']['given']['requests']): Promise<readonly Step[]> {
    const { steps = [], endsAt = 0 } = expectDone(await this.ask('flow', { requests }, Infinity)) ?? {};
    this.startsAt = endsAt;
    this.isRecorded = false;
    return steps;
  }

  /** @throws {CommandError} of kind `system` if the service does not start */
  async run(recorded: readonly Step[]): Promise<void> {
    const examples = examplesOf(await this.withSessions(await this.withPrefix(recorded)));
    const kinds = kindsOf(examples);
    for (const { route, status } of neverSuccessful(examples))
      this.skip(route, `none of its requests succeeded (${formatStatus(status)})`);
    const [first] = kinds[0]?.examples ?? [];
    if (first === undefined) return;
    const surveyed = new Map<RequestKind, SurveyedKind>();
    const findBackground = async (): Promise<void> => {
      const answer = await this.ask('background', { state: first.before }, Infinity);
      if (answer.startMs === 0) expectDone(answer);
      this.background = answer.done?.result ?? [];
    };
    await this.inParallel([
      findBackground,
      ...kinds.map((kind) => async () => {
        const found = await this.survey(kind);
        if (found !== null) surveyed.set(kind, found);
      }),
    ]);
    const ignore = [...this.setting.accepted.ignore, ...this.background];
    const planned = planProbes(
      kinds.flatMap((kind) => surveyed.get(kind) ?? []),
      examples,
      ignore,
    );
    const { shard } = this.setting;
    this.waiting.push(...planned.filter(({ probe }) => shard === null || isInShard(probe, shard)));
    this.elsewhere = planned.length - this.waiting.length;
    const abandoned: PlannedProbe[] = [];
    await this.onEachWorker(async () => {
      while (this.leftMs > 0) {
        const next = this.waiting.shift();
        if (next === undefined) return;
        if (!(await this.probe(next))) abandoned.push(next);
      }
    });
    this.waiting.push(...abandoned);
    for (const { probe } of this.waiting) this.skip(probe.subjects[0].route, OUT_OF_TIME);
    for (const route of this.checked) this.unchecked.delete(route);
  }

  /** Runs jobs in their order, as many at a time as there are workers. */
  async inParallel(jobs: readonly (() => Promise<void>)[]): Promise<void> {
    const left = [...jobs];
    await this.onEachWorker(async () => {
      for (let job = left.shift(); job !== undefined && !this.setting.isStopped(); job = left.shift())
        await job();
    });
  }

  async ask<K extends keyof Tasks>(
    kind: K,
    given: Tasks[K]['given'],
    forMs = this.leftMs,
  ): Promise<TaskAnswer<K>> {
    const { workers, progress, host } = this.setting;
    const answer = await workers.run({ ...given, kind, startsAt: this.startsAt, forMs });
    this.experiments += answer.experiments;
    if (answer.startMs > 0) this.startMs = answer.startMs;
    progress.update({
      done: this.experiments,
      failures: this.major.length,
      elapsedMs: host.clock() - this.began,
    });
    return answer;
  }

  /** The search leaves time for the proofs, but takes at least half of the budget. */
  private get leftMs(): number {
    const { forMs, host, workers, isStopped } = this.setting;
    const proofsMs = Math.ceil(this.major.length / workers.size) * STARTS_PER_PROOF * this.startMs;
    return isStopped() ? 0 : forMs - Math.min(proofsMs, forMs / 2) - (host.clock() - this.began);
  }

  private async onEachWorker(work: () => Promise<void>): Promise<void> {
    await Promise.all(Array.from({ length: this.setting.workers.size }, work));
  }

  private enqueue(planned: PlannedProbe): void {
    const at = this.waiting.findIndex(({ priority }) => priority < planned.priority);
    this.waiting.splice(at < 0 ? this.waiting.length : at, 0, planned);
  }

  private skip(route: string, reason: string): void {
    if (!this.unchecked.has(route)) this.unchecked.set(route, { route, reason });
  }

  /** Tests often mount the routes without the prefix that the started service has. */
  private async withPrefix(steps: readonly Step[]): Promise<readonly Step[]> {
    const prefixed = (step: Step, prefix: string): Step => ({
      ...step,
      request: { ...step.request, path: prefix + step.request.path },
    });
    const { prefix: stated } = this.setting.accepted;
    if (!this.isRecorded) return steps;
    if (stated !== null) return steps.map((step) => prefixed(step, stated));
    // A request without a parameter cannot fail to find a row.
    const step = kindsOf(examplesOf(steps)).find(({ route }) => !route.includes(PARAMETER))?.examples[0];
    if (step === undefined) return steps;
    for (const prefix of ['', ...USUAL_PREFIXES]) {
      const { request, before, status } = prefixed(step, prefix);
      const { done } = await this.ask('survey', { step: { request, before, status }, ignore: [] }, Infinity);
      if (done?.result.status !== NOT_FOUND) return steps.map((each) => prefixed(each, prefix));
    }
    return steps;
  }

  /** Cookies are useless if their sessions were in the memory of another process. Logins are repeated only if that helps. */
  private async withSessions(steps: readonly Step[]): Promise<readonly Step[]> {
    const renewed = withLogins(steps);
    const example = kindsOf(examplesOf(renewed))
      .flatMap(({ examples }) => examples)
      .find(({ request, changed }) => request.login !== undefined && changed.length > 0);
    if (example === undefined) return steps;
    for (const candidate of [steps, renewed]) {
      const { request, before, status } = candidate[example.index] ?? example;
      const { done } = await this.ask('survey', { step: { request, before, status }, ignore: [] }, Infinity);
      // A redirect to the login page may have the same status as a success.
      if (done?.result.status === status && done.result.changesData) return candidate;
      // The surveys then name the login as the cause.
      if (done !== null && done.result.failedLogin !== null) return candidate;
    }
    return steps;
  }

  private async survey({ route, examples }: RequestKind): Promise<SurveyedKind | null> {
    for (const [at, example] of examples.slice(0, MAX_REPLAYS).entries()) {
      const { request, before, status } = example;
      const given = { step: { request, before, status }, ignore: this.setting.accepted.ignore };
      const { done = null, failure = null } = this.leftMs > 0 ? await this.ask('survey', given) : {};
      const mismatch = done === null ? (failure?.message ?? OUT_OF_TIME) : mismatchOf(example, done.result);
      if (mismatch !== null) this.skip(route, mismatch);
      else if (done?.result.changesData === true)
        return { route, examples: examples.slice(at), survey: done.result };
      else if (example.changed.length === 0) return null;
      else this.skip(route, 'its replay changes nothing, or only what is ignored');
    }
    return null;
  }

  /** Returns whether the probe has ended in time. */
  private async probe({ probe, priority }: PlannedProbe): Promise<boolean> {
    // Two examples of a major finding are enough. A minor one may hide a worse one with the same id.
    const known = [...this.candidates]
      .filter(
        ([id, all]) =>
          all.filter(({ finding }) => finding.harm > 0).length > (id.startsWith('race ') ? 1 : 0),
      )
      .map(([id]) => id);
    const { done, failure, findings } = await this.ask('probe', { probe, known });
    for (const finding of findings) {
      const all = [...(this.candidates.get(finding.id) ?? []), { finding, probe }];
      this.candidates.set(
        finding.id,
        all.sort((a, b) => b.finding.harm - a.finding.harm),
      );
    }
    if (done === null && failure === null) return false;
    const skipped = failure?.message ?? done?.result.skipped ?? null;
    const routes = routesOf(probe);
    // Two routes that do not fit together say nothing about either: each has probes of its own, perhaps in another shard.
    if (skipped !== null && routes.length > 1) return true;
    this.probes += 1;
    for (const route of routes) {
      if (skipped === null) this.checked.add(route);
      else this.skip(route, skipped.replace(`${route} `, 'it '));
    }
    if (
      done?.result.needsTwoInstances === true &&
      probe.instances === undefined &&
      findings.every(({ harm }) => harm === 0)
    ) {
      this.lacksSecondInstance ||= !this.setting.allowsTwoInstances;
      // They need worlds of their own, so they run together.
      if (this.setting.allowsTwoInstances)
        this.enqueue({ probe: { ...probe, instances: 2 }, priority: PRIORITY.twoInstances });
    }
    if (done?.result.hasRest === true)
      this.enqueue({ probe: { ...probe, part: 'rest' }, priority: priority - 2 * PER_VARIANT });
    return true;
  }
}

function expectDone<K extends keyof Tasks>({ done, failure }: TaskAnswer<K>): Tasks[K]['result'] | undefined {
  if (failure !== null) throw new CommandError('system', failure.message, { notes: failure.notes });
  return done?.result;
}

/** How the replay of a request differs from its recording; null if it does not. */
function mismatchOf(example: Example, { status, body, crash, failedLogin }: Survey): string | null {
  if (crash !== null) return `its replay ends the service: ${crash}`;
  if (status === example.status) return null;
  const now = `${formatStatus(status)} ${body.replace(/\s+/g, ' ')}`.trim();
  const { login } = example.request;
  const cause =
    login === undefined || failedLogin === null
      ? example.caveat
      : `its login, ${login.method} ${login.path}, was replayed with ${formatStatus(failedLogin)}`;
  return `recorded with ${example.status}, replayed with ${now}${cause === undefined ? '' : `; ${cause}`}`;
}
