import { setImmediate as nextTurn } from 'node:timers/promises';
import { MILLISECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { Actor } from '../../experiments/lab/actor.ts';
import type { RemoteAgent } from '../hub/agents.ts';
import type { Workspace } from '../hub/workspace.ts';

/** The agent is asked again at intervals that double up to this one. */
const MAX_INTERVAL = 50 * MILLISECOND;

/** Some copies of requests, and the process that serves them. */
export interface ObservedRequests {
  readonly workspace: Workspace;
  readonly service: RemoteAgent;
  readonly actors: readonly Actor[];
  /** A request without a response must also be silent for this long, since it may wait for work that is not its own. */
  readonly stall: Micros;
  /** Requests that have their responses may exceed the timeout by this much, while they are seen to be working. */
  readonly grace: Micros;
  /** Whether the agent of the service can see all work for the requests. */
  isObservable(this: void): boolean;
}

/**
 * Waits for a condition or a timeout. Stops early, and returns true, if neither the hub nor the agent sees anything that
 * could make the requests continue before the timeout.
 */
export async function waitUnlessIdle(
  { workspace, service, actors, stall, grace, isObservable }: ObservedRequests,
  isMet: () => boolean,
  timeout: Micros,
): Promise<boolean> {
  const end = workspace.now + timeout;
  const haveResponses = (): boolean => actors.every(({ status }) => status !== null);
  const left = (): Micros => end + (isObservable() && haveResponses() ? grace : 0) - workspace.now;
  const isQuiet = (): boolean =>
    isObservable() &&
    workspace.logins === 0 &&
    actors.every(({ pending, isHeld }) => pending === undefined && !isHeld) &&
    (haveResponses()
      ? !workspace.traffic.hasTransaction(actors)
      : workspace.now > Math.max(workspace.movedAt, ...actors.map(({ movedAt }) => movedAt)) + stall);
  // A request without a response may wait for what the other one has started.
  const requests = (): number[] =>
    [...workspace.actors].flatMap(([id, actor]) => (!haveResponses() || actors.includes(actor) ? id : []));
  for (let interval = MILLISECOND; !isMet() && left() > 0;) {
    if (!isQuiet()) {
      await workspace.waitUntil(() => isMet() || isQuiet(), Math.min(MAX_INTERVAL, left()));
      continue;
    }
    const { movedAt } = workspace;
    const isIdle = await service.isIdle({
      requests: requests(),
      since: Math.min(...workspace.actors.keys()),
      withinMs: Math.max(0, end - workspace.now) / MILLISECOND,
    });
    // What the service has written to other sockets before its answer is read in the same turn of the event loop.
    await nextTurn();
    if (workspace.movedAt !== movedAt) continue;
    if (isIdle && isQuiet()) return !isMet();
    await workspace.waitUntil(() => isMet() || workspace.movedAt !== movedAt, Math.min(interval, left()));
    interval = Math.min(2 * interval, MAX_INTERVAL);
  }
  return false;
}

/**
 * Whether a silent request is still on its way to the application, opens a connection, or has work that is due `within`
 * some time. Unlike a timeout, that does not depend on the load of the machine.
 */
export async function isMakingProgress(
  { workspace, service }: Pick<ObservedRequests, 'workspace' | 'service'>,
  actor: Actor,
  within: Micros,
): Promise<boolean> {
  const [request] = [...workspace.actors].find(([, each]) => each === actor) ?? [];
  if (request === undefined || service.hasEnded) return false;
  const { movedAt } = actor;
  const since = Math.min(...workspace.actors.keys());
  const isIdle =
    (await service.call('hasReceived', request)) === true &&
    (await service.isIdle({ requests: [request], since, withinMs: within / MILLISECOND }));
  await nextTurn();
  return !isIdle || workspace.logins > 0 || actor.isHeld || actor.movedAt !== movedAt;
}
