import { leaseUntil } from '../../../../core/raft/index.ts';
import type { Fault } from '../../../../sim/index.ts';
import { asController, asMember } from '../../../raft-cluster/types.ts';
import type { Configuration, Member, MemberState, View, ClusterContext } from '../../cluster.ts';
import { Connectivity } from '../../tracking/connectivity.ts';
import { settledConfiguration, memberOf, isActiveAs } from '../../tracking/log-reading.ts';
import { NodeAlarms } from '../../tracking/alarms.ts';
import type { Waker } from '../../tracking/alarms.ts';
import { CONDITION_CODES, LinkStates } from './link-states.ts';
import type { Condition } from './link-states.ts';

/**
 * The true status of a subject B for an observer A, and the true time since which all of its inputs have been
 * constant. The object is replaced exactly when the deadline restarts, so convergence.ts compares references.
 * `since` can be in the future, while delayed messages hold up an ordered link.
 */
export interface TrueStatus {
  /** Whether A should list B as online. Undefined if the pair is exempt. */
  readonly online: boolean | undefined;
  /**
   * The node whose connection to B decides: the leaseholder if A is connected to it in both directions,
   * otherwise A.
   */
  readonly reference: number;
  readonly since: number;
}

/** The identities of an observer and a subject, according to the observer's committed configuration. */
interface Membership {
  /** The number of times that the observer has started. */
  readonly starts: number;
  /** The observer's incarnation. */
  readonly observerIncarnation: number;
  /** The subject's incarnation. */
  readonly subjectIncarnation: number;
  /** Whether the subject's node now runs a different incarnation than the configuration names. */
  readonly isReplaced: boolean;
}

/** The facts about an observer that are the same for all of its subjects. */
interface Observer {
  readonly node: number;
  readonly state: MemberState | undefined;
  /** The configuration that the observer knows to be committed. */
  readonly configuration: Configuration | undefined;
  /** The observer's own entry in that configuration. */
  readonly own: Member | undefined;
  readonly toLeader: Condition;
  readonly reference: number;
  /**
   * The Raft state of the leader whose links decide the observer's true statuses, if that is a node other
   * than the observer.
   */
  readonly leading: MemberState | undefined;
  /**
   * The conditions of the observer, of the node whose links decide its true statuses, and of the links
   * between them, as one number; see {@link LinkStates.conditions}.
   */
  readonly conditions: number;
}

/** The true status of one ordered pair, with the inputs from which it was derived. A new input restarts the deadline. */
interface PairTruth {
  readonly truth: TrueStatus;
  /** The conditions of the observer, the reference, the subject and their links, encoded as one number. */
  readonly conditions: number;
  /** Whether the pair is checked, that is, not exempt. */
  readonly isChecked: boolean;
  /** The identities of both members. Undefined while their membership is not settled. */
  readonly membership: Membership | undefined;
}

/**
 * Computes the true status for each ordered pair (A, B) of members from the simulator's state. The reference
 * is the leaseholder if A is connected to it in both directions, otherwise A itself. B is online if it runs
 * and is connected to the reference in both directions. Under a reachable leader, a broken link between two
 * followers therefore makes neither offline.
 *
 * The statuses are recomputed only when the conditions, a lease or a configuration change, which is rare.
 *
 * `of` and `leader` return the results of the last `refresh`, which the owner must call: after a change of
 * the conditions or the membership, and when `updateLease`, `onRoleChange`, `onSaveEnd` or `wake` returns
 * true. `refresh` does not read the leases, so `updateLease` comes first.
 */
export class StatusTruth {
  private readonly links: LinkStates;
  private readonly view: View;
  private readonly connectivity: Connectivity;
  /**
   * By node: an alarm at the expected end of its lease. If the lease has been renewed by then, the alarm is
   * set again.
   */
  private readonly alarms: NodeAlarms;
  private readonly count: number;
  /** One record per ordered pair of members, at the index `observer * nodeCount + subject`. */
  private readonly pairs: (PairTruth | undefined)[];
  /** By node: the true time at which its lease ends, or 0 if it has none. */
  private readonly leaseEnds: number[] = [];
  private holder = { node: -1, since: 0 };
  /** The leaseholder at the last refresh, or -1. `holder` names it only if it had a majority (`quorate`). */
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

  /** Handles the start or end of a fault. */
  onFault(fault: Fault, ended: boolean): void {
    this.links.onFault(fault, ended);
  }

  /**
   * Records that a node has completed a save or stopped. Returns whether its statuses had been exempt from
   * checks because that save began on a slow disk.
   */
  onSaveEnd(node: number): boolean {
    return this.links.onSaveEnd(node);
  }

  /** Returns the current true status of B for A, or undefined if one of them is not a member node. */
  of(a: number, b: number): TrueStatus | undefined {
    return this.pairs[a * this.count + b]?.truth;
  }

  /**
   * Reads a node's lease from its latest state. Returns whether the lease has started or ended, which can
   * change the true statuses.
   */
  updateLease(node: number): boolean {
    const had = (this.leaseEnds[node] ?? 0) > this.view.now;
    const state = asMember(this.view.state(node));
    const until = state === undefined ? -1 : leaseUntil(state);
    const end = until < 0 ? 0 : this.view.trueTimeOf(node, until);
    this.leaseEnds[node] = end;
    return had !== end > this.view.now;
  }

  /** Returns the true time at which a node's lease ends unless it is renewed, or 0 if it has none. */
  leaseEnd(node: number): number {
    return this.leaseEnds[node] ?? 0;
  }

  /**
   * Calls {@link updateLease} after a change of a node's role, and schedules a wake-up for the end of a new
   * or shortened lease.
   */
  onRoleChange(node: number): boolean {
    const before = this.leaseEnd(node);
    const hasChanged = this.updateLease(node);
    const end = this.leaseEnd(node);
    // A lease becomes shorter when a voter that supported it is removed.
    const needsAlarm = end < before || (hasChanged && !this.alarms.isSet(node));
    if (end > this.view.now && needsAlarm) this.alarms.set(node, end);
    return hasChanged;
  }

  /** Handles a wake-up of the monitor. Returns whether a lease has ended. */
  wake(): boolean {
    let ended = false;
    this.alarms.ring((node) => {
      const end = this.leaseEnd(node);
      if (end > this.view.now) this.alarms.set(node, end);
      else ended = true;
    });
    return ended;
  }

  /** Returns the node that holds a lease now, or -1. */
  private leaseholder(): number {
    for (let node = 0; node < this.count; node += 1)
      if ((this.leaseEnds[node] ?? 0) > this.view.now) return node;
    return -1;
  }

  /**
   * The node that holds the lease and is connected to a majority (-1 if there is none), and the true time
   * since which that has been so.
   */
  get leader(): { readonly node: number; readonly since: number } {
    return this.holder;
  }

  /** Recomputes all true statuses. Returns whether the leaseholder or the input of any pair has changed. */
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
      const observer = this.observerOf(a, leader);
      for (let b = 0; b < this.count; b += 1) {
        if (this.view.isMember(b) && this.refreshPair(observer, b, leader)) changed = true;
      }
    }
    return changed;
  }

  private observerOf(node: number, leader: number): Observer {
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
      // A voter's node with a new disk responds to the leader, but acknowledges no entries.
      const peer = asMember(this.view.state(member.id));
      if (peer !== undefined && !isActiveAs(peer, member)) continue;
      if (this.links.between(leader, member.id) === 'works') reached += 1;
    }
    return 2 * reached > voters;
  }

  /** Recomputes the true status of B for one observer. Returns whether its deadline restarts. */
  private refreshPair(observer: Observer, b: number, leader: number): boolean {
    const { node: a, toLeader, reference } = observer;
    const at = a * this.count + b;
    const membership = this.membershipOf(observer, b);
    // A node with a new disk is not the old member, which is therefore offline.
    const reach = membership?.isReplaced === true ? 'broken' : this.links.between(reference, b);
    const isUnambiguous =
      toLeader !== 'unclear' && reach !== 'unclear' && this.links.condition(a) === 'works';
    // A removed node that does not know of its removal gets no status from any node.
    const isChecked =
      isUnambiguous && membership !== undefined && this.knowsAsMember(reference === a ? b : reference, a);
    const conditions = observer.conditions * CONDITION_CODES + this.links.conditions(reference, b);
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

  /**
   * Returns whether B is down or has A in its own configuration. A running controller does not respond to
   * non-members.
   */
  knowsAsMember(b: number, a: number): boolean {
    const peer = asMember(this.view.state(b));
    const own = asMember(this.view.state(a))?.durable.incarnation;
    return peer === undefined || a === b || memberOf(peer.configuration, a)?.incarnation === own;
  }

  /**
   * Returns the incarnations of the observer and of the subject B, or undefined if the pair is exempt because
   * the membership of either is changing (exemption 4 in status-convergence.ts).
   */
  private membershipOf(observer: Observer, b: number): Membership | undefined {
    const { node: a, state, configuration, own, leading } = observer;
    if (state === undefined || configuration === undefined || state.durable.removed) return undefined;
    if (own === undefined || own.incarnation !== state.durable.incarnation) return undefined;
    const other = memberOf(configuration, b);
    if (other === undefined) return undefined;
    // The observer's log may already have the node as a new member.
    const active = memberOf(state.configuration, b);
    if (active !== undefined && active.incarnation !== other.incarnation) return undefined;
    // A leader's status update omits members that it has already removed.
    if (leading !== undefined && memberOf(leading.configuration, b)?.incarnation !== other.incarnation)
      return undefined;
    const peer = asMember(this.view.state(b));
    if (peer?.durable.removed === true) return undefined;
    const isReplaced = peer !== undefined && peer.durable.incarnation !== other.incarnation;
    return {
      starts: this.view.starts(a),
      observerIncarnation: own.incarnation,
      subjectIncarnation: other.incarnation,
      isReplaced,
    };
  }
}

function isSameMembership(a: Membership | undefined, b: Membership | undefined): boolean {
  return (
    a?.starts === b?.starts &&
    a?.observerIncarnation === b?.observerIncarnation &&
    a?.subjectIncarnation === b?.subjectIncarnation &&
    a?.isReplaced === b?.isReplaced
  );
}
