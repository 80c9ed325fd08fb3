import { describe, expect, it } from 'vitest';
import type { LeaderView } from '../../../core/controller/index.ts';
import {
  MS,
  SECOND,
  deliverHeartbeats,
  listingControllers,
  withNetwork,
} from '../guarantees/status-convergence/testing/status-fixture.ts';
import { testExcuse } from '../../../sim/testing/test-excuse.ts';
import { partial } from '../testing/checker-cases.ts';
import type { ControllerFixture } from '../testing/controllers.ts';
import { SLOW_LINK } from './status-convergence.ts';

/** The link between ctrl1 and ctrl3 is slow for a time, with a round trip of 2 s. Then ctrl3 stops. */
function stopsBehindSlowLink(
  listedAfter: number,
  { heartbeatsBefore = 8, slowFor = 13 * SECOND, heartbeatsAfter = 0, theirDelay = 0 } = {},
) {
  const fixture = deliverHeartbeats(listingControllers().pass(4 * SECOND), [2, 0], heartbeatsBefore);
  fixture.world.setLink(0, 2, { latency: [SECOND, SECOND] });
  fixture.conditions().pass(slowFor);
  fixture.world.setLink(0, 2, {});
  deliverHeartbeats(fixture.conditions(), [2, 0], heartbeatsAfter, theirDelay);
  return fixture
    .stop(2)
    .setOnline(1, 2, false)
    .pass(listedAfter)
    .setOnline(0, 2, false)
    .pass(2 * SECOND);
}

const outcomeOf = ({ excused, violated }: ControllerFixture) => ({
  causes: excused,
  violation: violated[0] ?? null,
});

testExcuse(SLOW_LINK, {
  alone: () => outcomeOf(stopsBehindSlowLink(4_990 * MS)),
  withBug: () => outcomeOf(stopsBehindSlowLink(5_001 * MS)),
});

describe('the property converges-in-3s', () => {
  it('passes if every list is correct, and counts as exercised for each pair of controllers once 3 s have passed', () => {
    const fixture = listingControllers();
    fixture.pass(3 * SECOND - 1);
    fixture.end();
    expect(fixture.exercised.get('converges-in-3s')).toBeUndefined();
    fixture.pass(1);
    fixture.end();
    expect(fixture.violated).toEqual([]);
    expect(fixture.exercised.get('converges-in-3s')).toBe(9);
  });

  it('fails if a controller lists a stopped node as online, or a running node as offline', () => {
    const gone = listingControllers();
    gone.pass(4 * SECOND);
    gone.stop(2).pass(3 * SECOND);
    expect(gone.violated).toEqual(['converges-in-3s']);
    const unseen = listingControllers().setOnline(0, 1, false);
    unseen.pass(3 * SECOND);
    expect(unseen.violated).toEqual(['converges-in-3s']);
  });

  it('allows exactly 3 s, and measures the convergence time', () => {
    const fixture = listingControllers().pass(10 * SECOND);
    const earlier = fixture.measured.get('statusConvergenceMs')?.length ?? 0;
    fixture.stop(2).pass(3 * SECOND - 1);
    expect(fixture.violated).toEqual([]);
    fixture
      .setOnline(0, 2, false)
      .setOnline(1, 2, false)
      .pass(10 * SECOND);
    expect(fixture.violated).toEqual([]);
    expect(fixture.measured.get('statusConvergenceMs')?.slice(earlier)).toEqual([3000, 3000]);
  });

  it.each([1, 2, 3])(
    'keeps the deadline of a link that is held up for %i s, beside one held up for 2 s',
    (seconds) => {
      const fixture = listingControllers().pass(10 * SECOND);
      const inTime = fixture.world.now + 200 * MS;
      fixture.world.holdUp(0, 2, inTime + seconds * SECOND);
      fixture.world.holdUp(1, 2, inTime + 2 * SECOND);
      fixture.stop(2).setOnline(1, 2, false);
      expect(fixture.pass((seconds + 3) * SECOND - 1).violated).toEqual([]);
      expect(fixture.pass(1).violated).toEqual(['converges-in-3s']);
    },
  );

  it('separately measures the convergence time after the observer has lost the leader whose view it used', () => {
    const fixture = listingControllers().makeLeader(2).pass(SECOND);
    fixture.stop(2).pass(2 * SECOND);
    expect(fixture.measured.get('lostLeaderMs')).toBeUndefined();
    fixture.setOnline(0, 2, false);
    expect(fixture.measured.get('lostLeaderMs')).toEqual([2000]);
    const other = listingControllers().makeLeader(2).pass(SECOND);
    other.stop(1).setOnline(2, 1, false);
    expect(other.measured.get('lostLeaderMs')).toBeUndefined();
  });

  it('fails if a list becomes wrong long after it was correct', () => {
    const fixture = listingControllers()
      .pass(20 * SECOND)
      .setOnline(0, 1, false);
    expect(fixture.violated).toEqual(['converges-in-3s']);
  });

  it('restarts the deadline whenever a link, node or leader that determines the true status changes', () => {
    const fixture = listingControllers();
    for (let turn = 0; turn < 5; turn += 1) {
      fixture.world.setLink(0, 1, { cut: turn % 2 === 0, latency: [50_000, 200_000] });
      fixture.conditions().pass(3 * SECOND - 1);
    }
    expect(fixture.violated).toEqual([]);
    fixture.pass(1);
    expect(fixture.violated).toEqual(['converges-in-3s']);
  });

  it("takes the true status from a reachable leader's links, and from the observer's own once the lease has expired", () => {
    const view: LeaderView = { term: 2, online: [true, true, true] };
    const fixture = listingControllers().makeLeader(2);
    fixture.world.setLink(0, 1, { cut: true, latency: [50_000, 200_000] });
    fixture.conditions();
    for (const node of [0, 1]) fixture.status(node, { leaderReport: { from: 2, view } });
    fixture
      .setOnline(0, 1, false)
      .setOnline(1, 0, false)
      .passAsLeader(2, 10 * SECOND);
    expect(fixture.violated).toEqual([]);
    // From here on there is no leader, and the last one's status no longer counts.
    fixture.pass(10 * SECOND);
    expect(fixture.violated).toEqual(['converges-in-3s']);
  });

  it.each([
    { since: '2 s', wait: 2 * SECOND, wrongFor: 3 * SECOND - 1, violated: [] },
    { since: '2 s', wait: 2 * SECOND, wrongFor: 3 * SECOND, violated: ['converges-in-3s'] },
    { since: '3 s', wait: 3 * SECOND, wrongFor: 0, violated: ['converges-in-3s'] },
  ])(
    'finds $violated if a list is wrong for $wrongFor µs after a reconnect to the leader of $since ago',
    ({ wait, wrongFor, violated }) => {
      const fixture = listingControllers()
        .makeLeader(2)
        .stop(1)
        .setOnline(0, 1, false)
        .setOnline(2, 1, false);
      fixture.world.setLink(2, 0, { cut: true, latency: [50_000, 200_000] });
      fixture
        .conditions()
        .setOnline(0, 2, false)
        .setOnline(2, 0, false)
        .passAsLeader(2, 4 * SECOND);
      fixture.stop(2).startController(2).pass(wait);

      fixture.world.setLink(2, 0, {});
      fixture.conditions().setOnline(0, 2, true).setOnline(2, 0, true).setOnline(0, 1, true).pass(wrongFor);

      expect(fixture.violated).toEqual(violated);
    },
  );

  it('keeps the deadline if the link to a recent leader only gets slower', () => {
    const fixture = listingControllers()
      .makeLeader(2)
      .passAsLeader(2, 4 * SECOND);
    fixture
      .stop(2)
      .startController(2)
      .stop(1)
      .setOnline(2, 1, false)
      .pass(2500 * MS);

    fixture.world.setLink(2, 0, { latency: [300 * MS, 300 * MS] });
    fixture.conditions().pass(500 * MS);

    expect(fixture.violated).toEqual(['converges-in-3s']);
  });

  it('allows no more time for a short delay of a link that had been slow from the start', () => {
    const fixture = deliverHeartbeats(listingControllers().pass(4 * SECOND), [2, 0], 1);
    for (const [latency, lasts] of [
      [300 * MS, 600 * MS],
      [4 * SECOND, 100 * MS],
    ] as const) {
      fixture.world.setLink(0, 2, { latency: [latency, latency] });
      fixture.conditions().pass(lasts);
      fixture.world.setLink(0, 2, {});
      deliverHeartbeats(fixture.conditions(), [2, 0], 12);
    }

    fixture
      .stop(2)
      .setOnline(1, 2, false)
      .pass(3 * SECOND);

    expect(fixture.violated).toEqual(['converges-in-3s']);
  });

  it("does not excuse a list because of the controller's own estimate of the delay", () => {
    const fixture = listingControllers()
      .pass(4 * SECOND)
      .peer(0, 2, { delay: 5 * SECOND });
    fixture.stop(2).setOnline(1, 2, false);
    expect(fixture.pass(3 * SECOND).violated).toEqual(['converges-in-3s']);
  });

  it('allows no more time after late heartbeats', () => {
    const fixture = deliverHeartbeats(listingControllers().pass(4 * SECOND), [2, 0], 50, 20 * SECOND);
    fixture.stop(2).setOnline(1, 2, false);
    expect(fixture.pass(3 * SECOND).violated).toEqual(['converges-in-3s']);
  });

  it.each([
    { link: 'was slow for 12 s', history: { slowFor: 12 * SECOND }, isExempt: false },
    { link: 'has recovered', history: { heartbeatsAfter: 24 }, isExempt: false },
    { link: 'is still recovering', history: { heartbeatsAfter: 23 }, isExempt: true },
    { link: 'was slow from the start', history: { heartbeatsBefore: 7, slowFor: SECOND }, isExempt: true },
    {
      link: 'was slow from the start, and is still recovering',
      history: { heartbeatsBefore: 7, slowFor: SECOND, heartbeatsAfter: 23 },
      isExempt: true,
    },
    {
      link: 'was slow from the start, and has recovered',
      history: { heartbeatsBefore: 7, slowFor: SECOND, heartbeatsAfter: 24 },
      isExempt: false,
    },
    {
      link: 'has only delivered what it had held up',
      history: { heartbeatsAfter: 24, theirDelay: SECOND },
      isExempt: true,
    },
  ])('exempts a change behind a link that $link: $isExempt', ({ history, isExempt }) => {
    expect(outcomeOf(stopsBehindSlowLink(3_500 * MS, history))).toEqual(
      isExempt
        ? { causes: [SLOW_LINK.cause], violation: null }
        : { causes: [], violation: 'converges-in-3s' },
    );
  });

  it("does not exempt another peer's crash because a follower's link has stayed slow", () => {
    const fixture = deliverHeartbeats(listingControllers().pass(4 * SECOND), [2, 0], 8);
    fixture.world.setLink(0, 2, { latency: [SECOND, SECOND] });
    fixture.conditions().pass(13 * SECOND);
    fixture
      .stop(2)
      .stop(1)
      .setOnline(0, 2, false)
      .pass(3 * SECOND);
    expect(outcomeOf(fixture)).toEqual({ causes: [], violation: 'converges-in-3s' });
  });

  it('measures a change behind a link that stayed slow apart from the others', () => {
    const fixture = stopsBehindSlowLink(3_500 * MS);
    expect(Math.max(...(fixture.measured.get('checkedConvergenceMs') ?? []))).toBe(0);
    expect(fixture.measured.get('statusConvergenceMs')).toContain(3500);
  });

  it('fails if a leader lists itself as another incarnation than its disk has', () => {
    const fixture = listingControllers().makeLeader(2);
    expect(fixture.pass(0).violated).toEqual([]);
    const { configuration } = fixture.controller(2).raft;
    const members = configuration.members.map((member) => ({ ...member, incarnation: 77 }));
    fixture.raft(2, { configuration: { ...configuration, members } });
    expect(fixture.pass(0).violated).toEqual(['converges-in-3s']);
  });

  it('fails if the list lacks a member that the controller has logged', () => {
    const changed = (id: number) => {
      const event = partial({ eventType: 'members.changed', peers: [{ id: 0 }, { id }] });
      return listingControllers().note(0, { kind: 'cluster-event', event }).pass(0).violated;
    };
    expect(changed(2)).toEqual([]);
    expect(changed(3)).toEqual(['converges-in-3s']);
  });

  it('is checked only with the default settings, no message loss and at most 200 ms of latency', () => {
    for (const of of [
      withNetwork({ latency: [0, 200_001] }),
      withNetwork({ loss: 0.01 }),
      withNetwork({ bandwidth: 1_000_000 }),
    ]) {
      const fixture = listingControllers(of).setOnline(0, 1, false);
      fixture.pass(20 * SECOND).end();
      expect(fixture.violated).toEqual([]);
      expect(fixture.exercised.get('converges-in-3s')).toBeUndefined();
    }
  });
});

describe('the property lists-are-right', () => {
  /**
   * Two minutes with 5 % loss yield 9 × 10 × 117 observations. One pair is wrong for the given number of
   * them.
   */
  const lossy = (wrong: number): ReturnType<typeof listingControllers> => {
    const fixture = listingControllers(withNetwork({ loss: 0.05 })).pass(3 * SECOND);
    fixture.setOnline(0, 1, false).pass(wrong * 100 * MS);
    return fixture.setOnline(0, 1, true);
  };
  const ended = (fixture: ReturnType<typeof listingControllers>): ReturnType<typeof listingControllers> => {
    fixture.pass(117 * SECOND).end();
    return fixture;
  };

  it('allows at most one wrong observation in a thousand when messages are lost', () => {
    expect(ended(lossy(10)).violated).toEqual([]);
    expect(ended(lossy(10)).exercised.get('lists-are-right')).toBe(1);
    expect(ended(lossy(12)).violated).toEqual(['lists-are-right']);
  });

  it('is not checked if there are too few observations', () => {
    const fixture = lossy(12);
    fixture.pass(SECOND).end();
    expect(fixture.violated).toEqual([]);
    expect(fixture.exercised.get('lists-are-right')).toBeUndefined();
  });

  it('counts wrong observations after late heartbeats too', () => {
    const fixture = listingControllers(withNetwork({ loss: 0.05 })).pass(3 * SECOND);
    deliverHeartbeats(fixture, [1, 0], 50, 6 * SECOND)
      .setOnline(0, 1, false)
      .pass(5 * SECOND)
      .setOnline(0, 1, true);
    expect(ended(fixture).violated).toEqual(['lists-are-right']);
  });
});

describe('the measure statusAccuracy', () => {
  it('counts one observation per pair every 100 ms, once the true status has been constant for 3 s', () => {
    const fixture = listingControllers().pass(3 * SECOND);
    fixture.pass(SECOND).end();
    expect(fixture.shared.get('statusAccuracy')).toEqual({ right: 90, n: 90 });
  });

  it('counts a wrong status for its whole duration in a run without a bound', () => {
    const fixture = listingControllers(withNetwork({ loss: 0.05 })).pass(3 * SECOND);
    fixture.setOnline(0, 1, false).pass(250 * MS);
    fixture
      .setOnline(0, 1, true)
      .pass(750 * MS)
      .end();
    expect(fixture.shared.get('statusAccuracy')).toEqual({ right: 87, n: 90 });
  });
});
