/*
 * A follower that has forwarded a write or a membership change responds to its client only when it knows that entry
 * to be committed. Raft would tell it with the next append, which on an idle cluster is the next heartbeat. So the
 * leader sends its commit index to such a follower as soon as the follower has acknowledged the entry.
 */

import type { Micros, NodeId } from '../../process/process.ts';
import { sendCommitNotice } from '../../raft/index.ts';
import type { LogIndex, RaftOutbox, RaftState } from '../../raft/index.ts';
import type { ControllerMessage } from '../message.ts';
import type { Replicated } from '../replicated/replicated.ts';
import { writtenAt } from './client-forwarding.ts';

/** A committed entry for which a follower waits. */
export interface AwaitedCommit {
  readonly node: NodeId;
  readonly index: LogIndex;
}

/** Returns the index of the entry whose commit the receiver of this message will wait for, or 0 if there is none. */
export function awaitedIndex(message: ControllerMessage): LogIndex {
  if (message.kind === 'forward-response') return writtenAt(message.response);
  return message.kind === 'operate-done' || message.kind === 'join-done' ? message.index : 0;
}

/**
 * Sends one notice to each follower that has acknowledged an entry for which it waits. Returns the commits that are
 * still awaited, or undefined if there are none. It runs at the end of a step.
 */
export function announceCommits(
  awaited: readonly AwaitedCommit[],
  raft: RaftState<Replicated>,
  now: Micros,
  out: RaftOutbox<Replicated>,
): readonly AwaitedCommit[] | undefined {
  if (raft.role.kind !== 'leader') return undefined;
  const remaining: AwaitedCommit[] = [];
  const notified: NodeId[] = [];
  for (const each of awaited) {
    const peer = raft.role.progress[each.node];
    if (peer === undefined) continue;
    if (peer.match < each.index) {
      remaining.push(each);
    } else if (!notified.includes(each.node)) {
      notified.push(each.node);
      sendCommitNotice(raft, each.node, now, out);
    }
  }
  if (remaining.length === 0) return undefined;
  // A follower that forwards requests but acknowledges nothing must not make the list grow without bound.
  return remaining.length === awaited.length && awaited.length <= raft.fixed.options.maxPending
    ? awaited
    : remaining.slice(-raft.fixed.options.maxPending);
}
