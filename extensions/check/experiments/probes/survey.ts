import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import { TOO_MANY_REQUESTS } from '../flow/step.ts';
import type { Snapshot, Step } from '../flow/step.ts';
import type { Claim } from '../../../../sim/checks/property/claim.ts';
import type { Lab } from '../lab/lab.ts';
import { Experiment, isFailure } from '../lab/experiment.ts';
import type { SimulatedLab } from '../lab/simulated/simulated-lab.ts';
import type { Timing } from '../lab/experiment.ts';
import { isIgnored } from '../verdict/effects.ts';
import { footprintOf, isCommit } from './footprint.ts';
import type { Footprint } from './footprint.ts';
import { pendingJobs } from './pending-jobs.ts';
import { refusalOf } from './refusal.ts';
import type { Refusal } from './refusal.ts';

/** The behaviour of a request when it is replayed on its own, from which its probes are planned. */
export interface Survey extends Footprint {
  readonly status: number;
  /** The start of the response's body. */
  readonly body: string;
  readonly crash: string | null;
  /** The first error with which a server has replied to one of its calls. */
  readonly serverError?: string | undefined;
  /** Set if it has crashed the service, or has violated a property of the system. */
  readonly hasFailure?: true;
  /** The status of the request's repeated login, if that login opened no session. */
  readonly failedLogin: number | null;
  readonly changesData: boolean;
  /** The tables that it has changed, apart from the ignored ones. */
  readonly changed: readonly string[];
  /** The tables and servers to which its own calls have written, apart from the ignored ones. */
  readonly written?: readonly string[];
  readonly calls: number;
  /** The number of calls that make a change durable. */
  readonly commits: number;
  readonly usesSqlite: boolean;
  readonly refusal?: Refusal | undefined;
  readonly timing: Timing;
  /** The queues in which it has left a job pending. */
  readonly gaps?: readonly Claim[];
}

const MARGIN = 30 * MILLISECOND;
/** How long the survey waits for work that follows a response. */
export const MAX_DELAYED_WORK = 2 * SECOND;
const MAX_BODY_LENGTH = 120;
/** The least time for which the service is watched without requests. Most periodic jobs run at least once in this time. */
export const IDLE_TIME = 31 * SECOND;

/** Replays one request on the data that it was recorded with, and describes what it does. */
export function survey(
  lab: Lab,
  step: Pick<Step, 'request' | 'before' | 'status'>,
  ignore: readonly string[],
): Promise<Survey> {
  // A restart does not help against a 404, which suggests a missing prefix, or a 401, which suggests another
  // secret.
  return lab.retryAfterRestart(
    step.before,
    async () => {
      const first = await replay(lab, step, ignore);
      if (first.status !== TOO_MANY_REQUESTS) return first;
      await lab.escapeRateLimit();
      return replay(lab, step, ignore);
    },
    ({ status }) => [step.status, 401, 404].includes(status),
  );
}

async function replay(
  lab: Lab,
  { request, before }: Pick<Step, 'request' | 'before'>,
  ignore: readonly string[],
): Promise<Survey> {
  const experiment = await Experiment.from(
    lab,
    before,
    { silence: 0, aftermath: MARGIN },
    `${request.method} ${request.path}`,
    [request],
  );
  const { state: restored } = experiment;
  const failedLogin = lab.sessions.failedLoginOf(request);
  const actor = experiment.send('A', request);
  await experiment.finish();
  const silence = actor.longestSilence + MARGIN;
  const early = lab.isDown ? before : await lab.read();
  const outcome = await experiment.outcome(MAX_DELAYED_WORK);
  // The request may have ended its session.
  lab.sessions.clear();
  const counts = ({ table }: { readonly table: string }): boolean => !isIgnored(ignore, table);
  const changes = outcome.changes.filter(counts);
  // A job that a queue runs is not attributed to the request, and shows only in the data.
  const isDelayed = lab.changes(early, experiment.state).some((change) => counts(change));
  const { reads, writes, appends = [] } = footprintOf(outcome.calls, changes);
  const usesRedis = outcome.calls.some((call) => call.server === 'redis' && call.writes.length > 0);
  return {
    status: actor.status ?? 0,
    body: actor.body.slice(0, MAX_BODY_LENGTH),
    crash: outcome.crash?.error ?? null,
    serverError: outcome.calls.find(({ isError }) => isError)?.result?.slice(0, MAX_BODY_LENGTH),
    ...(isFailure(outcome) && { hasFailure: true }),
    failedLogin,
    changesData: changes.length > 0,
    changed: changes.map(({ table }) => table),
    written: outcome.calls.flatMap((call) => call.writes).filter((table) => counts({ table })),
    calls: outcome.calls.length,
    commits: outcome.calls.filter(isCommit).length,
    refusal: refusalOf(actor.status ?? 0, outcome.calls),
    usesSqlite: lab.hasSqlite,
    reads,
    appends,
    writes: writes.filter((table) => counts({ table })),
    timing: { silence, aftermath: isDelayed ? MAX_DELAYED_WORK : MARGIN },
    ...(usesRedis && { gaps: pendingJobs(restored, experiment.state) }),
  };
}

/** What a service does while it gets no requests. */
export interface IdleBehaviour {
  /** The tables that it keeps changing. */
  readonly tables: readonly string[];
  /** Set if it has crashed, or has violated a property of the system. */
  readonly hasFailure?: true;
}

/** Watches the service on some data, without requests. */
export async function watchIdle(lab: SimulatedLab, state: Snapshot): Promise<IdleBehaviour> {
  let before = await lab.restore(state);
  lab.watchProperties(before);
  lab.declared.beginIdling();
  const changedWhileIdle = async (): Promise<readonly string[]> => {
    await lab.sleep(IDLE_TIME);
    const [earlier, later] = [before, (before = await lab.read())];
    return lab.changes(earlier, later).map(({ table }) => table);
  };
  const first = await changedWhileIdle();
  const tables =
    first.length === 0 ? [] : (await changedWhileIdle()).filter((table) => first.includes(table));
  await lab.idle(MARGIN);
  const hasFailure = isFailure({ crash: lab.takeCrash(), violations: lab.violations });
  return { tables, ...(hasFailure && { hasFailure }) };
}
