import { MILLISECOND } from 'lockstep';
import type { NodeIndex, Outbox, Process } from 'lockstep';

/*
 * A replica of Viewstamped Replication (Liskov and Cowling, "Viewstamped Replication Revisited", 2012) for three replicas, of which
 * one may fail. The log is in memory only: a replica that restarts gets it from the primary. Two things differ from the paper. The
 * number of the view is on disk, for without it a replica could forget a view change that it has agreed to (Michael, Ports, Sharma
 * and Szekeres, 2017). And a replica that has fallen behind gets the whole log.
 */

/** The number of replicas. They are the first nodes of the system. */
export const REPLICAS = 3;
const QUORUM = 2;

/** A client's operation, identified by the client and its request number. */
export interface Operation {
  readonly client: NodeIndex;
  readonly request: number;
}

type Log = readonly Operation[];

/** A replica's log and commit number. `normalView` is the last view in which its status was normal. */
interface Knowledge {
  readonly log: Log;
  readonly commit: number;
  readonly normalView: number;
}

type Message = { readonly view: number } & (
  | {
      readonly kind: 'prepare';
      readonly position: number;
      readonly operation: Operation;
      readonly commit: number;
    }
  | { readonly kind: 'prepare-ok'; readonly position: number }
  | { readonly kind: 'commit'; readonly position: number; readonly commit: number }
  | { readonly kind: 'get-state' | 'start-view-change' }
  | { readonly kind: 'do-view-change'; readonly known: Knowledge }
  | { readonly kind: 'start-view'; readonly log: Log; readonly commit: number }
  | { readonly kind: 'recovery'; readonly nonce: number }
  | { readonly kind: 'recovery-response'; readonly nonce: number; readonly known: Knowledge | null }
);

type RecoveryResponse = Extract<Message, { kind: 'recovery-response' }>;

/** A replica's status with its data. `acknowledged` and `responses` are indexed by replica. */
type Phase =
  | {
      readonly status: 'normal';
      readonly acknowledged: readonly number[];
      readonly waiting: readonly Waiting[];
    }
  | { readonly status: 'view-change' }
  | { readonly status: 'recovering'; readonly responses: readonly (RecoveryResponse | null)[] };

interface Waiting {
  readonly id: number;
  readonly position: number;
}

/** The state of a replica. `starts` counts its starts, and is the nonce of its recovery requests. */
export interface Replica extends Knowledge {
  readonly self: NodeIndex;
  readonly starts: number;
  readonly view: number;
  readonly phase: Phase;
}

/** The primary's response to a client. */
export interface Reply {
  readonly kind: 'reply';
  readonly request: number;
  readonly view: number;
}

interface Types {
  readonly State: Replica;
  readonly Durable: Pick<Replica, 'starts' | 'view'>;
  readonly Message: Message;
  readonly Request: Operation & { readonly kind: 'request' };
  readonly Response: Reply;
  readonly Note: never;
}

type Out = Outbox<Types>;

/** Returns the primary of a view. The role rotates among the replicas. */
export const primaryOf = (view: number): NodeIndex => view % REPLICAS;

/** Whether a replica is the primary of a view that has begun. */
export const leads = (state: Replica): boolean =>
  state.phase.status === 'normal' && primaryOf(state.view) === state.self;

const knowledgeOf = ({ log, commit, normalView }: Knowledge): Knowledge => ({ log, commit, normalView });

function broadcast({ self }: Replica, message: Message, out: Out): void {
  for (let to = 0; to < REPLICAS; to += 1) if (to !== self) out.send(to, message);
}

/** Sets the heartbeat timer on the primary, or the failure-detection timer on any other replica. */
function withTimer(state: Replica, out: Out): Replica {
  out.clearTimer(leads(state) ? 'silence' : 'heartbeat');
  if (leads(state)) out.setTimer('heartbeat', 100 * MILLISECOND, 100 * MILLISECOND);
  else out.setTimer('silence', 500 * MILLISECOND, 1000 * MILLISECOND);
  return state;
}

function inView(state: Replica, view: number, phase: Phase, out: Out): Replica {
  if (view !== state.view) out.save({ starts: state.starts, view });
  return withTimer({ ...state, view, phase }, out);
}

// Normal operation (section 4.1 of the paper).

function onRequest(state: Replica, id: number, { client, request }: Operation, out: Out): Replica {
  const { phase, view, commit } = state;
  if (phase.status !== 'normal' || !leads(state)) return state;
  const last = state.log.findLastIndex((each) => each.client === client);
  const latest = state.log[last]?.request ?? 0;
  if (request < latest) return state;
  const log = request === latest ? state.log : [...state.log, { client, request }];
  const position = request === latest ? last + 1 : log.length;
  if (request > latest)
    broadcast(state, { kind: 'prepare', view, position, operation: { client, request }, commit }, out);
  const waiting = [...phase.waiting.filter((each) => each.position !== position), { id, position }];
  return withReplies({ ...state, log }, { ...phase, waiting }, out);
}

/** Commits the operations that a backup has acknowledged, and responds to the waiting clients. */
function withReplies(state: Replica, phase: Phase & { status: 'normal' }, out: Out): Replica {
  const commit = Math.max(state.commit, ...phase.acknowledged);
  for (const { id, position } of phase.waiting) {
    const request = state.log[position - 1]?.request ?? 0;
    if (position <= commit) out.respond(id, { kind: 'reply', request, view: state.view });
  }
  const waiting = phase.waiting.filter(({ position }) => position > commit);
  return { ...state, commit, phase: { ...phase, waiting } };
}

function onPrimary(
  state: Replica,
  message: Extract<Message, { kind: 'prepare' | 'commit' }>,
  out: Out,
): Replica {
  const { view, position } = message;
  if (view < state.view) return state;
  const isNext = message.kind === 'prepare' && position === state.log.length + 1;
  const log = isNext ? [...state.log, message.operation] : state.log;
  if (view > state.view || state.phase.status !== 'normal' || position > log.length) {
    out.send(primaryOf(view), { kind: 'get-state', view });
    return state;
  }
  if (position > message.commit) out.send(primaryOf(view), { kind: 'prepare-ok', view, position });
  return withTimer({ ...state, log, commit: Math.max(state.commit, message.commit) }, out);
}

function onPrepareOk(state: Replica, from: NodeIndex, position: number, out: Out): Replica {
  const { phase } = state;
  if (phase.status !== 'normal' || position <= (phase.acknowledged[from] ?? 0)) return state;
  return withReplies(state, { ...phase, acknowledged: phase.acknowledged.with(from, position) }, out);
}

/** Enters normal status in a view, with the log of that view's primary. */
function inNormalView(
  state: Replica,
  view: number,
  { log, commit }: Omit<Knowledge, 'normalView'>,
  out: Out,
): Replica {
  const known = { log, commit: Math.max(commit, state.commit), normalView: view };
  const next = inView(
    { ...state, ...known },
    view,
    { status: 'normal', acknowledged: [0, 0, 0], waiting: [] },
    out,
  );
  if (!leads(next) && log.length > commit)
    out.send(primaryOf(view), { kind: 'prepare-ok', view, position: log.length });
  return next;
}

// View changes (section 4.2).

function startViewChange(state: Replica, view: number, out: Out): Replica {
  const next = inView(state, view, { status: 'view-change' }, out);
  broadcast(next, { kind: 'start-view-change', view }, out);
  return next;
}

/** Sends this replica's log to the new primary, since it and the sender form a quorum for the view. */
function onStartViewChange(state: Replica, out: Out): Replica {
  const { phase, view, self } = state;
  if (phase.status !== 'view-change' || primaryOf(view) === self) return state;
  out.send(primaryOf(view), { kind: 'do-view-change', view, known: knowledgeOf(state) });
  return state;
}

/** Starts the view with the more recent log. The new primary's log and the sender's form a quorum. */
function onDoViewChange(state: Replica, other: Knowledge, out: Out): Replica {
  if (state.phase.status !== 'view-change') return state;
  const lead = other.normalView - state.normalView || other.log.length - state.log.length;
  const next = inNormalView(
    state,
    state.view,
    { log: lead > 0 ? other.log : state.log, commit: other.commit },
    out,
  );
  broadcast(next, { kind: 'start-view', view: next.view, log: next.log, commit: next.commit }, out);
  return next;
}

// Recovery (section 4.3).

function askForRecovery(state: Replica, out: Out): Replica {
  broadcast(state, { kind: 'recovery', view: state.view, nonce: state.starts }, out);
  return withTimer(state, out);
}

function onRecoveryResponse(state: Replica, from: NodeIndex, response: RecoveryResponse, out: Out): Replica {
  const { phase } = state;
  if (phase.status !== 'recovering' || response.nonce !== state.starts) return state;
  const responses = phase.responses.with(from, response);
  const given = responses.filter((each) => each !== null);
  const view = Math.max(...given.map((each) => each.view));
  const known = given.find((each) => each.view === view && each.known !== null)?.known ?? null;
  if (given.length < QUORUM || known === null) return { ...state, phase: { ...phase, responses } };
  // This replica may have agreed to a later view than the others know of.
  return view < state.view
    ? startViewChange({ ...state, ...known }, state.view, out)
    : inNormalView(state, view, known, out);
}

function receive(state: Replica, from: NodeIndex, message: Message, out: Out): Replica {
  const { view } = message;
  const isNormal = state.phase.status === 'normal';
  if (message.kind === 'recovery-response') return onRecoveryResponse(state, from, message, out);
  if (state.phase.status === 'recovering') return state;
  switch (message.kind) {
    case 'prepare':
    case 'commit':
      return onPrimary(state, message, out);
    case 'prepare-ok':
      return view === state.view ? onPrepareOk(state, from, message.position, out) : state;
    case 'get-state':
      if (view === state.view && isNormal)
        out.send(from, { kind: 'start-view', view, log: state.log, commit: state.commit });
      return state;
    case 'start-view': {
      const isOld =
        view < state.view || (view === state.view && isNormal && message.log.length <= state.log.length);
      return isOld ? state : inNormalView(state, view, message, out);
    }
    case 'start-view-change':
    case 'do-view-change': {
      if (view < state.view) return state;
      const changing = view > state.view ? startViewChange(state, view, out) : state;
      return 'known' in message
        ? onDoViewChange(changing, message.known, out)
        : onStartViewChange(changing, out);
    }
    case 'recovery': {
      const known = leads(state) ? knowledgeOf(state) : null;
      if (isNormal)
        out.send(from, { kind: 'recovery-response', view: state.view, nonce: message.nonce, known });
      return state;
    }
  }
}

/** The process of a replica. */
export const replica: Process<Types> = {
  timers: ['heartbeat', 'silence'],
  start(self, disk, _incarnation, _now, out) {
    const { starts, view } = disk.kind === 'durable' ? disk.durable : { starts: 0, view: 0 };
    out.save({ starts: starts + 1, view });
    const phase: Phase = { status: 'recovering', responses: [null, null, null] };
    const state = { self, starts: starts + 1, view, phase, log: [], commit: 0, normalView: 0 };
    return starts === 0 ? inNormalView(state, view, state, out) : askForRecovery(state, out);
  },
  step(state, input, _now, out) {
    if (input.kind === 'receive') return receive(state, input.from, input.message, out);
    if (input.kind === 'request') return onRequest(state, input.id, input.body, out);
    if (state.phase.status === 'recovering') return askForRecovery(state, out);
    if (!leads(state)) return startViewChange(state, state.view + 1, out);
    broadcast(
      state,
      { kind: 'commit', view: state.view, position: state.log.length, commit: state.commit },
      out,
    );
    return withTimer(state, out);
  },
};
