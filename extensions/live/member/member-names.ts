import type { MachineTypes, RaftState } from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import { nodeNumber } from '../identity/node-number.ts';
import { listedMembers } from './listed-members.ts';

/** The names of a member's peers by node number: those in its settings, and those of all peers that have connected. */
export class MemberNames {
  private readonly names = new Map<NodeIndex, string>();
  private readonly stored: (node: NodeIndex) => string | undefined;

  /** `stored` returns a name from the member's address book. */
  constructor(listed: Iterable<string>, stored: (node: NodeIndex) => string | undefined) {
    this.stored = stored;
    for (const name of listed) this.add(name);
  }

  add(name: string): void {
    this.names.set(nodeNumber(name), name);
  }

  /** Returns the name of a node that is in the settings or has connected, or else null. */
  find(node: NodeIndex): string | null {
    return this.names.get(node) ?? null;
  }

  /** Returns a node's name for messages and lists, or its number if the name is unknown. */
  of(node: NodeIndex): string {
    return this.names.get(node) ?? this.stored(node) ?? `node ${node}`;
  }

  /** Returns the names of the voters, or of the other members. There are none before the member has started. */
  inConfiguration<M extends MachineTypes>(
    raft: RaftState<M> | undefined,
    areVoters: boolean,
  ): readonly string[] {
    if (raft === undefined) return [];
    const { configuration, fixed, durable } = raft;
    return listedMembers(configuration.members, { id: fixed.self, incarnation: durable.incarnation })
      .filter(({ suffrage }) => (suffrage === 'voter') === areVoters)
      .map(({ id }) => this.of(id));
  }
}
