import { makeState, withProposals } from '../state/constructors.ts';
import { entryAt } from '../state/log-view.ts';
import { NO_SESSION } from '../types/log.ts';
import type { Entry } from '../types/log.ts';
import type { LogIndex } from '../types/log-index.ts';
import type { MachineTypes } from '../types/machine.ts';
import { tryToApply } from '../types/pausing-machine.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import { findSession, openSession, recordResult } from '../state/session-table.ts';
import type { Proposal, RaftState, Replica } from '../types/state.ts';
import { refuse } from '../state/step-down.ts';
import { APPLY } from '../types/timers.ts';

/**
 * Applies newly committed entries after the commit index has advanced from `before`. If an earlier batch is
 * still waiting for the apply timer, the new entries wait behind it.
 */
export function applyCommitted<M extends MachineTypes>(
  state: RaftState<M>,
  before: LogIndex,
  out: RaftOutbox<M>,
): RaftState<M> {
  return state.replica.applied < before ? state : applyBatch(state, out);
}

/**
 * Applies the next batch of committed entries and responds to their proposals. Sets the apply timer if
 * entries remain.
 */
export function applyBatch<M extends MachineTypes>(state: RaftState<M>, out: RaftOutbox<M>): RaftState<M> {
  const { maxApplyBatch, applyDelay } = state.fixed.options;
  const applied = state.replica.applied;
  if (applied >= state.commit) return state;
  const last = applyDelay === 0 ? state.commit : Math.min(state.commit, applied + maxApplyBatch);
  if (last < state.commit) out.setTimer(APPLY, applyDelay, applyDelay);

  const proposals = state.role.kind === 'leader' ? state.role.proposals : NO_PROPOSALS;
  let completed = 0;
  let replica = state.replica;
  for (let index = applied + 1; index <= last; index += 1) {
    const entry = entryAt(state.durable.log, index);
    const first = completed;
    while (proposals[completed]?.index === index) completed += 1;
    const waiting = completed === first ? NO_PROPOSALS : proposals.slice(first, completed);
    replica = applyEntry(state, replica, entry, index, waiting, out);
    if (replica.applied < index) {
      completed = first;
      break;
    }
  }

  const role =
    state.role.kind === 'leader' && completed > 0
      ? withProposals(state.role, proposals.slice(completed))
      : state.role;
  return makeState({
    fixed: state.fixed,
    durable: state.durable,
    configuration: state.configuration,
    role,
    leader: state.leader,
    heardAt: state.heardAt,
    commit: state.commit,
    replica,
  });
}

const NO_PROPOSALS: readonly Proposal[] = [];

function applyEntry<M extends MachineTypes>(
  state: RaftState<M>,
  replica: Replica<M>,
  entry: Entry<M>,
  index: LogIndex,
  waiting: readonly Proposal[],
  out: RaftOutbox<M>,
): Replica<M> {
  const { machine, sessions } = replica;
  switch (entry.kind) {
    case 'noop':
      return { applied: index, machine, sessions };
    case 'configuration':
      for (const { request, tag } of waiting) out.respond(request, { kind: 'changed', tag, index });
      return { applied: index, machine, sessions };
    case 'open-session':
      for (const { request, tag } of waiting) out.respond(request, { kind: 'session', tag, session: index });
      return {
        applied: index,
        machine,
        sessions: openSession(sessions, index, state.fixed.options.maxSessions),
      };
    case 'command':
      return applyCommand(state, replica, entry, index, waiting, out);
  }
}

/** Applies a command unless its session shows that it has been applied before (dissertation, 6.3), or the machine postpones it. */
function applyCommand<M extends MachineTypes>(
  state: RaftState<M>,
  replica: Replica<M>,
  entry: Extract<Entry<M>, { kind: 'command' }>,
  index: LogIndex,
  waiting: readonly Proposal[],
  out: RaftOutbox<M>,
): Replica<M> {
  const { machine, sessions } = replica;
  if (entry.session === NO_SESSION) {
    const after = tryToApply(state.fixed.machine, machine, entry, index);
    if (after === null) return replica;
    respondWithResult(waiting, index, after.result, out);
    return { applied: index, machine: after.state, sessions };
  }
  const position = findSession(sessions, entry.session);
  const session = sessions[position];
  if (session === undefined) {
    for (const { request, tag } of waiting) refuse(out, request, tag, 'SESSION_EXPIRED', state.fixed.self);
    return { applied: index, machine, sessions };
  }
  if (entry.sequence < session.sequence) {
    for (const { request, tag } of waiting) refuse(out, request, tag, 'STALE_SEQUENCE', state.fixed.self);
    return { applied: index, machine, sessions };
  }
  // This entry is a retry of the session's last command, so the cached result is returned and nothing is
  // applied.
  if (entry.sequence === session.sequence) {
    const result = session.result;
    respondWithResult(waiting, index, result, out);
    return {
      applied: index,
      machine,
      sessions: recordResult(sessions, position, session.sequence, result, index),
    };
  }
  const applied = tryToApply(state.fixed.machine, machine, entry, index);
  if (applied === null) return replica;
  respondWithResult(waiting, index, applied.result, out);
  return {
    applied: index,
    machine: applied.state,
    sessions: recordResult(sessions, position, entry.sequence, applied.result, index),
  };
}

function respondWithResult<M extends MachineTypes>(
  waiting: readonly Proposal[],
  index: LogIndex,
  result: M['Result'] | undefined,
  out: RaftOutbox<M>,
): void {
  for (const { request, tag } of waiting) out.respond(request, { kind: 'result', tag, index, result });
}
