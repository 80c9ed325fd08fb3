import type { MembershipMessage } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { diskOf } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { Member, Reporter, View } from '../cluster.ts';
import { isInitialised, joinStateOf } from '../tracking/disk-state.ts';
import { memberKey } from './committed-members.ts';
import type { CommittedMembers } from './committed-members.ts';

type Durable = ClusterTypes['Durable'];

/**
 * The modulus that yields a disk's incarnation from a ticket, the member incarnation that the disk issued for
 * a join. It must equal the core's value.
 */
const TICKET_STRIDE = 2 ** 40;

/**
 * Checks join-atomic, from the nodes' disks. A node is _bound_ once it has saved its cluster's id. No fault exempts it.
 *
 * - A node is reserved for one cluster at a time, and confirms a reservation or a binding only once that is durable.
 * - It is bound once, under its reservation, after the entry that adds it is committed.
 * - Only a bound node is reported as joined, or votes, and it votes in one cluster. A definite refusal adds no member.
 * - It becomes blank again only if its cluster has removed it, and it has never voted.
 */
export class JoinAtomicity {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly committedMembers: CommittedMembers;
  /** The {@link memberKey} of each member that was ever bound, initial voters included. It never shrinks. */
  private readonly bound = new Set<string>();
  /**
   * By `node/ticket`: the cluster to which the node issued that ticket, the incarnation that it would have as
   * a member.
   */
  private readonly issuedTickets = new Map<string, number>();
  /** The keys of the members that must never be committed, because their joins were refused. */
  private readonly refused = new Set<string>();
  /** By node and disk incarnation: the cluster in which that disk is a voter. */
  private readonly votesIn = new Map<string, number>();

  constructor(view: View, report: Reporter, committedMembers: CommittedMembers) {
    this.view = view;
    this.report = report;
    this.committedMembers = committedMembers;
  }

  /** Counts join-atomic as exercised on behalf of another checker. */
  exercise(): void {
    this.report.exercise('join-atomic');
  }

  /**
   * Records that a leader has definitely refused a join after the node was reserved, and checks that the
   * member was never committed.
   */
  onRefusal(leader: number, cluster: number, node: number, ticket: number): void {
    this.report.exercise('join-atomic');
    this.refused.add(memberKey(cluster, node, ticket));
    if (this.committedMembers.wasEverMember(cluster, node, ticket))
      this.reportRefusedMember(leader, 'has refused a join that was completed', cluster, ticket);
  }

  /** Returns whether the join that would have added this member was refused. */
  isRefused(cluster: number, node: number, ticket: number): boolean {
    return this.refused.has(memberKey(cluster, node, ticket));
  }

  private reportRefusedMember(blamed: number, what: string, cluster: number, ticket: number): void {
    this.violate(blamed, what, {
      expected: 'everything as it was before the join',
      seen: `member ${ticket} committed in cluster ${cluster}`,
    });
  }

  /** Returns whether the node has ever persisted this cluster's id with this member incarnation. */
  isBound(cluster: number, node: number, incarnation: number): boolean {
    return this.bound.has(memberKey(cluster, node, incarnation));
  }

  /** Checks a save that changes which cluster a node is reserved for, or which cluster it belongs to. */
  onDurable(node: number, before: Durable | undefined, after: Durable): void {
    const was = joinStateOf(before);
    const now = joinStateOf(after);
    if (now === undefined || was === now) return;
    const held = was?.reservation ?? null;
    const holds = now.reservation;
    if (holds !== null && holds !== held) this.checkReservation(node, holds, held);
    if (now.cluster !== 0 && (was?.cluster !== now.cluster || was.ticket !== now.ticket)) {
      this.checkBinding(node, before, after);
    }
    if (was !== undefined && was.cluster !== 0 && now.cluster === 0) this.checkUnbinding(node, before);
  }

  private checkReservation(
    node: number,
    holds: { readonly cluster: number; readonly ticket: number },
    held: { readonly cluster: number; readonly expiresAt: number } | null,
  ): void {
    this.report.exercise('join-atomic');
    const { cluster, ticket } = holds;
    // The step read the clock before its save, so comparing with the current time favours the node.
    if (held !== null && held.cluster !== cluster && held.expiresAt > this.view.localClock(node)) {
      this.violate(node, 'is reserved for a second cluster', {
        expected: `cluster ${held.cluster} alone, until its reservation expires`,
        seen: `cluster ${cluster}`,
      });
    }
    const key = `${node}/${ticket}`;
    const other = this.issuedTickets.get(key);
    if (other !== undefined && other !== cluster) {
      this.violate(node, 'issues one ticket to two clusters', {
        expected: `ticket ${ticket} for cluster ${other} alone`,
        seen: `cluster ${cluster}`,
      });
    }
    this.issuedTickets.set(key, cluster);
  }

  /**
   * Checks that a node that has just persisted a cluster's id was blank, held the matching reservation, and
   * is in a committed configuration.
   */
  private checkBinding(node: number, before: Durable | undefined, after: Durable): void {
    this.report.exercise('join-atomic');
    const was = joinStateOf(before);
    const now = joinStateOf(after);
    if (now === undefined) return;
    const { cluster, ticket } = now;
    if (isInitialised(before)) {
      this.violate(node, 'is bound to a second cluster, or a second time', {
        expected: 'a blank disk',
        seen: `of cluster ${was?.cluster ?? 0} before, now of ${cluster}`,
      });
    }
    const held = was?.reservation ?? null;
    if (held?.cluster !== cluster || held.ticket !== ticket) {
      this.violate(node, 'is bound without a reservation', {
        expected: `a reservation for cluster ${cluster}, ticket ${ticket}`,
        seen: held === null ? 'none' : `cluster ${held.cluster}, ticket ${held.ticket}`,
      });
    }
    if (!this.committedMembers.wasEverMember(cluster, node, ticket)) {
      this.violate(node, 'is bound before the entry is committed', {
        expected: `member ${ticket} in a committed configuration of cluster ${cluster}`,
        seen: 'none',
      });
    }
    this.bound.add(memberKey(cluster, node, ticket));
  }

  private checkUnbinding(node: number, before: Durable | undefined): void {
    const disk = diskOf(before);
    if (disk === undefined) return;
    this.report.exercise('join-atomic');
    const { cluster, ticket, voted } = disk.membership.joining;
    if (voted || disk.raft.vote >= 0) {
      this.violate(node, 'leaves a cluster in which it has voted', {
        expected: 'to stay removed until its disk is wiped',
        seen: `blank again, having voted for ${disk.raft.vote}`,
      });
    }
    if (
      this.committedMembers.isMember(cluster, node, ticket) ||
      !this.committedMembers.wasEverMember(cluster, node, ticket)
    ) {
      this.violate(node, 'leaves a cluster that has not removed it', {
        expected: 'a committed configuration without it',
        seen: `still a member of cluster ${cluster}`,
      });
    }
  }

  /**
   * Checks that a node's confirmation to the leader, of its reservation or of having joined, matches its
   * disk.
   */
  onConfirmation(
    node: number,
    message: Extract<MembershipMessage, { kind: 'join-reserved' | 'join-bound' }>,
  ): void {
    const { cluster, ticket } = message;
    const disk = diskOf(this.view.durable(node));
    const slice = disk?.membership.joining;
    this.report.exercise('join-atomic');
    const isDurable =
      message.kind === 'join-reserved'
        ? slice?.reservation?.cluster === cluster && slice.reservation.ticket === ticket
        : disk?.raft.incarnation === ticket;
    if (isDurable) return;
    this.violate(
      node,
      `confirms its ${message.kind === 'join-reserved' ? 'reservation' : 'binding'} before it is durable`,
      {
        expected: `ticket ${ticket} of cluster ${cluster} on its disk`,
        seen: 'no such ticket',
      },
    );
  }

  /**
   * Checks a member whose addition or new suffrage has been committed. `isInitial` marks a cluster's first
   * configuration.
   */
  onMemberCommitted(cluster: number, { id, incarnation, suffrage }: Member, isInitial: boolean): void {
    if (this.isRefused(cluster, id, incarnation))
      this.reportRefusedMember(id, 'becomes a member although its join was refused', cluster, incarnation);
    if (suffrage !== 'voter') return;
    if (!isInitial) this.report.exercise('join-atomic');
    const key = `${id}/${incarnation % TICKET_STRIDE}`;
    const other = this.votesIn.get(key);
    if (other !== undefined && other !== cluster) {
      this.violate(id, 'votes in two clusters', {
        expected: `cluster ${other} alone`,
        seen: `a voter of cluster ${cluster}`,
      });
    }
    this.votesIn.set(key, cluster);
    // Initial members count as bound without a join.
    if (isInitial) this.bound.add(memberKey(cluster, id, incarnation));
    if (this.isBound(cluster, id, incarnation)) return;
    this.violate(id, 'is a voter without being bound', {
      expected: `bound to cluster ${cluster} by ticket ${incarnation}`,
      seen: 'not bound',
    });
  }

  /** Checks that a node whose join a leader reports as successful has persisted the cluster's id. */
  onJoinSuccess(leader: number, cluster: number, target: number, ticket: number): void {
    this.report.exercise('join-atomic');
    if (this.isBound(cluster, target, ticket)) return;
    this.violate(leader, `reports that ${this.view.name(target)} has joined, although it is not bound`, {
      expected: `bound to cluster ${cluster} by ticket ${ticket}`,
      seen: 'not bound',
    });
  }

  /** Reports a violation of join-atomic. `what` continues a sentence that begins with the node's name. */
  violate(
    node: number,
    what: string,
    { expected, seen }: { readonly expected: string; readonly seen: string },
  ): void {
    const message = `${this.view.name(node)} ${what}.`;
    this.report.violate('join-atomic', { node, message, expected, seen });
  }
}

type Received = Extract<MembershipMessage, { kind: 'join-bind' | 'join-release' }>;

/**
 * Checks the part of join-atomic about the end of reservations: a reservation lasts until it expires, is
 * released with its own ticket, or is replaced by a later join.
 */
export class Reservations {
  private readonly view: View;
  private readonly atomicity: JoinAtomicity;
  /**
   * By node: the local time at which the last bind request arrived. The node processes no other input until
   * the result is on its disk.
   */
  private readonly bindRequestedAt: (Micros | undefined)[] = [];
  /** The `node/cluster/ticket` keys of the reservations whose release has been delivered. */
  private readonly released = new Set<string>();

  constructor(view: View, atomicity: JoinAtomicity) {
    this.view = view;
    this.atomicity = atomicity;
  }

  /** Records the delivery of a bind request or a release to a node. */
  onDeliver(node: number, message: Received): void {
    if (message.kind === 'join-bind') this.bindRequestedAt[node] = this.view.localClock(node);
    else this.released.add(keyOf(node, message));
  }

  /** Checks the reason for which a reservation has disappeared from a node's disk. */
  onDurable(node: number, before: Durable | undefined, after: Durable): void {
    const held = joinStateOf(before)?.reservation ?? null;
    const now = joinStateOf(after);
    if (held === null || now === undefined || now.reservation === held) return;
    const clock = this.view.localClock(node);
    const { reservation } = now;
    if (now.cluster !== 0) this.checkBinding(node, held.expiresAt, this.bindRequestedAt[node] ?? clock);
    else if (reservation === null) {
      this.atomicity.exercise();
      if (held.expiresAt <= clock || this.released.has(keyOf(node, held))) return;
      this.atomicity.violate(node, 'drops a reservation that was not released', {
        expected: `ticket ${held.ticket} of cluster ${held.cluster} until it expires`,
        seen: 'no reservation any more',
      });
    } else if (reservation.cluster === held.cluster && reservation.ticket !== held.ticket) {
      if (held.expiresAt <= clock || reservation.join > held.join) return;
      this.atomicity.violate(node, 'replaces a reservation with that of an earlier join', {
        expected: `ticket ${held.ticket} of join ${held.join}`,
        seen: `ticket ${reservation.ticket} of join ${reservation.join}`,
      });
    }
  }

  private checkBinding(node: number, expiresAt: Micros, clock: Micros): void {
    this.atomicity.exercise();
    if (clock < expiresAt) return;
    this.atomicity.violate(node, 'is bound by an expired reservation', {
      expected: 'bound before the reservation expires, or not at all',
      seen: `asked to ${clock - expiresAt} µs after it expired, by its own clock`,
    });
  }
}

function keyOf(
  node: number,
  { cluster, ticket }: { readonly cluster: number; readonly ticket: number },
): string {
  return `${node}/${cluster}/${ticket}`;
}
