import type { MembershipMessage } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { diskOf } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import type { Member, Reporter, View } from '../cluster.ts';
import { isInitialised, sliceOf } from './initialised.ts';
import { memberKey } from './committed-members.ts';
import type { CommittedMembers } from './committed-members.ts';

type Durable = ClusterTypes['Durable'];

/** Of a ticket's number: the incarnation of the disk that gave it (see the core's tickets). */
const STRIDE = 2 ** 40;

/** join-atomic: what nodes promise, and whom they are bound to, read off their disks. */
export class Promises {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly committedMembers: CommittedMembers;
  private readonly bound = new Set<string>();
  /** The cluster that a ticket was given to, by node and ticket. */
  private readonly given = new Map<string, number>();
  /** Members that are not to be: their joins were refused. */
  private readonly refused = new Set<string>();
  /** The cluster that a disk votes in, by node and incarnation of the disk. */
  private readonly votesIn = new Map<string, number>();

  constructor(view: View, report: Reporter, committedMembers: CommittedMembers) {
    this.view = view;
    this.report = report;
    this.committedMembers = committedMembers;
  }

  /** Something of it was tried elsewhere. */
  exercise(): void {
    this.report.exercise('join-atomic');
  }

  /** A leader has refused a join for certain after this ticket was given: nothing may come of it, or have come. */
  refuses(leader: number, cluster: number, node: number, ticket: number): void {
    this.report.exercise('join-atomic');
    this.refused.add(memberKey(cluster, node, ticket));
    if (this.committedMembers.had(cluster, node, ticket))
      this.comesOfRefusal(leader, 'has refused a join that was completed', cluster, ticket);
  }

  /** Whether a join was refused by which this member would have become one. */
  isRefused(cluster: number, node: number, ticket: number): boolean {
    return this.refused.has(memberKey(cluster, node, ticket));
  }

  private comesOfRefusal(blamed: number, what: string, cluster: number, ticket: number): void {
    this.violate(blamed, what, {
      expected: 'everything as it was before the join',
      seen: `member ${ticket} committed in cluster ${cluster}`,
    });
  }

  /** Whether that member's node has ever been bound. */
  isBound(cluster: number, node: number, incarnation: number): boolean {
    return this.bound.has(memberKey(cluster, node, incarnation));
  }

  /** A disk image is another. */
  saved(node: number, before: Durable | undefined, after: Durable): void {
    const was = sliceOf(before);
    const now = sliceOf(after);
    if (now === undefined || was === now) return;
    const held = was?.reservation ?? null;
    const holds = now.reservation;
    if (holds !== null && holds !== held) this.reserves(node, holds, held);
    if (now.cluster !== 0 && (was?.cluster !== now.cluster || was.ticket !== now.ticket)) {
      this.binds(node, before, after);
    }
    if (was !== undefined && was.cluster !== 0 && now.cluster === 0) this.unbinds(node, before);
  }

  private reserves(
    node: number,
    holds: { readonly cluster: number; readonly ticket: number },
    held: { readonly cluster: number; readonly expiresAt: number } | null,
  ): void {
    this.report.exercise('join-atomic');
    const { cluster, ticket } = holds;
    // The step that saved it read the clock before the save.
    if (held !== null && held.cluster !== cluster && held.expiresAt > this.view.localClock(node)) {
      this.violate(node, 'is reserved for a second cluster', {
        expected: `cluster ${held.cluster} alone, until its reservation expires`,
        seen: `cluster ${cluster}`,
      });
    }
    const key = `${node}/${ticket}`;
    const other = this.given.get(key);
    if (other !== undefined && other !== cluster) {
      this.violate(node, 'issues one ticket to two clusters', {
        expected: `ticket ${ticket} for cluster ${other} alone`,
        seen: `cluster ${cluster}`,
      });
    }
    this.given.set(key, cluster);
  }

  private binds(node: number, before: Durable | undefined, after: Durable): void {
    this.report.exercise('join-atomic');
    const was = sliceOf(before);
    const now = sliceOf(after);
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
    if (!this.committedMembers.had(cluster, node, ticket)) {
      this.violate(node, 'is bound before the entry is committed', {
        expected: `member ${ticket} in a committed configuration of cluster ${cluster}`,
        seen: 'none',
      });
    }
    this.bound.add(memberKey(cluster, node, ticket));
  }

  private unbinds(node: number, before: Durable | undefined): void {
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
      this.committedMembers.has(cluster, node, ticket) ||
      !this.committedMembers.had(cluster, node, ticket)
    ) {
      this.violate(node, 'leaves a cluster that has not removed it', {
        expected: 'a committed configuration without it',
        seen: `still a member of cluster ${cluster}`,
      });
    }
  }

  /** A node says that it is reserved, or bound. */
  says(node: number, message: Extract<MembershipMessage, { kind: 'join-reserved' | 'join-bound' }>): void {
    const { cluster, ticket } = message;
    const disk = diskOf(this.view.durable(node));
    const slice = disk?.membership.joining;
    this.report.exercise('join-atomic');
    const keeps =
      message.kind === 'join-reserved'
        ? slice?.reservation?.cluster === cluster && slice.reservation.ticket === ticket
        : disk?.raft.incarnation === ticket;
    if (keeps) return;
    this.violate(node, `sends ${message.kind} before that is durable`, {
      expected: `ticket ${ticket} of cluster ${cluster} on its disk`,
      seen: 'no such ticket',
    });
  }

  /** It is committed that this member is one, or has another suffrage. */
  committed(cluster: number, { id, incarnation, suffrage }: Member, first: boolean): void {
    if (this.isRefused(cluster, id, incarnation))
      this.comesOfRefusal(id, 'becomes a member although its join was refused', cluster, incarnation);
    if (suffrage !== 'voter') return;
    if (!first) this.report.exercise('join-atomic');
    const key = `${id}/${incarnation % STRIDE}`;
    const other = this.votesIn.get(key);
    if (other !== undefined && other !== cluster) {
      this.violate(id, 'votes in two clusters', {
        expected: `cluster ${other} alone`,
        seen: `a voter of cluster ${cluster}`,
      });
    }
    this.votesIn.set(key, cluster);
    // Whom a cluster begins with has joined nothing.
    if (first) this.bound.add(memberKey(cluster, id, incarnation));
    if (this.isBound(cluster, id, incarnation)) return;
    this.violate(id, 'is a voter without being bound', {
      expected: `bound to cluster ${cluster} by ticket ${incarnation}`,
      seen: 'not bound',
    });
  }

  /** A leader says that a join has succeeded. */
  joined(leader: number, cluster: number, target: number, ticket: number): void {
    this.report.exercise('join-atomic');
    if (this.isBound(cluster, target, ticket)) return;
    this.violate(leader, `calls ${this.view.name(target)} joined, which is not bound`, {
      expected: `bound to cluster ${cluster} by ticket ${ticket}`,
      seen: 'not bound',
    });
  }

  /** Something else about a join is half done. */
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

/** What becomes of reservations, a part of join-atomic: each is good until its time is over, and nothing but its own ticket ends it. */
export class Reservations {
  private readonly view: View;
  private readonly promises: Promises;
  /** By node: its own clock when it was last asked to bind itself. No input comes in until what follows is on the disk. */
  private readonly askedAt: (Micros | undefined)[] = [];
  /** By node, cluster and ticket: it has been told that its reservation is of no use any more. */
  private readonly released = new Set<string>();

  constructor(view: View, promises: Promises) {
    this.view = view;
    this.promises = promises;
  }

  /** A leader's word on a reservation is handed to its node. */
  heard(node: number, message: Received): void {
    if (message.kind === 'join-bind') this.askedAt[node] = this.view.localClock(node);
    else this.released.add(keyOf(node, message));
  }

  /** A disk image is another. */
  saved(node: number, before: Durable | undefined, after: Durable): void {
    const held = sliceOf(before)?.reservation ?? null;
    const now = sliceOf(after);
    if (held === null || now === undefined || now.reservation === held) return;
    const clock = this.view.localClock(node);
    const { reservation } = now;
    if (now.cluster !== 0) this.binds(node, held.expiresAt, this.askedAt[node] ?? clock);
    else if (reservation === null) {
      this.promises.exercise();
      if (held.expiresAt <= clock || this.released.has(keyOf(node, held))) return;
      this.promises.violate(node, 'drops a reservation that was not released', {
        expected: `ticket ${held.ticket} of cluster ${held.cluster} until its time is over`,
        seen: 'no reservation any more',
      });
    } else if (reservation.cluster === held.cluster && reservation.ticket !== held.ticket) {
      if (held.expiresAt <= clock || reservation.join > held.join) return;
      this.promises.violate(node, 'drops a reservation for that of an earlier join', {
        expected: `ticket ${held.ticket} of join ${held.join}`,
        seen: `ticket ${reservation.ticket} of join ${reservation.join}`,
      });
    }
  }

  private binds(node: number, expiresAt: Micros, clock: Micros): void {
    this.promises.exercise();
    if (clock < expiresAt) return;
    this.promises.violate(node, 'is bound by an expired reservation', {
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
