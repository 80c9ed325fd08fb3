// Properties: match-index-sound, match-monotonic, index-order, bounded-windows.
import type { Leader, Progress, Proposal } from '../../../../../core/raft/index.ts';
import type { Replicated } from '../../../../../core/controller/index.ts';
import type { Image, MemberState } from '../../../cluster.ts';
import { entryOf, hasEntry, lastIndexOf, termOf } from '../../../tracking/log-reading.ts';
import type { SafetyContext } from '../safety-context.ts';

type LeaderRole = Leader<Replicated>;

/**
 * Checks each leader's replication progress against its peers' real logs, and the limits on its pending work.
 */
export class Replication {
  private readonly safety: SafetyContext;
  /** The nodes whose role is currently leader, in any term. */
  private readonly leading: number[] = [];
  /** By leader: its newest pending client proposal when the monitor last checked it. */
  private readonly newest: (Proposal | undefined)[] = [];

  constructor(safety: SafetyContext) {
    this.safety = safety;
  }

  /** Registers a new leader, and checks its match indices. */
  onLeadershipGained(node: number, state: MemberState): void {
    if (!this.leading.includes(node)) this.leading.push(node);
    if (state.role.kind !== 'leader') return;
    const { progress } = state.role;
    for (let peer = 0; peer < progress.length; peer += 1) {
      const known = progress[peer];
      if (known !== undefined && known.match > 0) this.checkMatch(node, state, peer, known);
    }
  }

  /** Unregisters a member that no longer leads. */
  onLeadershipLost(node: number): void {
    const at = this.leading.indexOf(node);
    if (at >= 0) this.leading.splice(at, 1);
  }

  /** The nodes whose role is currently leader, in any term. */
  get leaders(): readonly number[] {
    return this.leading;
  }

  /** Checks each peer whose progress has changed in a leader's step. */
  onProgressChange(node: number, before: LeaderRole, after: LeaderRole, state: MemberState): void {
    const old = before.progress;
    const now = after.progress;
    const last = lastIndexOf(state.durable.log);
    let longest = 0;
    for (let peer = 0; peer < now.length; peer += 1) {
      const known = now[peer];
      const earlier = old[peer];
      if (known === earlier || known === undefined) continue;
      if (known.inflight.length > longest) longest = known.inflight.length;
      if ((known.inflight[0] ?? Infinity) <= known.match) this.reportStaleInflight(node, peer, known);
      if (known.next <= known.match || known.match > last || known.match < 0) {
        this.reportIndexOrder(node, peer, known, last);
      }
      const matched = earlier === undefined || earlier.incarnation !== known.incarnation ? 0 : earlier.match;
      if (known.match === matched) continue;
      this.safety.exercised['match-monotonic'].add();
      if (known.match < matched) this.reportDecrease(node, peer, matched, known.match);
      this.checkMatch(node, state, peer, known);
    }
    this.checkLimits(node, state, after, longest);
  }

  /**
   * Checks the limits on a leader's pending proposals, reads and appends. `longest` is the largest number of
   * appends in flight to a peer whose progress has changed.
   */
  checkLimits(node: number, state: MemberState, role: LeaderRole, longest: number): void {
    const { maxPending, maxInflight } = state.fixed.options;
    this.safety.exercised['bounded-windows'].add();
    const newest = role.proposals.at(-1);
    if (newest !== this.newest[node]) {
      this.newest[node] = newest;
      if (newest !== undefined) this.checkNoDuplicate(node, state, role.proposals, newest);
    }
    if (role.proposals.length <= maxPending && role.reads.length <= maxPending && longest <= maxInflight)
      return;
    this.safety.violate(
      'bounded-windows',
      node,
      `${this.safety.name(node)} has more pending proposals, reads or appends than its settings allow.`,
      `at most ${maxPending} proposals, ${maxPending} reads, ${maxInflight} appends in flight to a peer`,
      `${role.proposals.length} proposals, ${role.reads.length} reads, ${longest} appends`,
    );
  }

  /**
   * Checks that a leader appends no second entry for a client's retry of a pending request. Otherwise, the
   * log would grow with each retry.
   */
  private checkNoDuplicate(
    node: number,
    state: MemberState,
    proposals: readonly Proposal[],
    newest: Proposal,
  ): void {
    const { log } = state.durable;
    const entry = entryOf(log, newest.index);
    const isRepeated = (other: Proposal): boolean => {
      if (other.index === newest.index || other.kind !== newest.kind) return false;
      if (entry?.kind !== 'command') return (newest.client ?? -1) >= 0 && other.client === newest.client;
      const earlier = entryOf(log, other.index);
      return (
        entry.session > 0 &&
        earlier?.kind === 'command' &&
        earlier.session === entry.session &&
        earlier.sequence === entry.sequence
      );
    };
    const first = proposals.find(isRepeated);
    if (first === undefined) return;
    this.safety.violate(
      'bounded-windows',
      node,
      `${this.safety.name(node)} appends a second entry for a client's retry of a pending request.`,
      `one entry, at ${first.index}`,
      `another one at ${newest.index}`,
    );
  }

  /** Checks that a disk's truncation has removed no entry that a leader counts as matched. */
  onTruncation(node: number, image: Image): void {
    for (const leader of this.leading) {
      const state = this.safety.stateOf(leader);
      if (leader === node || state === undefined || state.role.kind !== 'leader') continue;
      const known = state.role.progress[node];
      if (known !== undefined && known.match > 0 && known.incarnation === image.incarnation) {
        this.checkMatch(leader, state, node, known);
      }
    }
  }

  private checkMatch(node: number, state: MemberState, peer: number, known: Progress): void {
    const image = this.safety.images[peer];
    // Skip a peer that has a new disk, or that follows the leader of a higher term.
    if (image === undefined || image.incarnation !== known.incarnation) return;
    if (image.term > state.durable.term) return;
    this.safety.exercised['match-index-sound'].add();
    const log = state.durable.log;
    // The leader has compacted the terms below its base, so only the length can be compared there.
    const term = known.match < log.baseIndex ? termOf(image.log, known.match) : termOf(log, known.match);
    const longEnough = lastIndexOf(image.log) >= known.match;
    if (image.term === state.durable.term && longEnough && hasEntry(image, known.match, term)) return;
    this.safety.violate(
      'match-index-sound',
      node,
      `${this.safety.name(node)} believes that the log of ${this.safety.name(peer)} equals its own up to ${known.match}, but it does not.`,
      `an entry of term ${term} at ${known.match} on the disk of ${this.safety.name(peer)}, in term ${state.durable.term}`,
      longEnough
        ? `term ${termOf(image.log, known.match)} there, in term ${image.term}`
        : `a log that ends at ${lastIndexOf(image.log)}, in term ${image.term}`,
      peer,
    );
  }

  private reportDecrease(node: number, peer: number, from: number, to: number): void {
    this.safety.violate(
      'match-monotonic',
      node,
      `The match index of ${this.safety.name(peer)} decreased at ${this.safety.name(node)}, which still leads.`,
      `at least ${from}`,
      `${to}`,
      peer,
    );
  }

  private reportStaleInflight(node: number, peer: number, known: Progress): void {
    this.safety.violate(
      'bounded-windows',
      node,
      `${this.safety.name(node)} counts an acknowledged append to ${this.safety.name(peer)} as in flight.`,
      `nothing in flight up to ${known.match}`,
      `appends up to ${known.inflight.join(', ')}`,
      peer,
    );
  }

  private reportIndexOrder(node: number, peer: number, known: Progress, last: number): void {
    this.safety.violate(
      'index-order',
      node,
      `${this.safety.name(node)} has its indexes for ${this.safety.name(peer)} out of order.`,
      `0 <= match < next, and match at most the last index ${last}`,
      `match ${known.match}, next ${known.next}`,
      peer,
    );
  }
}
