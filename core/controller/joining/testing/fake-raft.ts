import type { NodeId } from '../../../process/process.ts';
import type { Member, MembershipChange } from '../../../raft/index.ts';
import type { BoundRecord, ClusterId } from '../join-context.ts';

/** One log entry of the fake Raft used in the join tests. */
export interface FakeEntry {
  readonly term: number;
  readonly members: readonly Member[] | null;
  readonly record: BoundRecord | null;
  /**
   * The incarnation of the joining member for which the leader proposed this entry, or -1 if no join caused
   * the entry.
   */
  readonly ticket: number;
}

/** The state of a fake Raft on one node. Leaders replicate by copying their whole log. */
export interface FakeRaft {
  readonly cluster: ClusterId;
  readonly incarnation: number;
  log: FakeEntry[];
  commit: number;
  term: number;
  leader: NodeId;
  leads: boolean;
  removed: boolean;
}

export function blankRaft(cluster: ClusterId, incarnation: number): FakeRaft {
  return { cluster, incarnation, log: [], commit: 0, term: 0, leader: -1, leads: false, removed: false };
}

export function initialMemberRaft(
  cluster: ClusterId,
  incarnation: number,
  members: readonly Member[],
  addressOf: (node: NodeId) => string,
): FakeRaft {
  const log: FakeEntry[] = [{ term: 1, members, record: null, ticket: -1 }];
  for (const { id, incarnation: its } of members) {
    log.push({
      term: 1,
      members: null,
      record: { node: id, incarnation: its, address: addressOf(id) },
      ticket: -1,
    });
  }
  return { cluster, incarnation, log, commit: log.length, term: 1, leader: -1, leads: false, removed: false };
}

/** The latest configuration among the first `length` entries, and its index (from 1). */
export function configurationIn(
  log: readonly FakeEntry[],
  length: number,
): { readonly index: number; readonly members: readonly Member[] } {
  for (let at = length - 1; at >= 0; at -= 1) {
    const members = log[at]?.members;
    if (members !== undefined && members !== null) return { index: at + 1, members };
  }
  return { index: 0, members: [] };
}

/** Returns the members after a change. Returns null for an invalid change, and the same array for a no-op. */
export function applyChange(members: readonly Member[], change: MembershipChange): readonly Member[] | null {
  const member = members.find((each) => each.id === change.id);
  switch (change.kind) {
    case 'add':
      if (member !== undefined) return member.incarnation === change.incarnation ? members : null;
      return [...members, { id: change.id, incarnation: change.incarnation, suffrage: change.as }];
    case 'remove':
      return member === undefined ? members : members.filter((each) => each !== member);
    case 'promote':
    case 'demote': {
      if (member === undefined) return null;
      const suffrage = change.kind === 'promote' ? 'voter' : 'learner';
      return member.suffrage === suffrage
        ? members
        : members.map((each) =>
            each === member ? { id: each.id, incarnation: each.incarnation, suffrage } : each,
          );
    }
  }
}

export function mayChange(raft: FakeRaft): boolean {
  return configurationIn(raft.log, raft.log.length).index <= raft.commit && isReady(raft);
}

/** Returns whether the node is a leader that has committed an entry of its own term. */
export function isReady(raft: FakeRaft): boolean {
  return raft.leads && raft.commit > 0 && raft.log[raft.commit - 1]?.term === raft.term;
}
