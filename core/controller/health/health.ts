import type { Micros } from '../../process/process.ts';
import { holdsLease, isLeader } from '../../raft/index.ts';
import type { RaftState } from '../../raft/index.ts';
import type { Replicated } from '../replicated/replicated.ts';
import { goDuration, timestamp } from '../log/log-line.ts';

/** A client's request to connect to a controller's web listener. */
export interface ConnectRequest {
  readonly kind: 'connect';
  /** A number chosen by the client, which the response echoes. */
  readonly tag: number;
  /** Set for the TLS handshake, which follows that of TCP. The response echoes it. */
  readonly tls?: true;
}

/** The web listener has completed a handshake. */
export interface ConnectResponse {
  readonly kind: 'connected';
  readonly tag: number;
  readonly tls?: true;
}

/** A request to a controller's web listener, as far as health checks need it. */
export interface HttpRequest {
  readonly kind: 'http';
  /** A number chosen by the client, which the response echoes. */
  readonly tag: number;
  readonly method: string;
  /** The request's path and query, for example `/health-checks?type=short`. */
  readonly target: string;
}

/** A response of the web listener. */
export interface HttpResponse {
  readonly kind: 'http-response';
  readonly tag: number;
  readonly status: 200 | 404 | 405 | 429 | 503;
  /** The `Allow` header; only with status 405. */
  readonly allow: string | null;
  /** The response body, or null for HEAD requests and for responses without a body. */
  readonly body: HealthBody | null;
}

/** OpenZiti's body of a health check; printed by {@link healthJson}. */
export interface HealthBody {
  readonly data: HealthData;
  /** The node's Raft status, or null unless the leader endpoint or the Raft checks were requested. */
  readonly raft: { readonly isLeader: boolean; readonly isRaftEnabled: true } | null;
}

/** The results of all health checks, and whether all of them passed. */
interface HealthData {
  readonly checks: readonly HealthCheck[];
  readonly healthy: boolean;
}

/** The result of one health check. With `?type=short`, its times are omitted. */
export interface HealthCheck {
  readonly id: string;
  readonly healthy: boolean;
  /** The local time of the check, in microseconds. */
  readonly lastCheckTime?: number;
  /** The duration of the check, in microseconds. */
  readonly lastCheckDuration?: number;
}

/** Path prefix of OpenZiti's health checks, for any method. */
const HEALTH_CHECKS = '/health-checks';
/** Path suffix of the leader endpoint, which load balancers use (requirement S3.2). */
const LEADER = '/controller/raft';
/** Path of the individual Raft checks (requirement S3.5). OpenZiti has nothing at this path. */
const RAFT_CHECKS = '/raft-checks';

/**
 * Answers a request to the web listener. The leader endpoint (requirement S3.1) answers 200 from a leader that holds a
 * lease, so that no two controllers ever answer 200 at the same instant (S3.5), and 429 from other nodes.
 */
export function handleHttpRequest(
  raft: RaftState<Replicated>,
  request: HttpRequest,
  now: Micros,
): HttpResponse {
  const { method, target } = request;
  const queryStart = target.indexOf('?');
  const path = queryStart < 0 ? target : target.slice(0, queryStart);
  const short = queryStart >= 0 && typeParameterOf(target.slice(queryStart + 1)) === 'short';
  const leads = holdsLease(raft, now);
  if (path.startsWith(HEALTH_CHECKS)) {
    // Always healthy: a running node has read its store at startup, and every step uses it.
    const checks = toHealthChecks([['bolt.read', true]], short, now);
    if (!path.endsWith(LEADER)) return healthResponse(request, 200, checks, null);
    return healthResponse(request, leads ? 200 : 429, checks, leads);
  }
  if (path !== RAFT_CHECKS) return emptyResponse(request, 404, null);
  if (method !== 'GET' && method !== 'HEAD') return emptyResponse(request, 405, 'GET, HEAD');
  const checks = toHealthChecks(raftChecks(raft), short, now);
  return healthResponse(request, checks.every(({ healthy }) => healthy) ? 200 : 503, checks, leads);
}

/** The first `type` parameter of a query string, the only one used; undefined for none. */
function typeParameterOf(query: string): string | undefined {
  const parameter = query.split('&').find((each) => each === 'type' || each.startsWith('type='));
  return parameter?.slice('type='.length);
}

type Outcome = readonly [id: string, healthy: boolean];

function raftChecks(raft: RaftState<Replicated>): readonly Outcome[] {
  return [
    ['raft.leader', raft.leader >= 0],
    ['raft.applied', raft.replica.applied === raft.commit],
    ['raft.member', !raft.durable.removed && (isLeader(raft) || raft.configuration.members.length > 0)],
  ];
}

function toHealthChecks(outcomes: readonly Outcome[], short: boolean, now: Micros): readonly HealthCheck[] {
  const times = short ? {} : { lastCheckTime: now, lastCheckDuration: 0 };
  return outcomes.map(([id, healthy]) => ({ id, healthy, ...times }));
}

/** Builds the response to a health check request. If `leads` is null, the body has no `raft` field. */
function healthResponse(
  request: HttpRequest,
  status: HttpResponse['status'],
  checks: readonly HealthCheck[],
  leads: boolean | null,
): HttpResponse {
  const response = emptyResponse(request, status, null);
  // A response to HEAD has no body.
  if (request.method === 'HEAD') return response;
  const data = { checks, healthy: checks.every(({ healthy }) => healthy) };
  return {
    ...response,
    body: { data, raft: leads === null ? null : { isLeader: leads, isRaftEnabled: true } },
  };
}

function emptyResponse(
  { tag }: HttpRequest,
  status: HttpResponse['status'],
  allow: string | null,
): HttpResponse {
  return { kind: 'http-response', tag, status, allow, body: null };
}

/** OpenZiti's JSON of a health check, byte for byte. `epoch` is the Unix time, in microseconds, at local time 0. */
export function healthJson({ data, raft }: HealthBody, epoch: Micros): string {
  const checks = data.checks.map((check) => checkJson(check, epoch));
  const raftField =
    raft === null ? {} : { raft: { isLeader: raft.isLeader, isRaftEnabled: raft.isRaftEnabled } };
  const document = { data: { checks, healthy: data.healthy }, meta: {}, ...raftField };
  return `${JSON.stringify(document, null, 4)}\n`;
}

function checkJson({ healthy, id, lastCheckDuration, lastCheckTime }: HealthCheck, epoch: Micros): object {
  return {
    healthy,
    id,
    ...(lastCheckDuration === undefined ? {} : { lastCheckDuration: goDuration(lastCheckDuration) }),
    ...(lastCheckTime === undefined ? {} : { lastCheckTime: timestamp(epoch + lastCheckTime) }),
  };
}
