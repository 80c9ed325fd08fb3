import { leaseUntil } from '../../../core/raft/index.ts';
import type { Fault } from '../../../sim/index.ts';
import { asController, asMember } from '../../raft-cluster/types.ts';
import type { Configuration, Member, MemberState, View, ClusterContext } from '../cluster.ts';
import { Connectivity } from '../connectivity.ts';
import { settledConfiguration, memberOf, takesPart } from '../log-reading.ts';
import { NodeAlarms } from '../alarms.ts';
import type { Waker } from '../alarms.ts';
import { CONDITIONS, LinkStates } from './link-states.ts';
import type { Reach } from './link-states.ts';

/** What is true of one ordered pair, and since when everything that it follows from has been as it is. */
export interface Truth {
  /** Whether B is online, as A ought to list it; undefined where that is not judged. */
  readonly online: boolean | undefined;
  /** Who decides it: the leader with a lease that A works both ways with, or else A itself. */
  readonly reference: number;
  readonly since: number;
}

/** Who both of a pair are, as far as the first knows. */
interface Membership {
  /** How often the first has been started. */
  readonly starts: number;
  /** Their incarnations. */
  readonly own: number;
  readonly other: number;
  /** Another member than the one of the configuration runs on the second's node. */
  readonly impostor: boolean;
}

/** The first of a pair, and what is the same for each second. */
interface Observer {
  readonly node: number;
  readonly state: MemberState | undefined;
  /** The members that it knows to be committed. */
  readonly configuration: Configuration | undefined;
  /** Itself among them. */
  readonly own: Member | undefined;
  readonly toLeader: Reach;
  readonly reference: number;
  /** The leader's state, if that is the reference. */
  readonly leading: MemberState | undefined;
  /** Between it and the reference, see {@link LinkStates.conditions}. */
  readonly conditions: number;
}

/** The true status of one ordered pair, with the inputs from which it was derived. A new input restarts the deadline. */
interface PairTruth {
  readonly truth: Truth;
  /** The conditions of the observer, the reference, the subject and their links, encoded as one number. */
  readonly conditions: number;
  /** Whether the pair is checked, that is, not exempt. */
  readonly isChecked: boolean;
  /** The identities of both members. Undefined while their membership is not settled. */
  readonly membership: Membership | undefined;
}

/**
 * Who is online, for each ordered pair (A, B) of members, as the world knows it: the reference is the leader, if A works
 * both ways with one that holds its lease, otherwise A itself; truth is that B runs and works both ways with the
 * reference. With a leader in reach its word counts, so a broken link between two followers makes neither offline;
 * without one, the node's own word.
 *
 * Recomputed when the conditions, a lease or a configuration change, which is rare: between changes it is constant.
 */
export class StatusTruth {
  private readonly links: LinkStates;
  private readonly view: View;
  private readonly connectivity: Connectivity;
  /** Set to the end of each lease, as of when it began or last seemed to end. */
  private readonly alarms: NodeAlarms;
  private readonly count: number;
  /** One record per ordered pair of members, at the index `observer * nodeCount + subject`. */
  private readonly pairs: (PairTruth | undefined)[];
  /** True time at which the node's lease ends; 0 for none. */
  private readonly leaseEnds: number[] = [];
  private holder = { node: -1, since: 0 };
  private lastLeader = -1;
  private quorate = false;

  constructor(context: ClusterContext, view: View, report: Waker) {
    this.connectivity = Connectivity.of(context, view);
    this.links = new LinkStates(this.connectivity, view);
    this.view = view;
    this.alarms = new NodeAlarms(view, report);
    this.count = view.nodeCount;
    for (let node = 0; node < this.count; node += 1) this.leaseEnds.push(0);
    this.pairs = Array.from({ length: this.count * this.count }, () => undefined);
  }

  /** A fault struck or ended. */
  fault(fault: Fault, ended: boolean): void {
    this.links.fault(fault, ended);
  }

  /** A save of the node is over, or the node went down. Returns whether that was what kept it from being judged. */
  saved(node: number): boolean {
    return this.links.saved(node);
  }

  /** The present truth about B for A; undefined where it is not judged at all. */
  of(a: number, b: number): Truth | undefined {
    return this.pairs[a * this.count + b]?.truth;
  }

  /** A node's lease as of its latest state. Returns whether it has begun or ended, and with it the truth may be another. */
  lease(node: number): boolean {
    const had = (this.leaseEnds[node] ?? 0) > this.view.now;
    const state = asMember(this.view.state(node));
    const until = state === undefined ? -1 : leaseUntil(state);
    const end = until < 0 ? 0 : this.view.trueTimeOf(node, until);
    this.leaseEnds[node] = end;
    return had !== end > this.view.now;
  }

  /** True time at which the node's lease ends, if it is not renewed; 0 for none. */
  leaseEnd(node: number): number {
    return this.leaseEnds[node] ?? 0;
  }

  /** The same as {@link lease} after a change of the node's role; the monitor is woken when a new or shortened lease ends. */
  roleChanged(node: number): boolean {
    const before = this.leaseEnd(node);
    const hasChanged = this.lease(node);
    const end = this.leaseEnd(node);
    // A lease becomes shorter when a voter that supported it is removed.
    const needsAlarm = end < before || (hasChanged && !this.alarms.isSet(node));
    if (end > this.view.now && needsAlarm) this.alarms.set(node, end);
    return hasChanged;
  }

  /** The monitor was woken. Returns whether a lease has ended. */
  woken(): boolean {
    let ended = false;
    this.alarms.ring((node) => {
      const end = this.leaseEnd(node);
      if (end > this.view.now) this.alarms.set(node, end);
      else ended = true;
    });
    return ended;
  }

  /** The node that holds a lease now; -1 for none. */
  private leaseholder(): number {
    for (let node = 0; node < this.count; node += 1)
      if ((this.leaseEnds[node] ?? 0) > this.view.now) return node;
    return -1;
  }

  /** The node that holds the lease and works both ways with a majority, and since when without a break; -1 for none. */
  get leader(): { readonly node: number; readonly since: number } {
    return this.holder;
  }

  /** Works everything out anew. Returns whether anything has changed. */
  refresh(): boolean {
    this.links.refresh();
    const leader = this.leaseholder();
    let changed = leader !== this.lastLeader;
    this.lastLeader = leader;
    const quorate = leader >= 0 && this.reachesMajority(leader);
    if (changed || quorate !== this.quorate)
      this.holder = { node: quorate ? leader : -1, since: this.view.now };
    this.quorate = quorate;
    for (let a = 0; a < this.count; a += 1) {
      if (!this.view.isMember(a)) continue;
      const observer = this.observer(a, leader);
      for (let b = 0; b < this.count; b += 1) {
        if (this.view.isMember(b) && this.pair(observer, b, leader)) changed = true;
      }
    }
    return changed;
  }

  private observer(node: number, leader: number): Observer {
    const state = asMember(this.view.state(node));
    const settled = asController(this.view.state(node))?.settled ?? 0;
    const configuration = state === undefined ? undefined : settledConfiguration({ raft: state, settled });
    const own = configuration === undefined ? undefined : memberOf(configuration, node);
    const toLeader = leader < 0 ? 'broken' : this.links.between(node, leader);
    const reference = toLeader === 'works' ? leader : node;
    const leading = reference === node ? undefined : asMember(this.view.state(reference));
    const conditions = this.links.conditions(reference, node);
    return { node, state, configuration, own, toLeader, reference, leading, conditions };
  }

  private reachesMajority(leader: number): boolean {
    const state = asMember(this.view.state(leader));
    if (state === undefined) return false;
    let voters = 0;
    let reached = 0;
    for (const member of state.configuration.members) {
      if (member.suffrage !== 'voter') continue;
      voters += 1;
      // Who runs in a voter's place with another disk answers the leader, but acknowledges nothing.
      const peer = asMember(this.view.state(member.id));
      if (peer !== undefined && !takesPart(peer, member)) continue;
      if (this.links.between(leader, member.id) === 'works') reached += 1;
    }
    return 2 * reached > voters;
  }

  private pair(observer: Observer, b: number, leader: number): boolean {
    const { node: a, toLeader, reference } = observer;
    const at = a * this.count + b;
    const membership = this.membership(observer, b);
    // A node that runs in a member's place, with another disk, is not that member.
    const reach = membership?.impostor === true ? 'broken' : this.links.between(reference, b);
    const clear = toLeader !== 'unclear' && reach !== 'unclear' && this.links.condition(a) === 'works';
    // A removed node that does not know of its removal gets no status from any node.
    const isChecked = clear && membership !== undefined && this.knows(reference === a ? b : reference, a);
    const conditions = observer.conditions * CONDITIONS + this.links.conditions(reference, b);
    const online = isChecked ? reach === 'works' : undefined;
    // Compare all inputs, not only the result: a node that was reachable a moment ago may still be listed as online.
    const known = this.pairs[at];
    if (
      known?.truth.reference === reference &&
      known.conditions === conditions &&
      known.isChecked === isChecked &&
      isSameMembership(known.membership, membership)
    ) {
      // An observer keeps using a leader's status update for a while, so the link to an unreachable leader is an input too.
      const leaderLostAt = leader >= 0 && reference !== leader ? this.links.since(a, leader) : 0;
      if (leaderLostAt <= known.truth.since) return false;
      this.pairs[at] = { ...known, truth: { online, reference, since: leaderLostAt } };
      return true;
    }
    const since = Math.max(
      this.connectivity.inTimeFrom(a, reference),
      this.connectivity.inTimeFrom(reference, b),
    );
    this.pairs[at] = { truth: { online, reference, since }, conditions, isChecked, membership };
    return true;
  }

  /** Whether B, if it runs, has A in its own configuration: it does not answer nodes that are no members. */
  knows(b: number, a: number): boolean {
    const peer = asMember(this.view.state(b));
    const own = asMember(this.view.state(a))?.durable.incarnation;
    return peer === undefined || a === b || memberOf(peer.configuration, a)?.incarnation === own;
  }

  /**
   * Who both are, if they are members as far as A knows, and as far as the reference's log goes, and whether
   * another node runs as B; else undefined.
   */
  private membership(observer: Observer, b: number): Membership | undefined {
    const { node: a, state, configuration, own, leading } = observer;
    if (state === undefined || configuration === undefined || state.durable.removed) return undefined;
    if (own === undefined || own.incarnation !== state.durable.incarnation) return undefined;
    const other = memberOf(configuration, b);
    if (other === undefined) return undefined;
    // Its log may already hold that the node came back as another member.
    const active = memberOf(state.configuration, b);
    if (active !== undefined && active.incarnation !== other.incarnation) return undefined;
    // A leader's status leaves out members that it has already removed.
    if (leading !== undefined && memberOf(leading.configuration, b)?.incarnation !== other.incarnation)
      return undefined;
    const peer = asMember(this.view.state(b));
    if (peer?.durable.removed === true) return undefined;
    const impostor = peer !== undefined && peer.durable.incarnation !== other.incarnation;
    return { starts: this.view.starts(a), own: own.incarnation, other: other.incarnation, impostor };
  }
}

function isSameMembership(a: Membership | undefined, b: Membership | undefined): boolean {
  return a?.starts === b?.starts && a?.own === b?.own && a?.other === b?.other && a?.impostor === b?.impostor;
}
