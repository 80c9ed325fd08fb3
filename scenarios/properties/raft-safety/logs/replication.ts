// Properties: match-index-sound, match-monotonic, index-order, bounded-windows.
import type { Leader, Progress, Proposal } from '../../../../core/raft/index.ts';
import type { Replicated } from '../../../../core/controller/index.ts';
import type { Image, MemberState } from '../../cluster.ts';
import { entryOf, hasEntry, lastIndexOf, termOf } from '../../log-reading.ts';
import type { Watch } from '../watch.ts';

type Lead = Leader<Replicated>;

/** What a leader believes of its peers' logs, and whether it is so (MatchIndexSound, a ghost). */
export class Replication {
  private readonly watch: Watch;
  /** The leader of each recent term that still has one. */
  private readonly leading: number[] = [];
  /** By node, the last of its proposals when they were looked at. */
  private readonly newest: (Proposal | undefined)[] = [];

  constructor(watch: Watch) {
    this.watch = watch;
  }

  /** A member has become leader, or started as one. */
  gained(node: number, state: MemberState): void {
    if (!this.leading.includes(node)) this.leading.push(node);
    if (state.role.kind !== 'leader') return;
    const { progress } = state.role;
    for (let peer = 0; peer < progress.length; peer += 1) {
      const known = progress[peer];
      if (known !== undefined && known.match > 0) this.check(node, state, peer, known);
    }
  }

  /** A member is leader no more. */
  lost(node: number): void {
    const at = this.leading.indexOf(node);
    if (at >= 0) this.leading.splice(at, 1);
  }

  /** The nodes that lead a term at present, as far as they know. */
  get leaders(): readonly number[] {
    return this.leading;
  }

  /** What a leader knows of its peers has changed. */
  changed(node: number, before: Lead, after: Lead, state: MemberState): void {
    const old = before.progress;
    const now = after.progress;
    const last = lastIndexOf(state.durable.log);
    let longest = 0;
    for (let peer = 0; peer < now.length; peer += 1) {
      const known = now[peer];
      const earlier = old[peer];
      if (known === earlier || known === undefined) continue;
      if (known.inflight.length > longest) longest = known.inflight.length;
      if ((known.inflight[0] ?? Infinity) <= known.match) this.answeredStillCounts(node, peer, known);
      if (known.next <= known.match || known.match > last || known.match < 0) {
        this.disordered(node, peer, known, last);
      }
      const matched = earlier === undefined || earlier.incarnation !== known.incarnation ? 0 : earlier.match;
      if (known.match === matched) continue;
      this.watch.exercised['match-monotonic'].add();
      if (known.match < matched) this.fell(node, peer, matched, known.match);
      this.check(node, state, peer, known);
    }
    this.kept(node, state, after, longest);
  }

  /** What a leader keeps for others has changed; `longest`: the most appends on their way to a peer for which that did. */
  kept(node: number, state: MemberState, role: Lead, longest: number): void {
    const { maxPending, maxInflight } = state.fixed.options;
    this.watch.exercised['bounded-windows'].add();
    const newest = role.proposals.at(-1);
    if (newest !== this.newest[node]) {
      this.newest[node] = newest;
      if (newest !== undefined) this.appended(node, state, role.proposals, newest);
    }
    if (role.proposals.length <= maxPending && role.reads.length <= maxPending && longest <= maxInflight)
      return;
    this.watch.violate(
      'bounded-windows',
      node,
      `${this.watch.name(node)} keeps more than its settings allow.`,
      `at most ${maxPending} proposals, ${maxPending} reads, ${maxInflight} appends in flight to a peer`,
      `${role.proposals.length} proposals, ${role.reads.length} reads, ${longest} appends`,
    );
  }

  /** A leader keeps one entry for what a client repeats while it waits, or the log grows with each repetition. */
  private appended(node: number, state: MemberState, proposals: readonly Proposal[], newest: Proposal): void {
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
    this.watch.violate(
      'bounded-windows',
      node,
      `${this.watch.name(node)} appends once more what a client has repeated while it waits.`,
      `one entry, at ${first.index}`,
      `another one at ${newest.index}`,
    );
  }

  /** A disk has lost entries from `cutFrom` on: no leader of its term may have counted on them. */
  cut(node: number, image: Image): void {
    for (const leader of this.leading) {
      const state = this.watch.stateOf(leader);
      if (leader === node || state === undefined || state.role.kind !== 'leader') continue;
      const known = state.role.progress[node];
      if (known !== undefined && known.match > 0 && known.incarnation === image.incarnation) {
        this.check(leader, state, node, known);
      }
    }
  }

  private check(node: number, state: MemberState, peer: number, known: Progress): void {
    const image = this.watch.images[peer];
    // A disk that was lost is another member's now; and a peer of a higher term follows another leader's log.
    if (image === undefined || image.incarnation !== known.incarnation) return;
    if (image.term > state.durable.term) return;
    this.watch.exercised['match-index-sound'].add();
    const log = state.durable.log;
    // Below the leader's base its own term is no longer known; there only the length can be compared.
    const term = known.match < log.baseIndex ? termOf(image.log, known.match) : termOf(log, known.match);
    const longEnough = lastIndexOf(image.log) >= known.match;
    if (image.term === state.durable.term && longEnough && hasEntry(image, known.match, term)) return;
    this.watch.violate(
      'match-index-sound',
      node,
      `${this.watch.name(node)} believes that the log of ${this.watch.name(peer)} equals its own up to ${known.match}, and it does not.`,
      `an entry of term ${term} at ${known.match} on the disk of ${this.watch.name(peer)}, in term ${state.durable.term}`,
      longEnough
        ? `term ${termOf(image.log, known.match)} there, in term ${image.term}`
        : `a log that ends at ${lastIndexOf(image.log)}, in term ${image.term}`,
      peer,
    );
  }

  private fell(node: number, peer: number, from: number, to: number): void {
    this.watch.violate(
      'match-monotonic',
      node,
      `The match index of ${this.watch.name(peer)} decreased at ${this.watch.name(node)}, which still leads.`,
      `at least ${from}`,
      `${to}`,
      peer,
    );
  }

  private answeredStillCounts(node: number, peer: number, known: Progress): void {
    this.watch.violate(
      'bounded-windows',
      node,
      `${this.watch.name(node)} counts an acknowledged append to ${this.watch.name(peer)} as in flight.`,
      `nothing in flight up to ${known.match}`,
      `appends up to ${known.inflight.join(', ')}`,
      peer,
    );
  }

  private disordered(node: number, peer: number, known: Progress, last: number): void {
    this.watch.violate(
      'index-order',
      node,
      `${this.watch.name(node)} has its indexes of ${this.watch.name(peer)} out of order.`,
      `0 <= match < next, and match at most the last index ${last}`,
      `match ${known.match}, next ${known.next}`,
      peer,
    );
  }
}
