import { SECOND } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import { isMajority } from '../availability/majority.ts';
import { isLivenessChecked, longestRoundTrip } from '../bounds.ts';
import { Checker } from '../checker.ts';
import type { Member, MemberState, NodeDisk, NodeState, Payload } from '../cluster.ts';
import type { Wait } from '../time/waits.ts';
import { joinStateOf } from '../tracking/disk-state.ts';
import { Leaders, currentLeader } from '../tracking/leaders.ts';
import { entryOf, lastIndexOf } from '../tracking/log-reading.ts';
import { CommittedMembers, memberKey } from './committed-members.ts';

/** The number of round trips that the deadlines allow for. */
const ROUND_TRIPS = 5;

/** The true time between two checks of a join that is neither completed nor undone. */
const CHECK_INTERVAL = SECOND;

/** A reservation on a node's disk, with the true and the local time at which it was granted. */
interface HeldReservation {
  readonly ticket: number;
  readonly since: Micros;
  readonly sinceLocal: Micros;
}

/**
 * Checks join-settles: a join that has begun is completed or undone.
 *
 * - A reservation ends when it expires. Only the node's own downtime, pauses and saves postpone that.
 * - A released reservation ends within `releaseBound`, unless a fault or any loss affects the leader, the node or their
 *   links.
 * - A new member is bound and recorded, or removed, within `bindBound`. That needs one leader with a connected majority
 *   and no backlog, and the record also needs its connection to the node.
 * - A removed member that has never voted becomes blank within `leaveBound`, if it is connected to all members under
 *   one leader with a connected majority.
 *
 * Only the first rule applies to every run. For the others, a run is exempt if its timeouts are too short for its
 * network and disks, or its profile has over 5 % loss, a bandwidth limit or saves over 100 ms.
 */
export class JoinCompletion extends Checker {
  readonly stepsOf = ['raft'];
  readonly sendsOf = ['join-release'];
  private readonly members = this.shared(CommittedMembers);
  private readonly leaders = this.use(Leaders.of(this.view));
  private readonly isChecked = isLivenessChecked(this.context);
  private readonly releaseBound =
    ROUND_TRIPS * longestRoundTrip(this.context) + 10 * this.context.profile.disk.latency[1] + SECOND;
  /** The time for two elections and the messages and saves of a change, with a margin. */
  private readonly changeTime = 2 * this.context.options.electionTimeout + this.releaseBound + SECOND;
  private readonly bindBound = this.controller.join.bindTimeout + this.changeTime;
  private readonly leaveBound =
    2 * this.controller.join.standingInterval + this.context.options.electionTimeout + this.changeTime;
  private readonly held = new Map<number, HeldReservation>();
  /** The keys of the members that any configuration has had as voters. A node's own mark could be wrong. */
  private readonly voters = new Set<string>();

  onStep(_node: number, before: NodeState | undefined, after: NodeState): void {
    const state = asController(after);
    if (state === undefined || !this.isChecked) return;
    const { cluster, raft } = state;
    if (asController(before)?.raft.configuration !== raft.configuration)
      for (const { id, incarnation, suffrage } of raft.configuration.members)
        if (suffrage === 'voter') this.voters.add(memberKey(cluster, id, incarnation));
    if (this.members.commit === null) return;
    for (const member of this.members.commit.added)
      if (!this.members.isBound(cluster, member.id, member.incarnation))
        this.waits.start(this.expectBinding(cluster, member));
    for (const member of this.members.commit.removed) this.waits.start(this.expectLeaving(cluster, member));
  }

  onDurable(node: number, _before: unknown, after: NodeDisk): void {
    const ticket = joinStateOf(after)?.reservation?.ticket;
    if (this.held.get(node)?.ticket === ticket) return;
    if (this.held.delete(node)) this.report.exercise('join-settles');
    if (ticket === undefined) return;
    this.held.set(node, { ticket, since: this.view.now, sinceLocal: this.view.localClock(node) });
    this.onStart(node);
  }

  /** A reservation outlasts a restart. */
  onStart(node: number): void {
    const held = this.held.get(node);
    if (held !== undefined) this.waits.start(this.expectExpiry(node, held), node);
  }

  onSend(leader: number, node: number, payload: Payload): void {
    if (payload.kind === 'join-release' && this.isChecked)
      this.waits.start(this.expectRelease(leader, node, payload.ticket));
  }

  private isReserved(node: number, ticket: number): boolean {
    return joinStateOf(this.view.durable(node))?.reservation?.ticket === ticket;
  }

  private *expectExpiry(node: number, { ticket, since, sinceLocal }: HeldReservation): Wait {
    const { reservationTime } = this.controller.join;
    const left = sinceLocal + reservationTime - this.view.localClock(node);
    yield* this.waits.untilActed(node, Math.max(0, left));
    if (!this.isReserved(node, ticket)) return;
    this.blame('join-settles', node, 'keeps a reservation beyond its timeout', {
      expected: `gone ${reservationTime} µs after it was given`,
      since,
      seen: `ticket ${ticket} still reserved`,
    });
  }

  private *expectRelease(leader: number, node: number, ticket: number): Wait {
    const since = this.view.now;
    yield since + this.releaseBound;
    if (!this.connectivity.heldSince('steady', leader, node, since)) return;
    this.report.exercise('join-settles');
    if (!this.isReserved(node, ticket)) return;
    const deed = `is still reserved although ${this.name(leader)} has refused the join`;
    const seen = `ticket ${ticket} still reserved`;
    this.blame('join-settles', node, deed, { others: [leader], expected: 'released', seen, since });
  }

  private *expectBinding(cluster: number, { id: node, incarnation }: Member): Wait {
    const { view } = this;
    for (let since = view.now; ;) {
      yield view.now + CHECK_INTERVAL;
      const leader = currentLeader(view, cluster);
      const state = leader < 0 ? undefined : asController(view.state(leader));
      const bound = this.members.isBound(cluster, node, incarnation);
      const member = this.members.of(cluster).find((each) => each.id === node);
      const recorded = state !== undefined && isRecorded(state.raft, node, incarnation);
      // A voter needs no record: it could not have caught up without being bound.
      if (member?.incarnation !== incarnation || (bound && (recorded || member.suffrage === 'voter')))
        return this.report.exercise('join-settles');
      if (state !== undefined && hasBacklog(state.raft)) since = view.now;
      const from = view.now - this.bindBound;
      if (since > from || !this.hasHadQuorum(cluster, leader, from)) continue;
      // An unbound node must be removed even if it is unreachable, but a bound one is recorded only if the
      // leader can reach it.
      if (bound && !this.connectivity.heldSince('works', leader, node, from)) continue;
      const what = `is a member of cluster ${cluster} without being ${bound ? 'recorded' : 'bound'}`;
      return this.blame('join-settles', node, what, {
        expected: `bound and recorded, or removed, within ${this.bindBound} µs`,
        seen: `member ${incarnation}, ${bound ? 'bound' : 'not bound'}`,
        others: [leader],
        since,
      });
    }
  }

  private *expectLeaving(cluster: number, { id: node, incarnation: ticket }: Member): Wait {
    const { view } = this;
    for (const since = view.now; ;) {
      yield view.now + CHECK_INTERVAL;
      const slice = joinStateOf(view.durable(node));
      if (slice?.cluster !== cluster || slice.ticket !== ticket) return;
      if (slice.voted && this.voters.has(memberKey(cluster, node, ticket))) return;
      const [leader, from] = [currentLeader(view, cluster), view.now - this.leaveBound];
      if (since > from || !this.hasHadQuorum(cluster, leader, from)) continue;
      const members = this.members.of(cluster);
      if (!members.every(({ id }) => this.connectivity.heldSince('works', id, node, from))) continue;
      return this.blame('join-settles', node, `is still bound to cluster ${cluster}, which has removed it`, {
        expected: `blank again within ${this.leaveBound} µs, because it has never voted`,
        seen: `bound by ticket ${ticket}`,
        others: [leader],
        since,
      });
    }
  }

  /** Returns whether the leader has led, and has been connected to a majority of voters, since the true time `from`. */
  private hasHadQuorum(cluster: number, leader: number, from: Micros): boolean {
    if ((this.leaders.leadership(leader)?.since ?? Infinity) > from) return false;
    const works = (node: number): boolean => this.connectivity.heldSince('works', leader, node, from);
    return isMajority(this.view, this.members.of(cluster), works);
  }
}

/** Returns whether a leader has committed the record that a member is bound. It may be far behind with applying entries. */
function isRecorded({ durable, commit, replica }: MemberState, node: number, incarnation: number): boolean {
  for (let index = commit; index > replica.applied; index -= 1) {
    const entry = entryOf(durable.log, index);
    if (entry?.kind === 'command' && entry.command.kind === 'bound' && entry.command.node === node)
      return entry.command.incarnation === incarnation;
  }
  return replica.machine.bound[node]?.incarnation === incarnation;
}

/** Returns whether a leader's settings can delay a new entry behind its uncommitted ones for longer than the deadlines allow for. */
function hasBacklog({ durable, commit, fixed: { options } }: MemberState): boolean {
  return lastIndexOf(durable.log) - commit > ROUND_TRIPS * options.maxAppendEntries * options.maxInflight;
}
