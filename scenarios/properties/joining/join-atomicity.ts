import type { ControllerDurable, JoinDurable } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { diskOf } from '../../nodes/raft-cluster/types.ts';
import { Checker } from '../checker.ts';
import type { NodeDisk, Payload } from '../cluster.ts';
import { isInitialised, joinStateOf } from '../tracking/disk-state.ts';
import { CommittedMembers, binds, memberKey } from './committed-members.ts';

type Reservation = NonNullable<JoinDurable['reservation']>;

/** A _ticket_ is the member incarnation that a disk issues for a join. Modulo this number, it is the disk's incarnation. */
const TICKET_STRIDE = 2 ** 40;

/**
 * Checks join-atomic, from the nodes' disks. No fault exempts it.
 *
 * - A node is reserved for one cluster at a time, and confirms a reservation or a binding only once that is durable.
 * - A reservation lasts until it expires, is released with its own ticket, or is replaced by a later join.
 * - A node is bound once, under its reservation, after the entry that adds it is committed.
 * - Only a bound node votes, and it votes in one cluster.
 * - It becomes blank again only if its cluster has removed it, and it has never voted.
 */
export class JoinAtomicity extends Checker {
  readonly stepsOf = ['raft'];
  readonly sendsOf = ['join-reserved', 'join-bound'];
  readonly deliversOf = ['join-bind', 'join-release'];
  private readonly members = this.shared(CommittedMembers);
  /** By `node/ticket`: the cluster to which the node has issued that ticket. */
  private readonly issuedTickets = new Map<string, number>();
  /** By `node/disk`: the cluster in which that disk is a voter. */
  private readonly votesIn = new Map<string, number>();
  /** By node: the local time at which the last bind request arrived. It takes no other input until it has saved the result. */
  private readonly bindRequestedAt = new Map<number, Micros>();
  /** The {@link memberKey} of each reservation whose release has been delivered. */
  private readonly released = new Set<string>();

  onDeliver(_from: number, node: number, payload: Payload): void {
    if (payload.kind === 'join-bind') this.bindRequestedAt.set(node, this.view.localClock(node));
    else if (payload.kind === 'join-release')
      this.released.add(memberKey(payload.cluster, node, payload.ticket));
  }

  onDurable(node: number, before: NodeDisk | undefined, after: NodeDisk): void {
    const [disk, is] = [diskOf(before), joinStateOf(after)];
    const was = disk?.membership.joining;
    if (is === undefined || was === is) return;
    const held = was?.reservation ?? null;
    if (is.reservation !== null && is.reservation !== held) this.checkReservation(node, is.reservation, held);
    if (binds(was, is)) this.checkBinding(node, disk, is);
    if (disk !== undefined && was?.cluster !== 0 && is.cluster === 0) this.checkUnbinding(node, disk);
    if (held !== null && is.reservation !== held) this.checkEndOfReservation(node, held, is);
  }

  onSend(node: number, _to: number, payload: Payload): void {
    if (payload.kind !== 'join-reserved' && payload.kind !== 'join-bound') return;
    this.report.exercise('join-atomic');
    const { kind, cluster, ticket } = payload;
    const disk = diskOf(this.view.durable(node));
    const held = disk?.membership.joining.reservation;
    const isReserved = held?.cluster === cluster && held.ticket === ticket;
    if (kind === 'join-reserved' ? isReserved : disk?.raft.incarnation === ticket) return;
    const deed = `confirms its ${kind === 'join-reserved' ? 'reservation' : 'binding'} before it is durable`;
    this.fail(node, deed, `ticket ${ticket} of cluster ${cluster} on its disk`, 'no such ticket');
  }

  /** Checks the voters that the step has committed. */
  onStep(): void {
    if (this.members.commit === null) return;
    const { cluster, added, isInitial } = this.members.commit;
    for (const { id, incarnation } of added.filter(({ suffrage }) => suffrage === 'voter')) {
      if (!isInitial) this.report.exercise('join-atomic');
      const other = this.votesIn.getOrInsert(`${id}/${incarnation % TICKET_STRIDE}`, cluster);
      if (other !== cluster)
        this.fail(id, 'votes in two clusters', `cluster ${other} alone`, `a voter of cluster ${cluster}`);
      const expected = `bound to cluster ${cluster} by ticket ${incarnation}`;
      if (!this.members.isBound(cluster, id, incarnation))
        this.fail(id, 'is a voter without being bound', expected, 'not bound');
    }
  }

  private checkReservation(node: number, { cluster, ticket }: Reservation, held: Reservation | null): void {
    this.report.exercise('join-atomic');
    // The step read the clock before its save, so comparing with the current time favours the node.
    if (held !== null && held.cluster !== cluster && held.expiresAt > this.view.localClock(node)) {
      const expected = `cluster ${held.cluster} alone, until its reservation expires`;
      this.fail(node, 'is reserved for a second cluster', expected, `cluster ${cluster}`);
    }
    const other = this.issuedTickets.getOrInsert(`${node}/${ticket}`, cluster);
    const expected = `ticket ${ticket} for cluster ${other} alone`;
    if (other !== cluster)
      this.fail(node, 'issues one ticket to two clusters', expected, `cluster ${cluster}`);
  }

  private checkBinding(
    node: number,
    before: ControllerDurable | undefined,
    { cluster, ticket }: JoinDurable,
  ): void {
    this.report.exercise('join-atomic');
    const { cluster: earlier = 0, reservation: held = null } = before?.membership.joining ?? {};
    if (isInitialised(before)) {
      const seen = `of cluster ${earlier} before, now of ${cluster}`;
      this.fail(node, 'is bound to a second cluster, or a second time', 'a blank disk', seen);
    }
    if (held?.cluster !== cluster || held.ticket !== ticket) {
      const expected = `a reservation for cluster ${cluster}, ticket ${ticket}`;
      const seen = held === null ? 'none' : `cluster ${held.cluster}, ticket ${held.ticket}`;
      this.fail(node, 'is bound without a reservation', expected, seen);
    }
    if (this.members.wasEverMember(cluster, node, ticket)) return;
    const expected = `member ${ticket} in a committed configuration of cluster ${cluster}`;
    this.fail(node, 'is bound before the entry is committed', expected, 'none');
  }

  private checkUnbinding(node: number, { raft, membership }: ControllerDurable): void {
    this.report.exercise('join-atomic');
    const { cluster, ticket, voted } = membership.joining;
    if (voted || raft.vote >= 0) {
      const expected = 'to stay removed until its disk is wiped';
      const seen = `blank again, having voted for ${raft.vote}`;
      this.fail(node, 'leaves a cluster in which it has voted', expected, seen);
    }
    const { members } = this;
    if (members.wasEverMember(cluster, node, ticket) && !members.isMember(cluster, node, ticket)) return;
    const seen = `still a member of cluster ${cluster}`;
    this.fail(node, 'leaves a cluster that has not removed it', 'a committed configuration without it', seen);
  }

  private checkEndOfReservation(
    node: number,
    held: Reservation,
    { cluster, reservation }: JoinDurable,
  ): void {
    const clock = this.view.localClock(node);
    if (cluster !== 0 || reservation === null) this.report.exercise('join-atomic');
    if (cluster !== 0) {
      const late = (this.bindRequestedAt.get(node) ?? clock) - held.expiresAt;
      const expected = 'bound before the reservation expires, or not at all';
      const seen = `asked to ${late} µs after it expired, by its own clock`;
      if (late >= 0) this.fail(node, 'is bound by an expired reservation', expected, seen);
    } else if (reservation === null) {
      if (held.expiresAt <= clock || this.released.has(memberKey(held.cluster, node, held.ticket))) return;
      const expected = `ticket ${held.ticket} of cluster ${held.cluster} until it expires`;
      this.fail(node, 'drops a reservation that was not released', expected, 'no reservation any more');
    } else if (reservation.cluster === held.cluster && reservation.ticket !== held.ticket) {
      if (held.expiresAt <= clock || reservation.join > held.join) return;
      const format = ({ ticket, join }: Reservation): string => `ticket ${ticket} of join ${join}`;
      this.fail(
        node,
        'replaces a reservation with that of an earlier join',
        format(held),
        format(reservation),
      );
    }
  }

  private fail(node: number, deed: string, expected: string, seen: string): void {
    this.blame('join-atomic', node, deed, { expected, seen });
  }
}
