import { durationOfMicros } from '../../../../sim/format/text/number-format.ts';
import type { Micros } from '../../../../sim/index.ts';
import { Checker } from '../../checker.ts';

/** A piece of a member's work that has made no progress for some time. */
export interface Work {
  readonly node: number;
  /** The other members that it needs. */
  readonly peers: readonly number[];
  /** What the member has not done, as a past participle with its objects. */
  readonly what: string;
  /** The true time of its last progress. */
  readonly since: Micros;
  /** The time that its timers and round trips take, without saves. */
  readonly within: Micros;
  /** Replaces {@link TOLERANCE} for work whose schedule is long, or that a periodic task would complete before that. */
  readonly tolerance?: number | undefined;
}

/** The factor by which the guarantee lets work exceed its schedule, which leaves room for back-offs and other timer ranges. */
const TOLERANCE = 4;

/**
 * Checks work-gets-done: each piece of {@link Work} makes progress within its `tolerance` times its schedule. The time
 * restarts when a fault or any loss affects the member, the peers that it needs or its links to them, and their saves
 * do not count. `own-work.ts` and `leader-work.ts` supply the work, and a bandwidth limit exempts a leader's.
 */
export class Deadlines extends Checker {
  /** The factor by which a timer may be late on a clock that still counts as accurate. */
  private readonly slowestClock = 1 / (1 - this.context.options.clockDriftPpm / 1e6);
  /** The true time at which each piece of work was first seen in its present state, at this sample and the last. */
  private seen = new Map<string, Micros>();
  private seenBefore = new Map<string, Micros>();

  /** Begins a sample. Work that it does not see again is forgotten. */
  beginSample(): void {
    if (this.seen.size + this.seenBefore.size === 0) return;
    this.seenBefore = this.seen;
    this.seen = new Map();
  }

  /** Returns the true time since which every sample has seen the work in the state that `key` describes. */
  unchangedSince(key: string): Micros {
    const since = this.seenBefore.get(key) ?? this.view.now;
    this.seen.set(key, since);
    return since;
  }

  /** Reports a violation if the work has had its time. */
  check({ node, peers, what, since, within, tolerance = TOLERANCE }: Work): void {
    const { view } = this;
    const needed = Math.ceil(tolerance * within * this.slowestClock) + 2;
    // The latest start of a period that has the needed time besides the saves that took place in it.
    let from = view.now - needed;
    for (let saving = 0; from >= since; from = view.now - needed - saving) {
      const start = from;
      const total = [node, ...peers].reduce(
        (sum, each) => sum + this.connectivity.time.savingTimeSince(each, start),
        0,
      );
      if (total === saving) break;
      saving = total;
    }
    if (from < since || ![node, ...peers].every((each) => this.isCalm(node, each, from))) return;
    this.violate('work-gets-done', node, {
      message: `${this.name(node)} has not ${what}, although nothing has kept it from that.`,
      expected: `progress within ${durationOfMicros(view.now - from)}`,
      seen: `none for ${durationOfMicros(view.now - since)}`,
      others: peers,
      since: from,
    });
  }

  /** Returns whether two members, or one, have been undisturbed since a true time. */
  isCalm(node: number, peer: number, from: Micros): boolean {
    return this.connectivity.heldSince('steady', node, peer, from);
  }
}
