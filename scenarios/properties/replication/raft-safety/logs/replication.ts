import type { Leader, Progress, Proposal } from '../../../../../core/raft/index.ts';
import type { Replicated } from '../../../../../core/controller/index.ts';
import type { MemberState } from '../../../cluster.ts';
import { entryOf, hasEntry, lastIndexOf, termOf } from '../../../tracking/log-reading.ts';
import { SafetyChecker } from '../safety-checker.ts';
import { leadersIn } from '../../../tracking/leaders.ts';

type LeaderRole = Leader<Replicated>;

/**
 * Checks a leader's record of its peers and its pending work. No fault exempts it.
 *
 * - match-index-sound: a peer's disk has the leader's log up to its match index, unless it is new or has a higher term.
 * - match-monotonic, index-order: that index never decreases, is below the next index, and is within the leader's log.
 * - bounded-windows: pending proposals, reads and appends stay within their limits, and include no acknowledged append
 *   and no second entry for a client's retry.
 */
export class Replication extends SafetyChecker {
  /** By leader: its newest pending client proposal when the monitor last checked it. */
  private readonly newest: (Proposal | undefined)[] = [];

  onElection(node: number, state: MemberState, { progress }: LeaderRole): void {
    for (const [peer, known] of progress.entries())
      if (known !== undefined && known.match > 0) this.checkMatch(node, state, peer, known);
  }

  onProgressChange(node: number, before: LeaderRole, after: LeaderRole, state: MemberState): void {
    let longest = 0;
    for (let peer = 0; peer < after.progress.length; peer += 1) {
      const known = after.progress[peer];
      const earlier = before.progress[peer];
      if (known === earlier || known === undefined) continue;
      longest = Math.max(longest, known.inflight.length);
      this.checkPeer(
        node,
        state,
        peer,
        known,
        earlier?.incarnation === known.incarnation ? earlier.match : 0,
      );
    }
    this.checkLimits(node, state, after, longest);
  }

  /** Checks a leader's new progress for a peer, whose match index was `matched` before. */
  private checkPeer(node: number, state: MemberState, peer: number, known: Progress, matched: number): void {
    const { match, next, inflight } = known;
    const last = lastIndexOf(state.durable.log);
    if ((inflight[0] ?? Infinity) <= match)
      this.violate('bounded-windows', node, {
        message: `${this.name(node)} counts an acknowledged append to ${this.name(peer)} as in flight.`,
        expected: `nothing in flight up to ${match}`,
        seen: `appends up to ${inflight.join(', ')}`,
        others: [peer],
      });
    if (next <= match || match > last || match < 0)
      this.violate('index-order', node, {
        message: `${this.name(node)} has its indexes for ${this.name(peer)} out of order.`,
        expected: `0 <= match < next, and match at most the last index ${last}`,
        seen: `match ${match}, next ${next}`,
        others: [peer],
      });
    if (match === matched) return;
    this.exercised['match-monotonic'].add();
    if (match < matched)
      this.violate('match-monotonic', node, {
        message: `The match index of ${this.name(peer)} decreased at ${this.name(node)}, which still leads.`,
        expected: `at least ${matched}`,
        seen: `${match}`,
        others: [peer],
      });
    this.checkMatch(node, state, peer, known);
  }

  /**
   * Checks the limits on a leader's pending proposals, reads and appends. `longest` is the largest number of
   * appends in flight to a peer whose progress has changed.
   */
  checkLimits(node: number, state: MemberState, role: LeaderRole, longest: number): void {
    const { maxPending, maxInflight } = state.fixed.options;
    this.exercised['bounded-windows'].add();
    const newest = role.proposals.at(-1);
    if (newest !== undefined && newest !== this.newest[node])
      this.checkNoDuplicate(node, state, role, newest);
    this.newest[node] = newest;
    if (role.proposals.length <= maxPending && role.reads.length <= maxPending && longest <= maxInflight)
      return;
    this.violate('bounded-windows', node, {
      message: `${this.name(node)} has more pending proposals, reads or appends than its settings allow.`,
      expected: `at most ${maxPending} proposals, ${maxPending} reads, ${maxInflight} appends in flight to a peer`,
      seen: `${role.proposals.length} proposals, ${role.reads.length} reads, ${longest} appends`,
    });
  }

  /** A second entry for a pending request would make the log grow with each retry. */
  private checkNoDuplicate(node: number, state: MemberState, role: LeaderRole, newest: Proposal): void {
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
    const first = role.proposals.find(isRepeated);
    if (first === undefined) return;
    this.violate('bounded-windows', node, {
      message: `${this.name(node)} appends a second entry for a client's retry of a pending request.`,
      expected: `one entry, at ${first.index}`,
      seen: `another one at ${newest.index}`,
    });
  }

  /** Checks that a disk's truncation has removed no entry that a leader counts as matched. */
  onTruncation(peer: number): void {
    for (const { node, state, role } of leadersIn(this.safety.view)) {
      const known = role.progress[peer];
      if (node !== peer && known !== undefined && known.match > 0) this.checkMatch(node, state, peer, known);
    }
  }

  private checkMatch(node: number, state: MemberState, peer: number, known: Progress): void {
    const image = this.images[peer];
    // Skip a peer that has a new disk, or that follows the leader of a higher term.
    if (image === undefined || image.incarnation !== known.incarnation) return;
    if (image.term > state.durable.term) return;
    this.exercised['match-index-sound'].add();
    const log = state.durable.log;
    // The leader has compacted the terms below its base, so only the length can be compared there.
    const term = known.match < log.baseIndex ? termOf(image.log, known.match) : termOf(log, known.match);
    const longEnough = lastIndexOf(image.log) >= known.match;
    if (image.term === state.durable.term && longEnough && hasEntry(image, known.match, term)) return;
    this.violate('match-index-sound', node, {
      message: `${this.name(node)} believes that the log of ${this.name(peer)} equals its own up to ${known.match}, but it does not.`,
      expected: `an entry of term ${term} at ${known.match} on the disk of ${this.name(peer)}, in term ${state.durable.term}`,
      seen: longEnough
        ? `term ${termOf(image.log, known.match)} there, in term ${image.term}`
        : `a log that ends at ${lastIndexOf(image.log)}, in term ${image.term}`,
      others: [peer],
    });
  }
}
