// Properties: bounded-resends.
import type { ClusterContext, Payload } from '../../cluster.ts';
import type { Watch } from '../watch.ts';

/** How often the same entries may go to the same peer within {@link INTERVALS}. Once, and once more for each loss, is usual. */
const MAX_ENTRIES = 32;

/** Heartbeat intervals. */
const INTERVALS = 8;

/**
 * How often the same snapshot may go to the same peer within {@link TIMEOUTS}. It is large, and takes long on its way: an
 * unanswered one is repeated after a heartbeat timeout. That makes five, and a slow save may delay one more.
 */
const MAX_SNAPSHOTS = 6;

/** Heartbeat timeouts. */
const TIMEOUTS = 4;

/**
 * bounded-resends: a leader does not send the same entries, or the same snapshot, to the same peer over and over. Empty
 * heartbeats do not count: there is one for each read. What goes out at one instant counts once: when a clog or a stall
 * ends, old answers come all together, and each may call for it.
 */
export class Resends {
  private readonly watch: Watch;
  private readonly nodes: number;
  private readonly entries: Repeats;
  private readonly snapshots: Repeats;

  constructor(watch: Watch, { heartbeatInterval, heartbeatTimeout }: ClusterContext['options']) {
    this.watch = watch;
    this.nodes = watch.isMember.length;
    this.entries = new Repeats(this.nodes, MAX_ENTRIES, INTERVALS * heartbeatInterval);
    this.snapshots = new Repeats(this.nodes, MAX_SNAPSHOTS, TIMEOUTS * heartbeatTimeout);
  }

  /** A member's message leaves it. */
  sent(node: number, to: number, payload: Payload): void {
    if (payload.kind === 'append') {
      // Whichever leader sends them, and in whichever term.
      if (payload.entries.length > 0)
        this.again(this.entries, node, to, payload.prevIndex + 1, 0, payload.to);
    } else if (payload.kind === 'snapshot') {
      // A new leader does not know what was sent before.
      this.again(this.snapshots, node, to, payload.snapshot.index, payload.term, payload.to);
    }
  }

  /** `member`: the incarnation of the peer. One that joins anew has nothing yet. */
  private again(
    repeats: Repeats,
    node: number,
    to: number,
    index: number,
    term: number,
    member: number,
  ): void {
    this.watch.exercised['bounded-resends'].add();
    const times = repeats.sent(node * this.nodes + to, { index, term, member }, this.watch.view.now);
    if (times <= repeats.most) return;
    this.watch.violate(
      'bounded-resends',
      node,
      `${this.watch.name(node)} sends ${this.watch.name(to)} the same entries or snapshot too often.`,
      `at most ${repeats.most} times within ${repeats.within} µs`,
      `${times} times ${repeats === this.snapshots ? `the snapshot at ${index}` : `the entries from ${index} on`}`,
      to,
    );
  }
}

/** What goes from one node to another. */
interface Content {
  readonly index: number;
  readonly term: number;
  readonly member: number;
}

/** How often each pair of nodes has seen the same, by index, term and member, since it went out first; counted anew after a while. */
class Repeats {
  readonly most: number;
  readonly within: number;
  private readonly index: number[] = [];
  private readonly term: number[] = [];
  private readonly member: number[] = [];
  private readonly since: number[] = [];
  private readonly latest: number[] = [];
  private readonly times: number[] = [];

  constructor(nodes: number, most: number, within: number) {
    this.most = most;
    this.within = within;
    for (let pair = 0; pair < nodes * nodes; pair += 1) {
      for (const each of [this.index, this.term, this.member, this.since, this.latest, this.times])
        each.push(0);
    }
  }

  /** It goes out once more; returns how often it has by now. */
  sent(pair: number, { index, term, member }: Content, now: number): number {
    const known = this.index[pair] === index && this.term[pair] === term && this.member[pair] === member;
    if (!known || now - (this.since[pair] ?? 0) > this.within) {
      this.index[pair] = index;
      this.term[pair] = term;
      this.member[pair] = member;
      this.since[pair] = now;
      this.latest[pair] = now;
      this.times[pair] = 1;
      return 1;
    }
    if (this.latest[pair] !== now) this.times[pair] = (this.times[pair] ?? 0) + 1;
    this.latest[pair] = now;
    return this.times[pair] ?? 0;
  }
}
