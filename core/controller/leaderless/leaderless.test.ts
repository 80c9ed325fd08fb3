import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { onLeaderlessTimer, onLeaderLost, onLeaderSeen, NO_EPISODE } from './leaderless.ts';
import type { LeaderlessEpisode, LeaderlessState } from './leaderless.ts';

const SECOND = 1_000_000;
const settings = { warnAfter: 10 * SECOND, criticalAfter: 30 * SECOND, settledAfter: 5 * SECOND };

/** A test harness for the leaderless monitor of one controller, with its single timer. */
class Watch {
  now = 0;
  state: LeaderlessState = NO_EPISODE;
  readonly said: { readonly level: string; readonly at: number; readonly since: number }[] = [];
  readonly episodes: LeaderlessEpisode[] = [];
  private dueAt = Infinity;
  private readonly out = {
    wake: (delay: number): void => {
      this.dueAt = this.now + delay;
    },
    report: (level: string, timeSinceLeader: number): void => {
      this.said.push({ level, at: this.now, since: this.now - timeSinceLeader });
    },
    ended: (episode: LeaderlessEpisode): void => {
      this.episodes.push(episode);
    },
  };

  /** Advances time, and fires the timer when it is due. */
  pass(duration: number): this {
    const end = this.now + duration;
    while (this.dueAt <= end) {
      this.now = this.dueAt;
      this.dueAt = Infinity;
      this.state = onLeaderlessTimer(this.state, settings, this.now, this.out);
    }
    this.now = end;
    return this;
  }

  /** Advances time as if the process were paused, so that the timer fires only afterwards. */
  stall(duration: number): this {
    this.now += duration;
    return this;
  }

  missed(): this {
    this.state = onLeaderLost(this.state, settings, this.now, this.out);
    return this;
  }

  sighted(): this {
    this.state = onLeaderSeen(this.state, 1, settings, this.now, this.out);
    return this;
  }
}

describe('the leaderless monitor', () => {
  it('does not warn when the time without a leader equals the threshold exactly (S4.2)', () => {
    const watch = new Watch().missed();
    watch.stall(settings.warnAfter).missed();
    expect(watch.said).toEqual([]);
    watch.pass(1);
    expect(watch.said.map(({ level }) => level)).toEqual(['warning']);
  });

  it('warns once per period without a leader, strictly after the threshold (S4.2, S4.3)', () => {
    const watch = new Watch().missed().pass(10 * SECOND);
    expect(watch.said).toEqual([]);
    watch.pass(19 * SECOND);
    expect(watch.said).toEqual([{ level: 'warning', at: 10 * SECOND + 1, since: 0 }]);
  });

  it('escalates to a critical message if there is still no leader at the second threshold (S4.5)', () => {
    const watch = new Watch().missed().pass(120 * SECOND);
    expect(watch.said.map(({ level, at }) => [level, at])).toEqual([
      ['warning', 10 * SECOND + 1],
      ['critical', 30 * SECOND + 1],
    ]);
  });

  it('warns again if it loses a leader that had become stable (S4.3)', () => {
    const watch = new Watch()
      .missed()
      .pass(11 * SECOND)
      .sighted()
      .pass(6 * SECOND)
      .missed();
    expect(watch.episodes).toEqual([{ since: 0, length: 11 * SECOND, level: 'warning' }]);
    watch.pass(11 * SECOND);
    expect(watch.said.map(({ level, since }) => [level, since])).toEqual([
      ['warning', 0],
      ['warning', 17 * SECOND],
    ]);
  });

  it('still warns if a leader repeatedly appears and disappears before it is stable (S4.5)', () => {
    const watch = new Watch().missed();
    for (let i = 0; i < 5; i += 1)
      watch
        .pass(2 * SECOND)
        .sighted()
        .pass(SECOND)
        .missed();
    expect(watch.said).toEqual([{ level: 'warning', at: 10 * SECOND + 1, since: 0 }]);
  });

  it('never warns while a leader is known, however long that leader takes to count as stable', () => {
    const watch = new Watch()
      .missed()
      .pass(8 * SECOND)
      .sighted()
      .pass(4 * SECOND);
    expect(watch.said).toEqual([]);
    watch.missed();
    expect(watch.said.map(({ at }) => at)).toEqual([12 * SECOND]);
  });

  it('does not restart the wait for a stable leader when one leader directly follows another', () => {
    const watch = new Watch()
      .missed()
      .pass(11 * SECOND)
      .sighted()
      .pass(4 * SECOND)
      .sighted()
      .pass(SECOND);
    expect(watch.episodes).toEqual([{ since: 0, length: 11 * SECOND, level: 'warning' }]);
  });

  it('ends a leaderless period if the leader became stable while a pause delayed the timer', () => {
    const watch = new Watch()
      .missed()
      .pass(11 * SECOND)
      .sighted()
      .stall(6 * SECOND)
      .missed();
    expect(watch.episodes).toEqual([{ since: 0, length: 11 * SECOND, level: 'warning' }]);
    watch.pass(11 * SECOND);
    expect(watch.said.map(({ since }) => since)).toEqual([0, 17 * SECOND]);
    expect(watch.episodes).toHaveLength(1);
  });

  it('remembers the last sixteen leaderless periods', () => {
    const watch = new Watch();
    for (let i = 0; i < 18; i += 1)
      watch
        .missed()
        .pass(SECOND)
        .sighted()
        .pass(9 * SECOND);
    expect(watch.state.history.map(({ since }) => since)).toEqual(
      Array.from({ length: 16 }, (_, i) => (i + 2) * 10 * SECOND),
    );
  });

  it('agrees with an independent model of episodes, for any history of leaders (S4.3, S4.5)', async () => {
    const stretch = fc.record({
      without: fc.integer({ min: 1, max: 40 * SECOND }),
      with: fc.integer({ min: 1, max: 12 * SECOND }),
    });
    await fc.assert(
      fc.property(fc.array(stretch, { minLength: 1, maxLength: 12 }), (stretches) => {
        const watch = new Watch();
        for (const each of stretches) watch.missed().pass(each.without).sighted().pass(each.with);
        expect(watch.said.map(({ level, at }) => `${level} ${String(at)}`)).toEqual(expectedLines(stretches));
      }),
      { seed: 1 },
    );
  });
});

/** The expected reports are computed from the whole history at once, not step by step. */
function expectedLines(stretches: readonly { readonly without: number; readonly with: number }[]): string[] {
  const lines: string[] = [];
  let at = 0;
  let since = -1;
  let level = 0;
  for (const stretch of stretches) {
    if (since < 0) {
      since = at;
      level = 0;
    }
    const thresholds: readonly (readonly [string, number])[] = [
      ['warning', settings.warnAfter],
      ['critical', settings.criticalAfter],
    ];
    for (const [index, [name, after]] of thresholds.entries()) {
      const due = Math.max(at, since + after + 1);
      if (level === index && due <= at + stretch.without) {
        lines.push(`${name} ${String(due)}`);
        level = index + 1;
      }
    }
    at += stretch.without + stretch.with;
    if (stretch.with >= settings.settledAfter) since = -1;
  }
  return lines;
}
