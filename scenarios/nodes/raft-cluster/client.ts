import type {
  ControllerRequest,
  JoinRequest,
  OperateRequest,
  Replicated,
} from '../../../core/controller/index.ts';
import type { RaftRequest, Refusal } from '../../../core/raft/index.ts';
import type { Disk, Input, Micros, NodeIndex, Outbox, Process } from '../../../sim/index.ts';
import type {
  ClientFixed,
  ClientOperation,
  ClientOutcome,
  ClientState,
  PendingOperation,
} from './client-state.ts';
import { asClient, asRaftResponse, sessionClusterOf } from './types.ts';
import type { ClusterTypes } from './types.ts';

/** The index of the client's timer for the response to one attempt; see {@link clientProcess}. */
const ATTEMPT = 0;
const BACKOFF = 1;

type Out = Outbox<ClusterTypes>;

/**
 * Returns a client that executes operations sequentially (dissertation, 6.2 and 6.3). It contacts one server
 * at a time, follows hints to the leader, and retries with the same session and sequence number until it gets
 * a response. After its timeout, it reports the outcome as unknown. The operator is a client too, whose
 * operations change the membership.
 */
export function clientProcess(settings: Omit<ClientFixed, 'self' | 'incarnation'>): Process<ClusterTypes> {
  return {
    timers: ['attempt', 'backoff'],
    start(self: NodeIndex, _disk: Disk<ClusterTypes>, incarnation: number): ClientState {
      const fixed: ClientFixed = {
        self,
        incarnation,
        servers: settings.servers,
        attemptTimeout: settings.attemptTimeout,
        backoff: settings.backoff,
        patience: settings.patience,
        maxQueue: settings.maxQueue,
      };
      // Spread the clients' first requests over the servers.
      const server = incarnation % settings.servers.length;
      return {
        fixed,
        operations: [],
        server,
        session: 0,
        cluster: 0,
        sequence: 0,
        tag: 0,
        sends: 0,
        phase: 'idle',
      };
    },
    step(
      state: ClusterTypes['State'],
      input: Input<ClusterTypes>,
      now: Micros,
      out: Out,
    ): ClusterTypes['State'] {
      const client = asClient(state);
      if (client === undefined) return state;
      switch (input.kind) {
        case 'request':
          return input.body.kind === 'operation' ? enqueue(client, input.id, input.body, now, out) : client;
        case 'receive':
          return receive(client, input.message, now, out);
        case 'timer':
          return client.phase === 'idle' ? client : onTimer(client, input.timer, now, out);
      }
    },
  };
}

function onTimer(client: ClientState, timer: number, now: Micros, out: Out): ClientState {
  if (timer === BACKOFF) return sendRequest(client, now, out);
  return sendRequest(withServer(client, (client.server + 1) % client.fixed.servers.length), now, out);
}

/**
 * Queues an operation. An operator's action is part of the scenario, so the workload must not displace it: it is never
 * refused, and goes ahead of all reads and writes that have not started.
 */
function enqueue(
  client: ClientState,
  request: number,
  operation: ClientOperation,
  now: Micros,
  out: Out,
): ClientState {
  const { operations } = client;
  const isAction = isOperatorAction(operation);
  if (!isAction && operations.length >= client.fixed.maxQueue) {
    out.respond(request, { kind: 'outcome', status: 'failed', reason: 'OVERLOADED' });
    return client;
  }
  const pending: PendingOperation = { request, operation, arrivedAt: now };
  const position = isAction
    ? Math.max(1, operations.findLastIndex((each) => isOperatorAction(each.operation)) + 1)
    : operations.length;
  const queued = withOperations(client, operations.toSpliced(position, 0, pending));
  return client.phase === 'idle' ? begin(queued, now, out) : queued;
}

/** Starts the first operation of the queue, if there is one. */
function begin(client: ClientState, now: Micros, out: Out): ClientState {
  const first = client.operations[0];
  if (first === undefined) {
    out.clearTimer(ATTEMPT);
    out.clearTimer(BACKOFF);
    return withPhase(client, 'idle', client.sequence, client.tag, 0);
  }
  const writes = isWrite(first.operation);
  const opening = writes && client.session === 0;
  const sequence = writes && !opening ? client.sequence + 1 : client.sequence;
  return sendRequest(
    withPhase(client, opening ? 'opening-session' : 'asking', sequence, client.tag + 1, 0),
    now,
    out,
  );
}

/**
 * Sends the current request to the current server, or gives the operation up if it has timed out. An operator's action
 * is sent at least once.
 */
function sendRequest(client: ClientState, now: Micros, out: Out, hint?: NodeIndex): ClientState {
  const first = client.operations[0];
  const server = hint ?? first?.operation.route?.via ?? client.fixed.servers[client.server];
  if (first === undefined || server === undefined) return client;
  const isUnsentAction = client.sends === 0 && isOperatorAction(first.operation);
  if (now - first.arrivedAt >= client.fixed.patience && !isUnsentAction)
    return giveUp(client, 'TIMEOUT', now, out);
  out.send(server, requestFor(client, first.operation));
  out.setTimer(ATTEMPT, client.fixed.attemptTimeout, client.fixed.attemptTimeout);
  out.clearTimer(BACKOFF);
  const sends = client.phase === 'asking' ? client.sends + 1 : client.sends;
  return withPhase(client, client.phase, client.sequence, client.tag, sends);
}

function requestFor(
  client: ClientState,
  operation: ClientOperation,
): RaftRequest<Replicated> | JoinRequest | OperateRequest {
  const tag = client.tag;
  if (client.phase === 'opening-session')
    return { kind: 'open-session', tag, client: client.fixed.incarnation };
  switch (operation.op) {
    case 'put':
      return commandFor(client, { kind: 'put', key: operation.key, value: operation.value });
    case 'cas': {
      const { key, expected, value } = operation;
      return commandFor(client, { kind: 'cas', key, expected, value });
    }
    case 'get':
      return { kind: 'read', tag, query: { kind: 'get', key: operation.key } };
    case 'change':
      return { kind: 'change', tag, change: operation.change };
    case 'transfer':
      return { kind: 'transfer', tag, target: operation.target };
    case 'verb': {
      const { verb } = operation;
      return verb.kind === 'join'
        ? { kind: 'join', tag, node: verb.node, address: verb.address, suffrage: verb.suffrage }
        : { kind: 'operate', tag, wish: verb.wish };
    }
  }
}

function commandFor(
  { tag, session, cluster = 0, sequence }: ClientState,
  command: Replicated['Command'],
): Extract<ControllerRequest, { kind: 'command' }> {
  return cluster === 0
    ? { kind: 'command', tag, session, sequence, command }
    : { kind: 'command', tag, session, sequence, command, cluster };
}

function receive(client: ClientState, received: ClusterTypes['Message'], now: Micros, out: Out): ClientState {
  if (received.kind === 'balancer-refusal' || received.kind === 'connection-refused') {
    if (client.phase === 'idle' || received.tag !== client.tag) return client;
    if (received.kind === 'balancer-refusal') return backOff(client, out);
    return backOff(withServer(client, (client.server + 1) % client.fixed.servers.length), out);
  }
  if (received.kind === 'joined' || received.kind === 'operated') {
    return client.phase === 'idle' || received.tag !== client.tag
      ? client
      : onCommandResponse(client, received, now, out);
  }
  const message = asRaftResponse(received);
  if (client.phase === 'idle' || message === undefined || message.tag !== client.tag) return client;
  switch (message.kind) {
    case 'session':
      return client.phase === 'opening-session'
        ? begin(withSession(client, message.session, sessionClusterOf(message)), now, out)
        : client;
    case 'result':
      return finish(
        client,
        { kind: 'outcome', status: 'written', index: message.index, result: message.result },
        now,
        out,
      );
    case 'answer':
      return finish(
        client,
        { kind: 'outcome', status: 'read', index: message.index, value: message.answer },
        now,
        out,
      );
    case 'changed':
    case 'transferred':
      return finish(client, { kind: 'outcome', status: 'done' }, now, out);
    case 'refused':
      return onRefusal(client, message.reason, message.leader, now, out);
  }
}

/** Handles a controller's response to an operator command. */
function onCommandResponse(
  client: ClientState,
  { outcome }: Extract<ClusterTypes['Message'], { kind: 'joined' | 'operated' }>,
  now: Micros,
  out: Out,
): ClientState {
  if (outcome.kind !== 'refused') return finish(client, { kind: 'outcome', status: 'done' }, now, out);
  const reason = outcome.refusal.code;
  const isUnknown = reason === 'TIMEOUT' || reason === 'NO_LEADER';
  const ended: ClientOutcome = isUnknown
    ? { kind: 'outcome', status: 'unknown', reason }
    : { kind: 'outcome', status: 'failed', reason };
  return finish(client, ended, now, out);
}

function onRefusal(
  client: ClientState,
  reason: Refusal,
  leader: NodeIndex | null,
  now: Micros,
  out: Out,
): ClientState {
  const first = client.operations[0];
  if (first === undefined) return client;
  switch (reason) {
    case 'NOT_LEADER': {
      const { route } = first.operation;
      if (route !== undefined)
        return route.followsHints && leader !== null
          ? sendRequest(client, now, out, leader)
          : backOff(client, out);
      const hinted = leader === null ? -1 : client.fixed.servers.indexOf(leader);
      if (hinted >= 0 && hinted !== client.server) return sendRequest(withServer(client, hinted), now, out);
      const next = (client.server + 1) % client.fixed.servers.length;
      return backOff(withServer(client, next), out);
    }
    case 'BUSY':
    case 'CHANGE_IN_PROGRESS':
    case 'NOT_CAUGHT_UP':
    case 'UNKNOWN_OUTCOME':
      return backOff(client, out);
    case 'TRANSFER_FAILED':
    case 'INVALID_CHANGE':
    case 'INCARNATION_REMOVED':
      return finish(client, { kind: 'outcome', status: 'failed', reason }, now, out);
    case 'SESSION_EXPIRED':
    case 'STALE_SEQUENCE':
      // An earlier send or a duplicate of the command may have been applied before the session expired.
      return giveUp(withSession(client, 0, 0), reason, now, out);
  }
}

function backOff(client: ClientState, out: Out): ClientState {
  out.setTimer(BACKOFF, client.fixed.backoff[0], client.fixed.backoff[1]);
  out.clearTimer(ATTEMPT);
  return client;
}

function giveUp(client: ClientState, reason: Refusal | 'TIMEOUT', now: Micros, out: Out): ClientState {
  // A write that was never sent, because no session could be opened, certainly did not happen.
  const status = client.sends === 0 ? 'failed' : 'unknown';
  return finish(client, { kind: 'outcome', status, reason }, now, out);
}

/** Responds to the current operation, and starts the next. */
function finish(client: ClientState, outcome: ClientOutcome, now: Micros, out: Out): ClientState {
  const first = client.operations[0];
  if (first !== undefined) out.respond(first.request, outcome);
  return begin(withOperations(client, client.operations.slice(1)), now, out);
}

function isOperatorAction(operation: ClientOperation): boolean {
  return !('key' in operation);
}

function isWrite(operation: ClientOperation): boolean {
  return operation.op === 'put' || operation.op === 'cas';
}

function withOperations(client: ClientState, operations: readonly PendingOperation[]): ClientState {
  const { fixed, server, session, cluster = 0, sequence, tag, sends, phase } = client;
  return { fixed, operations, server, session, cluster, sequence, tag, sends, phase };
}

function withServer(client: ClientState, server: number): ClientState {
  const { fixed, operations, session, cluster = 0, sequence, tag, sends, phase } = client;
  return { fixed, operations, server, session, cluster, sequence, tag, sends, phase };
}

/** Returns the client with a new session. Sequence numbers restart in each session. */
function withSession(client: ClientState, session: number, cluster: number): ClientState {
  const { fixed, operations, server, tag, sends, phase } = client;
  return { fixed, operations, server, session, cluster, sequence: 0, tag, sends, phase };
}

function withPhase(
  client: ClientState,
  phase: ClientState['phase'],
  sequence: number,
  tag: number,
  sends: number,
): ClientState {
  const { fixed, operations, server, session, cluster = 0 } = client;
  return { fixed, operations, server, session, cluster, sequence, tag, sends, phase };
}
