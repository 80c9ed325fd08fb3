import type { Micros, NodeId } from '../process/process.ts';
import { onPropose } from './clients/propose.ts';
import { onRead, serveReads } from './clients/read.ts';
import { onElectionTimer, repeatVoteRequests } from './election/election.ts';
import { onTimeoutNow, onTransfer, onTransferTimer } from './election/transfer.ts';
import { onVote, onVoteResponse } from './election/vote.ts';
import { onChange } from './membership/membership.ts';
import { onAppendResponse } from './replication/append-response.ts';
import { onAppend } from './replication/append.ts';
import { applyBatch } from './replication/apply.ts';
import { onHeartbeatTimer } from './replication/heartbeat.ts';
import { onSnapshot } from './replication/install.ts';
import { refuse } from './state/step-down.ts';
import type { MachineTypes } from './types/machine.ts';
import type { RaftMessage } from './types/message.ts';
import type { RaftInput, RaftOutbox } from './types/raft-process.ts';
import type { RaftRequest } from './types/request.ts';
import { NO_NODE } from './types/sentinels.ts';
import type { RaftState } from './types/state.ts';
import { APPLY, ELECTION, HEARTBEAT, TRANSFER } from './types/timers.ts';

/** Handles one input event of a member, and returns the next state. */
export function step<M extends MachineTypes>(
  state: RaftState<M>,
  input: RaftInput<M>,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  if (state.durable.removed) {
    if (input.kind === 'request') refuse(out, input.id, input.body.tag, 'NOT_LEADER', NO_NODE);
    return state;
  }
  switch (input.kind) {
    case 'receive':
      return onMessage(state, input.from, input.message, now, out);
    case 'timer':
      return onTimer(state, input.timer, now, out);
    case 'request':
      return onRequest(state, input.id, input.body, now, out);
  }
}

function onMessage<M extends MachineTypes>(
  state: RaftState<M>,
  from: NodeId,
  message: RaftMessage<M>,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  switch (message.kind) {
    case 'append':
      return onAppend(state, from, message, now, out);
    case 'append-response':
      return onAppendResponse(state, from, message, now, out);
    case 'vote':
      return onVote(state, from, message, now, out);
    case 'vote-response':
      return onVoteResponse(state, from, message, now, out);
    case 'snapshot':
      return onSnapshot(state, from, message, now, out);
    case 'timeout-now':
      return onTimeoutNow(state, message, now, out);
  }
}

function onTimer<M extends MachineTypes>(
  state: RaftState<M>,
  fired: number,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  switch (fired) {
    case ELECTION:
      return onElectionTimer(state, now, out);
    case HEARTBEAT:
      return state.role.kind === 'leader'
        ? onHeartbeatTimer(state, now, out)
        : repeatVoteRequests(state, out);
    case TRANSFER:
      return onTransferTimer(state, out);
    case APPLY:
      return serveReads(applyBatch(state, out), out);
    default:
      return state;
  }
}

function onRequest<M extends MachineTypes>(
  state: RaftState<M>,
  id: number,
  body: RaftRequest<M>,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  switch (body.kind) {
    case 'command':
    case 'open-session':
      return onPropose(state, id, body, now, out);
    case 'read':
      return onRead(state, id, body, now, out);
    case 'change':
      return onChange(state, id, body, now, out);
    case 'transfer':
      return onTransfer(state, id, body, out);
  }
}
