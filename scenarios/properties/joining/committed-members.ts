import type { ControllerDurable, JoinDurable } from '../../../core/controller/index.ts';
import { committedConfiguration, configurationAt } from '../../../core/raft/index.ts';
import { asController, diskOf } from '../../nodes/raft-cluster/types.ts';
import { Checker } from '../checker.ts';
import type { Configuration, Member, MemberState, NodeDisk, NodeState } from '../cluster.ts';
import { hasMember, memberOf } from '../tracking/log-reading.ts';

/** Returns a map key that identifies a member by cluster, node and incarnation. */
export function memberKey(cluster: number, node: number, incarnation: number): string {
  return `${cluster}/${node}/${incarnation}`;
}

/** Returns whether a save _binds_ a node: it gives the disk a cluster's id, with the ticket that is its incarnation there. */
export function binds(was: JoinDurable | undefined, is: JoinDurable): boolean {
  return is.cluster !== 0 && (was?.cluster !== is.cluster || was.ticket !== is.ticket);
}

/** A configuration that a member is the first to show as committed. `added` includes the members with a new suffrage. */
interface Commit {
  readonly cluster: number;
  readonly isInitial: boolean;
  readonly added: readonly Member[];
  readonly removed: readonly Member[];
}

/** Tracks the members of each cluster: the current ones, all that were ever committed, and all that were ever bound. */
export class CommittedMembers extends Checker {
  readonly stepsOf = ['raft'];
  /** What the current step has committed, or null. */
  commit: Commit | null = null;
  /** By cluster: the latest configuration that any member's state shows as committed, and the same for any disk. */
  private readonly latest = new Map<number, Configuration>();
  private readonly latestOnDisk = new Map<number, Configuration>();
  private readonly ever = new Set<string>();
  private readonly bound = new Set<string>();

  onDurable(node: number, before: NodeDisk | undefined, after: NodeDisk): void {
    const [was, is] = [diskOf(before), diskOf(after)];
    if (is === undefined) return;
    if (was?.settled !== is.settled || was.raft.snapshot !== is.raft.snapshot) this.recordDisk(is);
    const { joining } = is.membership;
    if (binds(was?.membership.joining, joining))
      this.bound.add(memberKey(joining.cluster, node, joining.ticket));
  }

  onStep(_node: number, before: NodeState | undefined, after: NodeState): void {
    const [was, is] = [asController(before)?.raft, asController(after)];
    this.commit = null;
    if (is === undefined || is.cluster === 0) return;
    if (was?.commit !== is.raft.commit || was.configuration !== is.raft.configuration)
      this.commit = this.recordState(is.cluster, is.raft);
  }

  /**
   * The disk can be ahead of the state that the monitor sees: a step can commit a configuration, save it, send it, and
   * save again before it completes, and receivers can act on it meanwhile.
   */
  private recordDisk(disk: ControllerDurable): void {
    const { joining, founding } = disk.membership;
    const cluster = joining.cluster === 0 ? (founding?.decided?.cluster ?? 0) : joining.cluster;
    const { log, snapshot } = disk.raft;
    const index = Math.max(disk.settled, snapshot.configuration.index);
    if (cluster === 0 || index <= (this.latestOnDisk.get(cluster)?.index ?? 0)) return;
    const configuration = configurationAt(log, snapshot, index);
    this.latestOnDisk.set(cluster, configuration);
    this.remember(cluster, configuration);
  }

  private recordState(cluster: number, state: MemberState): Commit | null {
    const configuration = committedConfiguration(state);
    const known = this.latest.get(cluster) ?? { index: -1, members: [] };
    if (configuration.index <= known.index) return null;
    this.latest.set(cluster, configuration);
    this.remember(cluster, configuration);
    const isInitial = known.members.length === 0;
    const added = configuration.members.filter(({ id, incarnation, suffrage }) => {
      const before = memberOf(known, id);
      return before?.incarnation !== incarnation || before.suffrage !== suffrage;
    });
    // Initial voters count as bound without a join.
    for (const { id, incarnation, suffrage } of added)
      if (isInitial && suffrage === 'voter') this.bound.add(memberKey(cluster, id, incarnation));
    const removed = known.members.filter(({ id, incarnation }) => !hasMember(configuration, id, incarnation));
    return { cluster, isInitial, added, removed };
  }

  /** Returns the latest committed members of a cluster, according to the members' in-memory states. */
  of(cluster: number): readonly Member[] {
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

  /** Returns whether the node was ever bound to the cluster as this incarnation. */
  isBound(cluster: number, node: number, incarnation: number): boolean {
    return this.bound.has(memberKey(cluster, node, incarnation));
  }

  private remember(cluster: number, { members }: Configuration): void {
    for (const { id, incarnation } of members) this.ever.add(memberKey(cluster, id, incarnation));
  }
}
