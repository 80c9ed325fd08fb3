import type { Micros, NodeId } from '../../process/process.ts';
import { termAt } from '../state/log-view.ts';
import type { MachineTypes } from '../types/machine.ts';
import type { RaftOutbox } from '../types/raft-process.ts';
import type { RaftState } from '../types/state.ts';

/**
 * Sends the leader's commit index to one peer, without waiting for the next heartbeat. The notice is an ordinary
 * AppendEntries request without entries. Its `prevIndex` is the last entry known to match, so the peer cannot reject
 * it, and commits up to that entry at most.
 */
export function sendCommitNotice<M extends MachineTypes>(
  { role, durable: { term, log }, commit }: RaftState<M>,
  id: NodeId,
  now: Micros,
  out: RaftOutbox<M>,
): void {
  if (role.kind !== 'leader') return;
  const peer = role.progress[id];
  // The term of a compacted entry is unknown. Such a peer learns the commit index with the entries that it lacks.
  if (peer === undefined || peer.match < log.baseIndex) return;
  out.send(id, {
    kind: 'append',
    term,
    to: peer.incarnation,
    round: role.round,
    sentAt: now,
    prevIndex: peer.match,
    prevTerm: termAt(log, peer.match),
    entries: [],
    commit,
  });
}
