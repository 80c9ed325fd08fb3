import type { IncomingMessage } from 'node:http';
import type { TLSSocket } from 'node:tls';
import { apiErrorJson, healthJson, memberListJson, noLeaderError } from '../../core/controller/index.ts';
import type { ControllerRequest, ControllerResponse } from '../../core/controller/index.ts';
import type { Micros, NodeIndex } from '../../sim/index.ts';
import { isOperator } from '../identity/peer-identity.ts';
import type { ControllerMonitor } from '../metrics/controller-monitor.ts';
import { requestFor } from './api-request.ts';
import { namedIn, operatorRequestFor } from './operator-request.ts';
import type { WebAnswer, WebHandler } from './web-server.ts';

/** Asks the controller, which may never answer. */
export type AskController = (request: ControllerRequest, closed: AbortSignal) => Promise<ControllerResponse>;

/** What answers the requests to one listener. */
export interface ControllerApi {
  readonly ask: AskController;
  /** Connects with the controller at an address, and returns its number; null if that fails. */
  readonly find: (address: string, closed: AbortSignal) => Promise<NodeIndex | null>;
  /** The content of a backup; null if there is no leader. */
  readonly backup: (closed: AbortSignal) => Promise<Buffer | null>;
  /** Whether a node is this one, or was heard lately. Raft keeps the name of a dead leader until its election timer fires. */
  readonly hears: (node: NodeIndex) => boolean;
  /** Whether there is, or was, a controller with this id. */
  readonly knows: (id: string) => boolean;
  /** The trust domain of this controller. */
  readonly trustDomain: string;
  /** Absent: there are no figures. */
  readonly monitor?: ControllerMonitor;
  /** What operators call a node. */
  readonly nameOf: (node: NodeIndex) => string;
  /** The time of day when the controller's clock showed 0. */
  readonly epoch: () => Micros;
  /** Whether more than health checks is served: to clients with a certificate alone. */
  readonly isComplete: boolean;
}

/** The longest body of a request. */
const MAX_BODY_LENGTH = 1024;

/** Answers what is asked over HTTP as the controller does in the simulation. */
export function controllerApi(api: ControllerApi): WebHandler {
  const { ask, isComplete, monitor } = api;
  const handler: WebHandler = async (message, closed) => {
    const { method = 'GET', url: target = '/' } = message;
    const path = target.split('?')[0] ?? '';
    if (isComplete && /^\/(controllers|members|leader|sessions|store|init|metrics|backup)(\/|$)/.test(path)) {
      const socket = message.socket as TLSSocket;
      if (!socket.authorized)
        return failed(401, 'UNAUTHORIZED', 'a certificate of a trusted authority is needed');
      if (path === '/metrics' && monitor !== undefined) return { status: 200, plain: await monitor.report() };
      const operation = operatorRequestFor(method, target);
      if (operation !== null) {
        const certificate = socket.getPeerX509Certificate();
        if (certificate === undefined || !isOperator(certificate, api.trustDomain))
          return failed(
            403,
            'FORBIDDEN',
            `this needs the certificate spiffe://${api.trustDomain}/operator/NAME`,
          );
        const unknown = namedIn(target).find((id) => !api.knows(id));
        return unknown === undefined
          ? operated(operation, closed, api)
          : failed(409, 'NOT_A_MEMBER', `${unknown} is not a member: name one that is listed`);
      }
      const body = await bodyOf(message);
      if (body === null)
        return failed(400, 'COMMAND_TOO_LARGE', `a body has at most ${MAX_BODY_LENGTH} bytes`);
      const request = requestFor(method, target, body);
      if ('status' in request) return failed(request.status, request.code, request.message);
      return answerFrom(await ask(request, closed), api);
    }
    return answerFrom(await ask({ kind: 'http', tag: 0, method, target }, closed), api);
  };
  if (monitor === undefined) return handler;
  return async (message, closed) => {
    const begun = performance.now();
    const answer = await handler(message, closed);
    monitor.answered(message.method ?? '', answer.status, (performance.now() - begun) / 1000);
    return answer;
  };
}

async function operated(
  operation: NonNullable<ReturnType<typeof operatorRequestFor>>,
  closed: AbortSignal,
  api: ControllerApi,
): Promise<WebAnswer> {
  if (operation.kind === 'backup') {
    const content = await api.backup(closed);
    return content === null
      ? failed(
          503,
          'NO_LEADER',
          'no leader has confirmed that this controller is up to date: try another one',
        )
      : { status: 200, plain: { type: 'application/octet-stream', text: content } };
  }
  if (operation.kind !== 'add') return answerFrom(await api.ask(operation, closed), api);
  const { address, suffrage } = operation;
  const node = await api.find(address, closed);
  if (node === null)
    return failed(
      409,
      'UNREACHABLE',
      `no controller of this trust domain responded at '${address}': start it, and name it as tls:HOST:PORT`,
    );
  return answerFrom(await api.ask({ kind: 'join', tag: 0, node, address, suffrage }, closed), api);
}

/** Null if it is too long. */
async function bodyOf(message: IncomingMessage): Promise<string | null> {
  if (Number(message.headers['content-length']) > MAX_BODY_LENGTH) return null;
  let body = '';
  for await (const piece of message.setEncoding('utf8'))
    if (body.length <= MAX_BODY_LENGTH) body += String(piece);
  return Buffer.byteLength(body) > MAX_BODY_LENGTH ? null : body;
}

function answerFrom(response: ControllerResponse, { nameOf, epoch, hears }: ControllerApi): WebAnswer {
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
      return found(heardLeader(response.controllers).map((each) => ({ ...each, id: nameOf(each.id) })));
    case 'members':
      return found(JSON.parse(memberListJson(heardLeader(response.members), nameOf)));
    case 'session':
      return found({ session: response.session });
    case 'result':
      return found({ index: response.index, ...response.result });
    case 'answer':
      return found({ index: response.index, value: response.answer });
    case 'refused': {
      const { reason, leader } = response;
      const isFinal = reason === 'SESSION_EXPIRED' || reason === 'STALE_SEQUENCE';
      const hint =
        reason === 'NOT_LEADER' && leader !== null && hears(leader) ? `: ${nameOf(leader)} leads` : '';
      return failed(isFinal ? 409 : 503, reason, `the request was not served${hint}`);
    }
    case 'operated':
    case 'joined': {
      const { outcome } = response;
      if (outcome.kind === 'done') return found({ index: outcome.index, unchanged: outcome.unchanged });
      if (outcome.kind === 'joined') return found({ index: outcome.index, unchanged: outcome.repeated });
      const { code, found: reason, remedy } = outcome.refusal;
      return failed(409, code, `${reason}: ${remedy}`);
    }
    case 'init-done':
      return found({ cluster: response.cluster });
    case 'init-refused':
      return failed(409, response.code, response.message);
    case 'connected':
    case 'changed':
    case 'transferred':
      throw new Error(`no request expects the response ${response.kind}`);
  }
}

function found(data: unknown): WebAnswer {
  return { status: 200, json: JSON.stringify({ data, meta: {} }) };
}

function failed(status: number, code: string, message: string): WebAnswer {
  return { status, json: JSON.stringify({ error: { code, message }, meta: {} }) };
}
