import type { NodeId } from '../../process/process.ts';
import { assert } from '../types/invariant.ts';
import type { Term } from '../types/log.ts';
import type { MachineTypes } from '../types/machine.ts';
import type { RaftNote } from '../types/note.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import type { Refusal } from '../types/request.ts';
import { NO_NODE, NO_REQUEST, NO_VOTE } from '../types/sentinels.ts';
import type { Follower, Leader, RaftState } from '../types/state.ts';
import { HEARTBEAT, TRANSFER, armElectionTimer } from '../types/timers.ts';
import { FOLLOWER, makeDurable, makeState } from './constructors.ts';
import { hasMember } from './members.ts';

type StepDownReason = Extract<RaftNote, { kind: 'leadership-lost' }>['reason'];

/** Responds to a request with a refusal. Does nothing for `NO_REQUEST`. */
export function refuse<M extends MachineTypes>(
  out: RaftOutbox<M>,
  request: number,
  tag: number,
  reason: Refusal,
  leader: NodeId,
): void {
  if (request === NO_REQUEST) return;
  out.respond(request, { kind: 'refused', tag, reason, leader: leader === NO_NODE ? null : leader });
}

/**
 * Ends this node's leadership: responds to pending requests and resets the timers. Call this after any save
 * of the new term. `successor` is the next leader, or `NO_NODE` if it is unknown.
 */
function endLeadership<M extends MachineTypes>(
  state: RaftState<M>,
  role: Leader<M>,
  reason: StepDownReason,
  successor: NodeId,
  out: RaftOutbox<M>,
): Follower {
  out.clearTimer(HEARTBEAT);
  armElectionTimer(state.fixed.options, out);
  // A later leader may still commit a pending entry, so its outcome must be reported as unknown, not as a
  // failure.
  for (const proposal of role.proposals) {
    if (proposal.kind === 'change' && proposal.index <= state.commit) {
      // The change is committed, so its outcome is known although its entry has not been applied yet.
      out.respond(proposal.request, { kind: 'changed', tag: proposal.tag, index: proposal.index });
    } else refuse(out, proposal.request, proposal.tag, 'UNKNOWN_OUTCOME', successor);
  }
  for (const read of role.reads) refuse(out, read.request, read.tag, 'NOT_LEADER', successor);
  out.note({ kind: 'leadership-lost', term: state.durable.term, reason });
  const transfer = role.transfer;
  if (transfer === null) return FOLLOWER;
  // The higher term may be the target's: wait for its election, or for the transfer timeout.
  if (transfer.announced && reason === 'higher-term') return { kind: 'follower', transfer };
  out.clearTimer(TRANSFER);
  refuse(out, transfer.request, transfer.tag, 'TRANSFER_FAILED', successor);
  return FOLLOWER;
}

/**
 * Steps down without changing the term, which then has no leader. The vote is kept, because it was cast in this term.
 */
export function stepDown<M extends MachineTypes>(
  state: RaftState<M>,
  role: Leader<M>,
  reason: Exclude<StepDownReason, 'higher-term'>,
  out: RaftOutbox<M>,
): RaftState<M> {
  const follower = endLeadership(state, role, reason, NO_NODE, out);
  out.note({ kind: 'leader-known', term: state.durable.term, leader: NO_NODE });
  return makeState({ ...state, role: follower, leader: NO_NODE });
}

/**
 * Ends the member's current role and returns the follower role that replaces it. Call this after the new term
 * is saved.
 */
function endRole<M extends MachineTypes>(state: RaftState<M>, leader: NodeId, out: RaftOutbox<M>): Follower {
  const role = state.role;
  switch (role.kind) {
    case 'follower':
      return role;
    case 'pre-candidate':
    case 'candidate':
      armElectionTimer(state.fixed.options, out);
      return FOLLOWER;
    case 'leader':
      return endLeadership(state, role, 'higher-term', leader, out);
  }
}

/**
 * Becomes a follower with no known leader, in a higher term or after giving up a candidacy. Call after the term is
 * saved.
 */
export function becomeFollower<M extends MachineTypes>(
  state: RaftState<M>,
  term: Term,
  out: RaftOutbox<M>,
): Follower {
  const role = endRole(state, NO_NODE, out);
  if (state.leader !== NO_NODE) out.note({ kind: 'leader-known', term, leader: NO_NODE });
  return role;
}

/** Becomes the follower of `leader` in `term`, which it is not yet. Call after the term is saved. */
export function followLeader<M extends MachineTypes>(
  state: RaftState<M>,
  leader: NodeId,
  term: Term,
  out: RaftOutbox<M>,
): Follower {
  const isNewTerm = term > state.durable.term;
  assert(isNewTerm || state.role.kind !== 'leader', 'a leader hears of no other leader in its term');
  assert(isNewTerm || state.leader === NO_NODE || state.leader === leader, 'a term has one leader');
  const role = endRole(state, leader, out);
  out.note({ kind: 'leader-known', term, leader });
  const transfer = role.transfer;
  if (transfer === null) return role;
  out.clearTimer(TRANSFER);
  if (leader !== transfer.target) {
    refuse(out, transfer.request, transfer.tag, 'TRANSFER_FAILED', leader);
  } else if (transfer.request !== NO_REQUEST) {
    out.respond(transfer.request, { kind: 'transferred', tag: transfer.tag });
  }
  return FOLLOWER;
}

/**
 * Handles a response with a higher term. A leader or candidate adopts it, unless the sender is not a member: a node
 * that has missed its removal must not depose the leader. A follower waits for a message from that term's leader.
 */
export function onLaterTerm<M extends MachineTypes>(
  state: RaftState<M>,
  from: NodeId,
  response: { readonly term: Term; readonly incarnation: number },
  out: RaftOutbox<M>,
): RaftState<M> {
  const shouldAdopt =
    state.role.kind !== 'follower' && hasMember(state.configuration, from, response.incarnation);
  return shouldAdopt ? adoptTerm(state, response.term, out) : state;
}

function adoptTerm<M extends MachineTypes>(
  state: RaftState<M>,
  term: Term,
  out: RaftOutbox<M>,
): RaftState<M> {
  const before = state.durable;
  assert(term > before.term, 'terms only rise');
  const durable = makeDurable({ ...before, term, vote: NO_VOTE });
  out.save(durable);
  const role = becomeFollower(state, term, out);
  return makeState({ ...state, durable, role, leader: NO_NODE });
}
