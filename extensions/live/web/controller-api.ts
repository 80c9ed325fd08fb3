import type { X509Certificate } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import {
  apiErrorJson,
  healthJson,
  memberListJson,
  noLeaderError,
  goDuration,
  timestamp,
} from '../../../core/controller/index.ts';
import type { ControllerRequest, ControllerResponse } from '../../../core/controller/index.ts';
import type { Micros, NodeIndex } from '../../../sim/index.ts';
import { isOperator } from '../identity/peer-identity.ts';
import type { ControllerMonitor } from '../metrics/controller-monitor.ts';
import { requestFor } from './api-request.ts';
import { namedIn, operatorRequestFor } from './operator-request.ts';
import type { OperatorRequest } from './operator-request.ts';
import type { WebResponse, WebHandler } from './web-server.ts';

/**
 * Submits a request to the controller, which may never respond. `closed` is aborted when the client
 * disconnects.
 */
export type RequestController = (
  request: ControllerRequest,
  closed: AbortSignal,
) => Promise<ControllerResponse>;

/** The controller functions and settings from which one web listener serves its requests. */
export interface ControllerApi {
  readonly request: RequestController;
  /** Connects to the controller at an address, and resolves with its node id, or with null if that fails. */
  readonly find: (address: string, closed: AbortSignal) => Promise<NodeIndex | null>;
  /** Resolves with the content of a backup, or with null if there is no leader. */
  readonly backup: (closed: AbortSignal) => Promise<Buffer | null>;
  /**
   * Returns whether a node is this one, or has been heard from recently. This is needed because Raft keeps
   * naming a dead leader until its election timer fires.
   */
  readonly hears: (node: NodeIndex) => boolean;
  /** Returns whether a controller with this name is a member, or has connected before. */
  readonly knows: (id: string) => boolean;
  /** The trust domain of this controller. */
  readonly trustDomain: string;
  /** The source of the metrics. If omitted, no metrics are served. */
  readonly monitor?: ControllerMonitor;
  /** Returns a node's name, as operators know it. */
  readonly nameOf: (node: NodeIndex) => string;
  /** Returns a member's address, also before the controller has applied its log, or else an empty string. */
  readonly addressOf: (node: NodeIndex) => string;
  /** Returns the release of Lockstep that a node runs, or null if it is not connected. */
  readonly releaseOf: (node: NodeIndex) => string | null;
  /** Returns the wall-clock time at which the controller's clock read 0, in microseconds since 1970. */
  readonly epoch: () => Micros;
  /**
   * Whether the listener serves the whole API rather than only health checks. The rest of the API requires a
   * client certificate.
   */
  readonly isComplete: boolean;
}

/** The maximum size of a request body, in bytes. */
const MAX_BODY_LENGTH = 1024;

/** Matches the targets that need no certificate. As in OpenZiti, `/health-checks` is a prefix. */
const OPEN_ROUTES = /^\/(health-checks|raft-checks(\?|$))/;

/** Matches the targets of the API for clients and operators. */
const API_ROUTES = /^\/(controllers|members|leader|leaderless|sessions|store|init|metrics|backup)([/?]|$)/;

/**
 * Returns the HTTP handler for a controller's API. It passes requests to the same controller process that
 * runs in the simulation.
 */
export function controllerApi(api: ControllerApi): WebHandler {
  const { isComplete, monitor } = api;
  const handler: WebHandler = async (message, closed, caller) => {
    const { method = 'GET', url: target = '/' } = message;
    if (isComplete && !OPEN_ROUTES.test(target)) {
      if (caller.kind === 'anonymous' && caller.foreignDomain !== undefined)
        return errorResponse(
          403,
          'FORBIDDEN',
          `the certificate is of the trust domain ${caller.foreignDomain}: use one of ${api.trustDomain}, or list that domain in the controllers' additionalTrustDomains`,
        );
      if (caller.kind !== 'verified')
        return errorResponse(401, 'UNAUTHORIZED', 'a valid certificate of a trusted authority is needed');
      if (API_ROUTES.test(target)) return handleApiRequest(message, caller.certificate, closed, api);
    }
    // The controller responds to this kind of request with a health check or with 404.
    return toWebResponse(await api.request({ kind: 'http', tag: 0, method, target }, closed), api);
  };
  if (monitor === undefined) return handler;
  return async (message, closed, caller) => {
    const startedAt = performance.now();
    const response = await handler(message, closed, caller);
    monitor.onResponse(message.method ?? '', response.status, (performance.now() - startedAt) / 1000);
    return response;
  };
}

/** Serves a request of a caller whose certificate is valid. */
async function handleApiRequest(
  message: IncomingMessage,
  certificate: X509Certificate,
  closed: AbortSignal,
  api: ControllerApi,
): Promise<WebResponse> {
  const { method = 'GET', url: target = '/' } = message;
  const { monitor, trustDomain } = api;
  if (target.split('?')[0] === '/metrics' && monitor !== undefined)
    return { status: 200, plain: await monitor.report() };
  const operation = operatorRequestFor(method, target);
  if (operation !== null) {
    if (!isOperator(certificate, trustDomain))
      return errorResponse(
        403,
        'FORBIDDEN',
        `this needs the certificate spiffe://${trustDomain}/operator/NAME`,
      );
    if ('status' in operation) return errorResponse(operation.status, operation.code, operation.message);
    const unknown = namedIn(target).find((id) => !api.knows(id));
    return unknown === undefined
      ? handleOperatorRequest(operation, closed, api)
      : errorResponse(409, 'NOT_A_MEMBER', `${unknown} is not a member: name one that is listed`);
  }
  const body = await bodyOf(message);
  if (body === null)
    return errorResponse(400, 'COMMAND_TOO_LARGE', `a body has at most ${MAX_BODY_LENGTH} bytes`);
  const request = requestFor(method, target, body);
  if ('status' in request) return errorResponse(request.status, request.code, request.message);
  return toWebResponse(await api.request(request, closed), api);
}

async function handleOperatorRequest(
  operation: OperatorRequest,
  closed: AbortSignal,
  api: ControllerApi,
): Promise<WebResponse> {
  if (operation.kind === 'backup') {
    const content = await api.backup(closed);
    return content === null
      ? errorResponse(
          503,
          'NO_LEADER',
          'no leader has confirmed that this controller is up to date: try another one',
        )
      : { status: 200, plain: { type: 'application/octet-stream', text: content } };
  }
  if (operation.kind !== 'add') return toWebResponse(await api.request(operation, closed), api);
  const { address, suffrage } = operation;
  const node = await api.find(address, closed);
  if (node === null)
    return errorResponse(
      409,
      'UNREACHABLE',
      `no controller of this trust domain responded at '${address}': start it, and name it as tls:HOST:PORT`,
    );
  return toWebResponse(await api.request({ kind: 'join', tag: 0, node, address, suffrage }, closed), api);
}

/** Reads a request's body, or resolves with null if it is too long. */
async function bodyOf(message: IncomingMessage): Promise<string | null> {
  if (Number(message.headers['content-length']) > MAX_BODY_LENGTH) return null;
  let body = '';
  for await (const piece of message.setEncoding('utf8'))
    if (body.length <= MAX_BODY_LENGTH) body += String(piece);
  return Buffer.byteLength(body) > MAX_BODY_LENGTH ? null : body;
}

function toWebResponse(
  response: ControllerResponse,
  { nameOf, addressOf, releaseOf, epoch, hears }: ControllerApi,
): WebResponse {
  const noLeader = noLeaderError(response);
  if (noLeader !== null) return { status: noLeader.status, json: apiErrorJson(noLeader) };
  const heardLeader = <Line extends { id: NodeIndex; isLeader: boolean }>(list: readonly Line[]): Line[] =>
    list.map((each) => ({ ...each, isLeader: each.isLeader && hears(each.id) }));
  switch (response.kind) {
    case 'http-response': {
      const { status, allow, body } = response;
      const json = body === null ? {} : { json: healthJson(body, epoch()) };
      return { status, ...(allow === null ? {} : { headers: { allow } }), ...json };
    }
    case 'controllers':
      return okResponse(heardLeader(response.controllers).map((each) => ({ ...each, id: nameOf(each.id) })));
    case 'members': {
      const members = response.members.map((each) => ({ ...each, addr: each.addr || addressOf(each.id) }));
      const listed = JSON.parse(memberListJson(heardLeader(members), nameOf)) as readonly object[];
      return okResponse(members.map(({ id }, at) => ({ ...listed[at], release: releaseOf(id) })));
    }
    case 'episodes':
      return okResponse(
        response.episodes.map(({ since, length, level }) => ({
          start: timestamp(epoch() + since),
          duration: goDuration(length),
          level,
        })),
      );
    case 'session':
      return okResponse({ session: response.session, cluster: response.cluster });
    case 'result':
      return okResponse({ index: response.index, ...response.result });
    case 'answer':
      return okResponse({ index: response.index, value: response.answer });
    case 'refused': {
      const { reason, leader } = response;
      if (reason === 'UNKNOWN_OUTCOME')
        return errorResponse(503, reason, 'the request may or may not have taken effect');
      const isFinal = reason === 'SESSION_EXPIRED' || reason === 'STALE_SEQUENCE';
      const hint =
        reason === 'NOT_LEADER' && leader !== null && hears(leader) ? `: ${nameOf(leader)} leads` : '';
      return errorResponse(isFinal ? 409 : 503, reason, `the request was not served${hint}`);
    }
    case 'operated':
    case 'joined': {
      const { outcome } = response;
      if (outcome.kind === 'done') return okResponse({ index: outcome.index, unchanged: outcome.unchanged });
      if (outcome.kind === 'joined') return okResponse({ index: outcome.index, unchanged: outcome.repeated });
      const { code, found: reason, remedy: hint } = outcome.refusal;
      return errorResponse(409, code, `${reason}: ${hint}`);
    }
    case 'init-done':
      return okResponse({ cluster: response.cluster });
    case 'init-refused':
      return errorResponse(409, response.code, response.message);
    case 'connected':
    case 'changed':
    case 'transferred':
      throw new Error(`no request expects the response ${response.kind}`);
  }
}

function okResponse(data: unknown): WebResponse {
  return { status: 200, json: JSON.stringify({ data, meta: {} }) };
}

function errorResponse(status: number, code: string, message: string): WebResponse {
  return { status, json: JSON.stringify({ error: { code, message }, meta: {} }) };
}
