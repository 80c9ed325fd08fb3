import type { Fault } from '../../primitives/plan/fault-plan.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor } from '../../checks/property/property.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import { Backoffs } from './backoffs.ts';
import { hasMember } from './configuration.ts';
import { Connectivity } from './connectivity.ts';
import { appliedIndexOf, hasExited } from './member-reader.ts';
import type { Member, MemberReader } from './member-reader.ts';
import type { MemberTraits } from './member-traits.ts';
import { memberWatch } from './member-watch.ts';
import { Membership } from './membership.ts';

/** A leader, and the term that it leads. */
export interface Leadership {
  readonly node: NodeIndex;
  readonly term: bigint;
}

/** Returns the one observer of the run that has this view. Whoever reads it must list it among its `parts`. */
export type ClusterOf = (view: WorldView<ProcessTypes>) => ObservedCluster;

/** The members of one run, their connected majority and its leader. Properties, plans and the acceptance phase share it. */
export class ObservedCluster implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  readonly view: WorldView<ProcessTypes>;
  readonly reader: MemberReader;
  readonly traits: MemberTraits;
  readonly membership: Membership;
  readonly backoffs: Backoffs;
  /** The connected members that are a quorum of some configuration which may be in force, or nobody. */
  majority: readonly NodeIndex[] = [];
  /** Whether they are a quorum of each such configuration. Only then must they make progress. */
  isCertain = false;
  /** What prolongs the run at the moment. It is only shown to the user. */
  awaited: string | null = null;
  /** The members that have failed to catch up in a run that has continued. */
  private readonly stuck = new Set<NodeIndex>();
  private readonly connectivity: Connectivity;

  constructor(view: WorldView<ProcessTypes>, reader: MemberReader, traits: MemberTraits) {
    this.view = view;
    this.reader = reader;
    this.traits = traits;
    this.membership = new Membership(reader.members);
    this.connectivity = new Connectivity(view, reader.members);
    this.backoffs = new Backoffs(view, reader.members, traits.peersInBackoff);
    this.parts = [
      this.backoffs,
      memberWatch(view, reader, (node, before, after) => {
        if (after === null || this.membership.update(node, after) || before === null) this.findMajority();
      }),
    ];
  }

  onFault(fault: Fault, hasEnded: boolean): void {
    this.connectivity.onFault(fault, hasEnded);
  }

  onConditions(): void {
    this.findMajority();
  }

  /** Reads a member. Returns null if it is down, or reports nothing. */
  member(node: NodeIndex): Member | null {
    return this.reader.of(this.view, node);
  }

  isRunning(node: NodeIndex): boolean {
    const { view } = this;
    return view.isUp(node) && !view.isPaused(node) && !hasExited(view.state(node));
  }

  /** Whether another node runs, and can exchange messages with this one, however slowly. */
  reaches(node: NodeIndex, other: NodeIndex): boolean {
    const isOpen = (from: NodeIndex, to: NodeIndex): boolean => {
      const { cut, clogged } = this.view.link(from, to);
      return !cut && !clogged;
    };
    return this.isRunning(other) && (node === other || (isOpen(node, other) && isOpen(other, node)));
  }

  /** Returns the member of the majority that leads a term which a quorum has not left behind. */
  leader(): Leadership | null {
    let found: Leadership | null = null;
    for (const node of this.majority) {
      const member = this.member(node);
      if (member?.role !== 'leader' || (found !== null && found.term > member.term)) continue;
      const { term } = member;
      const loyal = this.majority.filter((other) => (this.member(other)?.term ?? 0n) <= term);
      if (this.membership.mayBeQuorum(loyal)) found = { node, term };
    }
    return found;
  }

  /** Returns the members of the majority to which a leader must replicate. A removed one need never hear of its removal. */
  replicasOf(leader: NodeIndex): readonly NodeIndex[] {
    const configuration = this.membership.seenBy(leader);
    return this.majority.filter((node) => node !== leader && hasMember(configuration, node));
  }

  /** Records that a member has not caught up in time. */
  markStuck(node: NodeIndex): void {
    this.stuck.add(node);
  }

  /** Whether a member has not caught up in time, and has not been level with a leader since. No quorum can count on it. */
  isStuck(node: NodeIndex): boolean {
    if (!this.stuck.has(node)) return false;
    const leader = this.leader()?.node;
    const [member, own] = [this.member(node), leader === undefined ? null : this.member(leader)];
    const isLevel =
      own !== null &&
      appliedIndexOf(member) >= this.membership.highestApplied &&
      member?.configuration?.key === own.configuration?.key;
    if (isLevel) this.stuck.delete(node);
    return !isLevel;
  }

  private findMajority(): void {
    const { membership } = this;
    const running = this.reader.members.filter(
      (node) => this.isRunning(node) && membership.mayBeMember(node),
    );
    const groups = this.connectivity.groupsAmong(running);
    const certain = groups.find((group) => membership.isQuorum(group));
    this.isCertain = certain !== undefined;
    this.majority = certain ?? groups.find((group) => membership.mayBeQuorum(group)) ?? [];
  }
}
