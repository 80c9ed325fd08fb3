import type { Micros } from '../../process/process.ts';
import { advanceCommit } from '../replication/commit.ts';
import { sendNewEntries } from '../replication/replicate.ts';
import { saveLog, withLog } from '../replication/snapshot.ts';
import { makeLeader, makeState, withProposals, withRole } from '../state/constructors.ts';
import { appendEntry, entryAt, lastIndex } from '../state/log-view.ts';
import { configurationOfEntry } from '../state/members.ts';
import { peersAfterChange } from '../state/peers.ts';
import { quorumSentAt, quorumSize } from '../state/quorum.ts';
import { refuse } from '../state/step-down.ts';
import type { Configuration } from '../types/configuration.ts';
import { NO_SESSION } from '../types/log.ts';
import type { Durable, Entry, Log, Term } from '../types/log.ts';
import type { MachineTypes } from '../types/machine.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import type { RaftRequest } from '../types/request.ts';
import { NOT_FOUND, NO_CLIENT, NO_REQUEST, NO_TAG } from '../types/sentinels.ts';
import type { Requester, Leader, Proposal, RaftState } from '../types/state.ts';

type ClientProposal<M extends MachineTypes> = Extract<RaftRequest<M>, { kind: 'command' | 'open-session' }>;

/**
 * Handles a client's command or session request. A retry waits for the pending entry instead of appending another.
 * Otherwise clients that retry faster than a backlogged log responds would sustain the backlog long after its cause
 * is gone.
 */
export function onPropose<M extends MachineTypes>(
  state: RaftState<M>,
  id: number,
  request: ClientProposal<M>,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  const role = state.role;
  if (role.kind !== 'leader') {
    refuse(out, id, request.tag, 'NOT_LEADER', state.leader);
    return state;
  }
  if (role.transfer !== null || role.proposals.length >= state.fixed.options.maxPending) {
    refuse(out, id, request.tag, 'BUSY', state.leader);
    return state;
  }
  const at = findRetriedProposal(role.proposals, request, state.durable.log);
  const pending = role.proposals[at];
  if (pending !== undefined) {
    const { index, kind, client = NO_CLIENT } = pending;
    const waiting: Proposal = { index, request: id, tag: request.tag, client, kind };
    return withRole(state, withProposals(role, role.proposals.toSpliced(at + 1, 0, waiting)));
  }
  const requester = { request: id, tag: request.tag, client: clientOf(request) };
  return appendAsLeader(state, role, entryFor(request, state.durable.term), requester, now, out);
}

function clientOf<M extends MachineTypes>(request: ClientProposal<M>): number {
  return request.kind === 'open-session' ? (request.client ?? NO_CLIENT) : NO_CLIENT;
}

/**
 * Returns the position in `proposals` of the last pending proposal that this request retries, or `NOT_FOUND`.
 */
function findRetriedProposal<M extends MachineTypes>(
  proposals: readonly Proposal[],
  request: ClientProposal<M>,
  log: Log<M>,
): number {
  if (request.kind === 'open-session') {
    const client = clientOf(request);
    return client === NO_CLIENT ? NOT_FOUND : proposals.findLastIndex((each) => each.client === client);
  }
  const { session, sequence } = request;
  if (session === NO_SESSION) return NOT_FOUND;
  return proposals.findLastIndex(({ kind, index }) => {
    if (kind !== 'command') return false;
    const entry = entryAt(log, index);
    return entry.kind === 'command' && entry.session === session && entry.sequence === sequence;
  });
}

function entryFor<M extends MachineTypes>(request: ClientProposal<M>, term: Term): Entry<M> {
  if (request.kind === 'open-session') return { kind: 'open-session', term };
  const { session, sequence, command, version } = request;
  const plain = { kind: 'command', term, session, sequence, command } as const;
  return version === undefined ? plain : { ...plain, version };
}

/**
 * Appends commands that this member proposes itself, with one append and one save. Does nothing unless the
 * member is the leader (see {@link RaftProcess.propose}).
 */
export function proposeOwn<M extends MachineTypes>(
  state: RaftState<M>,
  commands: readonly M['Command'][],
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  const role = state.role;
  if (role.kind !== 'leader' || role.transfer !== null || commands.length === 0) return state;
  const term = state.durable.term;
  let log = state.durable.log;
  for (const command of commands) {
    log = appendEntry(log, { kind: 'command', term, session: NO_SESSION, sequence: 0, command });
  }
  return replicateAndSave(
    state,
    role,
    { log, configuration: state.configuration, proposals: role.proposals },
    now,
    out,
  );
}

/**
 * The placeholder requester of an entry that the leader appends on its own initiative. No response is sent
 * for such an entry.
 */
export const NO_REQUESTER = {
  request: NO_REQUEST,
  tag: NO_TAG,
  client: NO_CLIENT,
} as const satisfies Requester;

/**
 * Appends an entry to the leader's log. The leader sends the entry to its peers, saves it, and only then
 * counts its own copy towards the quorum.
 */
export function appendAsLeader<M extends MachineTypes>(
  state: RaftState<M>,
  role: Leader<M>,
  entry: Entry<M>,
  requester: Requester,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  const log = appendEntry(state.durable.log, entry);
  const index = lastIndex(log);
  const configuration =
    entry.kind === 'configuration' ? configurationOfEntry(entry, index) : state.configuration;
  const { request, tag, client = NO_CLIENT } = requester;
  const proposal: Proposal = { index, request, tag, client, kind: proposalKind(entry) };
  const proposals = requester === NO_REQUESTER ? role.proposals : [...role.proposals, proposal];
  return replicateAndSave(state, role, { log, configuration, proposals }, now, out);
}

/** The parts of a leader's state that change when it appends an entry. */
interface Appended<M extends MachineTypes> {
  readonly log: Durable<M>['log'];
  readonly configuration: Configuration;
  readonly proposals: Leader<M>['proposals'];
}

/**
 * Replicates and saves the leader's extended log, puts `configuration` into effect, and advances the commit
 * index if possible.
 */
function replicateAndSave<M extends MachineTypes>(
  state: RaftState<M>,
  role: Leader<M>,
  { log, configuration, proposals }: Appended<M>,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  const fixed = state.fixed;
  const before = state.durable;
  const reconfigured = configuration !== state.configuration;
  const peers = reconfigured
    ? peersAfterChange(
        state.configuration,
        configuration,
        role.progress,
        configuration.index,
        fixed.self,
        now,
      )
    : role.progress;
  const context = {
    options: fixed.options,
    term: before.term,
    round: role.round,
    sentAt: now,
    log,
    snapshot: before.snapshot,
    commit: state.commit,
  };
  // Sending before saving lets the leader write to its disk in parallel with its peers (dissertation,
  // 10.2.1).
  const progress = sendNewEntries(context, peers, out);
  const durable = withLog(state, { term: before.term, vote: before.vote, log, removed: before.removed });
  saveLog(before, durable, out);
  if (reconfigured) out.note({ kind: 'configuration', configuration, committed: false });
  // A new configuration has different quorums, so the quorum contact on which the lease rests is recomputed.
  // The only voter renews it with each entry, because its heartbeat timer may wait behind many saves.
  const hasNewContact = reconfigured || quorumSize(configuration) === 1;
  const nextRole = makeLeader({
    progress,
    firstIndex: role.firstIndex,
    electedAt: role.electedAt,
    round: role.round,
    quorumSentAt: hasNewContact ? quorumSentAt(configuration, progress, fixed.self, now) : role.quorumSentAt,
    transfer: role.transfer,
    leaseForfeited: role.leaseForfeited,
    proposals,
    reads: role.reads,
  });
  return advanceCommit(
    makeState({
      fixed,
      durable,
      configuration,
      role: nextRole,
      leader: state.leader,
      heardAt: state.heardAt,
      commit: state.commit,
      replica: state.replica,
    }),
    now,
    out,
  );
}

function proposalKind<M extends MachineTypes>(entry: Entry<M>): Proposal['kind'] {
  switch (entry.kind) {
    case 'command':
    case 'open-session':
      return entry.kind;
    case 'configuration':
      return 'change';
    case 'noop':
      return 'command';
  }
}
