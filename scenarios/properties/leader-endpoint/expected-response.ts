import type { HttpRequest, HttpResponse } from '../../../core/controller/index.ts';
import type { RaftOptions } from '../../../core/raft/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { MemberState } from '../cluster.ts';

/** Matches OpenZiti's health check paths. The first group matches only for the leader endpoint. */
const HEALTH_CHECKS = /^\/health-checks[^?]*?(\/controller\/raft)?(\?|$)/;

/** Returns whether an HTTP request is for the leader endpoint. */
export function isLeaderEndpoint({ target }: HttpRequest): boolean {
  return HEALTH_CHECKS.exec(target)?.[1] !== undefined;
}

/**
 * Returns the duration of a lease, counted from the sending of the heartbeats that a quorum acknowledged. It
 * is the vote guard shortened for clock drift, and at most the lease timeout.
 */
function leaseOf({ heartbeatTimeout, leaderLeaseTimeout, clockDriftPpm }: RaftOptions): Micros {
  const slow = 1_000_000 - clockDriftPpm;
  const fast = 1_000_000 + clockDriftPpm;
  return Math.min(leaderLeaseTimeout, Math.floor(((heartbeatTimeout - 1) * slow) / fast));
}

/**
 * Returns the local time at which a member's lease ends, or -1 if it has none. It is computed independently
 * of the core.
 */
export function leaseEndOf(state: MemberState, options: RaftOptions): Micros {
  const { role } = state;
  if (role.kind !== 'leader' || role.leaseForfeited || role.quorumSentAt < 0) return -1;
  return role.quorumSentAt + leaseOf(options);
}

/**
 * Returns the response that a member must give to an HTTP request at the local time `now`, in the format of
 * {@link formatResponse}. It is computed from the request and the state, independently of the core.
 */
export function expectedResponse(
  request: HttpRequest,
  state: MemberState,
  options: RaftOptions,
  now: Micros,
): string {
  const { tag, method, target } = request;
  const isHealthCheck = HEALTH_CHECKS.test(target);
  const isRaftCheck = /^\/raft-checks(\?|$)/.test(target);
  if (!isHealthCheck && !isRaftCheck) return formatLine(tag, 404, null, null);
  if (isRaftCheck && method !== 'GET' && method !== 'HEAD') return formatLine(tag, 405, 'GET, HEAD', null);
  const leads = now < leaseEndOf(state, options);
  const checks: readonly (readonly [id: string, healthy: boolean])[] = isHealthCheck
    ? [['bolt.read', true]]
    : [
        ['raft.leader', state.leader >= 0],
        ['raft.applied', state.replica.applied === state.commit],
        ['raft.member', !state.durable.removed && state.configuration.members.length > 0],
      ];
  const healthy = checks.every(([, each]) => each);
  const isForLeader = isLeaderEndpoint(request);
  const status = isRaftCheck ? (healthy ? 200 : 503) : isForLeader && !leads ? 429 : 200;
  if (method === 'HEAD') return formatLine(tag, status, null, null);
  const isShort = /\?(?:[^&]*&)*?type(?:=([^&]*))?(?:&|$)/.exec(target)?.[1] === 'short';
  const times = isShort ? {} : { lastCheckDuration: 0, lastCheckTime: now };
  const data = { checks: checks.map(([id, each]) => ({ healthy: each, id, ...times })), healthy };
  const raft = isRaftCheck || isForLeader ? { isLeader: leads, isRaftEnabled: true } : null;
  return formatLine(tag, status, null, { data, raft });
}

/** Formats an HTTP response as one line, for comparison with the expected one. */
export function formatResponse({ tag, status, allow, body }: HttpResponse): string {
  if (body === null) return formatLine(tag, status, allow, null);
  const { checks, healthy } = body.data;
  const normalized = checks.map((check) => ({
    healthy: check.healthy,
    id: check.id,
    lastCheckDuration: check.lastCheckDuration,
    lastCheckTime: check.lastCheckTime,
  }));
  const raft =
    body.raft === null ? null : { isLeader: body.raft.isLeader, isRaftEnabled: body.raft.isRaftEnabled };
  return formatLine(tag, status, allow, { data: { checks: normalized, healthy }, raft });
}

function formatLine(tag: number, status: number, allow: string | null, body: unknown): string {
  const allowed = allow === null ? '' : `, Allow: ${allow}`;
  return `${status} to request ${tag}${allowed}, ${body === null ? 'no body' : JSON.stringify(body)}`;
}
