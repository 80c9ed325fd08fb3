import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { NO_PREFERENCE, preferredDue } from './index.ts';
import type { PreferredCandidate, PreferredState } from './index.ts';

const second = 1_000_000;
const settings = { preferredLeaderDelay: 10 * second };

/** Node 0 is not a preferred leader, but the other voters may be. */
class Leader {
  now = 0;
  holdsLease = true;
  voters: PreferredCandidate[] = [
    { id: 1, reason: 'preferred', isOnline: true, isCaughtUp: true },
    { id: 2, reason: 'preferred', isOnline: true, isCaughtUp: true },
  ];
  readonly handedOver: { readonly to: number; readonly at: number }[] = [];
  private state: PreferredState = NO_PREFERENCE;
  private wakeAt = Infinity;

  look(): void {
    this.wakeAt = Infinity;
    const { now, holdsLease, voters } = this;
    this.state = preferredDue(
      this.state,
      settings,
      { now, holdsLease, voters },
      {
        handOver: (to) => this.handedOver.push({ to, at: now }),
        preferredAfter: (delay) => (this.wakeAt = now + delay),
      },
    );
  }

  advance(by: number): void {
    const until = this.now + by;
    while (this.wakeAt <= until) {
      this.now = Math.max(this.now, this.wakeAt);
      this.look();
    }
    this.now = until;
  }

  set(id: number, fitness: Partial<PreferredCandidate>): void {
    this.voters = this.voters.map((each) => (each.id === id ? { ...each, ...fitness } : each));
    this.look();
  }
}

describe("a preferred leader (OpenZiti's default delay is 10 s)", () => {
  it('receives leadership from another leader after the delay, and not before', () => {
    const leader = new Leader();
    leader.look();
    leader.advance(10 * second - 1);
    expect(leader.handedOver).toEqual([]);
    leader.advance(1);
    expect(leader.handedOver).toEqual([{ to: 1, at: 10 * second }]);
  });

  it('must have been online and caught up for the whole delay', () => {
    const leader = new Leader();
    leader.set(2, { isOnline: false });
    leader.advance(9 * second);
    leader.set(1, { isCaughtUp: false });
    leader.advance(5 * second);
    leader.set(1, { isCaughtUp: true });
    leader.advance(9 * second);
    leader.set(1, { isOnline: false });
    leader.set(1, { isOnline: true });
    leader.advance(9 * second);
    expect(leader.handedOver).toEqual([]);
    leader.advance(second);
    expect(leader.handedOver).toHaveLength(1);
  });

  it('does not receive leadership from a leader without a lease', () => {
    const leader = new Leader();
    leader.holdsLease = false;
    leader.look();
    leader.advance(60 * second);
    expect(leader.handedOver).toEqual([]);
  });

  it('does not cause flapping: transfers are at least one delay apart, and the delay doubles when leadership returns', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.nat(40), fc.nat(2), fc.boolean()), { minLength: 5, maxLength: 100 }),
        (changes) => {
          const leader = new Leader();
          leader.look();
          for (const [seconds, id, isOnline] of changes) {
            leader.advance(seconds * second);
            if (id > 0) leader.set(id, { isOnline });
            else leader.look();
          }
          const times = leader.handedOver.map(({ at }) => at);
          let least = 10 * second;
          for (const [at, time] of times.entries()) {
            const before = times[at - 1] ?? 0;
            // The backoff resets after a long enough time without an attempt.
            if (at > 0 && time - before > 1280 * second) least = 10 * second;
            expect(time - before).toBeGreaterThanOrEqual(least);
            least = Math.min(640 * second, 2 * least);
          }
        },
      ),
      { seed: 8 },
    );
  });
});
