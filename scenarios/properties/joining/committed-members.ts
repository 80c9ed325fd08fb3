import type { ControllerDurable } from '../../../core/controller/index.ts';
import { committedConfiguration, configurationAt } from '../../../core/raft/index.ts';
import type { Configuration, Member, MemberState } from '../cluster.ts';
import { hasMember } from '../tracking/log-reading.ts';

/** Returns a map key that identifies a member by cluster, node and incarnation. */
export function memberKey(cluster: number, node: number, incarnation: number): string {
  return `${cluster}/${node}/${incarnation}`;
}

/** Tracks the committed members of each cluster: the current ones, and all that were ever committed. */
export class CommittedMembers {
  /**
   * By cluster: the latest configuration that any member's in-memory state shows as committed, as of its last
   * completed step.
   */
  private readonly latest = new Map<number, Configuration>();
  /** By cluster: the latest configuration that any disk shows as committed. */
  private readonly latestOnDisk = new Map<number, Configuration>();
  private readonly ever = new Set<string>();

  /**
   * Records the committed configuration on a disk. The disk can be ahead of the state that the monitor sees:
   * a step can commit a configuration, save it, send it, and save again before it completes, and receivers
   * can act on it meanwhile.
   */
  recordDisk(disk: ControllerDurable): void {
    const { joining, founding } = disk.membership;
    const cluster = joining.cluster === 0 ? (founding?.decided?.cluster ?? 0) : joining.cluster;
    const { log, snapshot } = disk.raft;
    const index = Math.max(disk.settled, snapshot.configuration.index);
    if (cluster === 0 || index <= (this.latestOnDisk.get(cluster)?.index ?? 0)) return;
    const configuration = configurationAt(log, snapshot, index);
    this.latestOnDisk.set(cluster, configuration);
    this.remember(cluster, configuration);
  }

  /**
   * Records the committed configuration in a member's state. Returns the members that this adds or gives a
   * new suffrage, and those that it removes.
   */
  recordState(
    cluster: number,
    state: MemberState,
  ): { readonly added: readonly Member[]; readonly removed: readonly Member[] } {
    const configuration = committedConfiguration(state);
    const known = this.latest.get(cluster);
    if (known !== undefined && configuration.index <= known.index) return NO_CHANGE;
    this.latest.set(cluster, configuration);
    const added: Member[] = [];
    const removed: Member[] = [];
    for (const member of configuration.members) {
      const before = known?.members.find(
        ({ id, incarnation }) => id === member.id && incarnation === member.incarnation,
      );
      if (before?.suffrage !== member.suffrage) added.push(member);
    }
    this.remember(cluster, configuration);
    for (const member of known?.members ?? [])
      if (!hasMember(configuration, member.id, member.incarnation)) removed.push(member);
    return { added, removed };
  }

  /** Returns the latest committed members of a cluster, according to the members' in-memory states. */
  members(cluster: number): readonly Member[] {
    return this.latest.get(cluster)?.members ?? [];
  }

  /** Returns whether this incarnation of the node is in the cluster's latest committed configuration. */
  isMember(cluster: number, node: number, incarnation: number): boolean {
    const inState = this.latest.get(cluster);
    const onDisk = this.latestOnDisk.get(cluster);
    const latest = (onDisk?.index ?? 0) > (inState?.index ?? 0) ? onDisk : inState;
    return latest !== undefined && hasMember(latest, node, incarnation);
  }

  /** Returns whether this incarnation of the node was ever in a committed configuration of the cluster. */
  wasEverMember(cluster: number, node: number, incarnation: number): boolean {
    return this.ever.has(memberKey(cluster, node, incarnation));
  }

  private remember(cluster: number, { members }: Configuration): void {
    for (const { id, incarnation } of members) this.ever.add(memberKey(cluster, id, incarnation));
  }
}

const NO_CHANGE = { added: [], removed: [] };
