import { describe, expect, it } from 'vitest';
import type { LeaderView } from '../../../core/controller/index.ts';
import {
  MS,
  SECOND,
  deliverHeartbeats,
  listingControllers,
  withNetwork,
  reportOf,
} from '../guarantees/status-convergence/testing/status-fixture.ts';
import { testExcuse } from '../../../sim/testing/test-excuse.ts';
import { partial } from '../testing/checker-cases.ts';
import type { ControllerFixture } from '../testing/controllers.ts';
import { BUSY, HELD_UP, NEWER_CUT, SLOW_LINK, SUSPENDED } from './status-exemptions.ts';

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

const CUT = { cut: true, latency: [50_000, 200_000] } as const;

/** For 1 s, nobody hears ctrl3, and then it hears nobody. A heartbeat and its echo can pass in between. */
function oneCutReplacesAnother(listedAfter: number) {
  const fixture = listingControllers().pass(4 * SECOND);
  for (const node of [0, 1]) fixture.world.setOneWay(2, node, { ...fixture.world.link(2, node), cut: true });
  fixture.conditions().pass(SECOND);
  for (const node of [0, 1]) {
    fixture.world.setOneWay(2, node, { ...fixture.world.link(2, node), cut: false });
    fixture.world.setOneWay(node, 2, { ...fixture.world.link(node, 2), cut: true });
  }
  fixture.conditions().setOnline(1, 2, false).setOnline(2, 0, false).setOnline(2, 1, false);
  return fixture
    .pass(listedAfter)
    .setOnline(0, 2, false)
    .pass(4 * SECOND);
}

testExcuse(NEWER_CUT, {
  alone: () => outcomeOf(oneCutReplacesAnother(1 * SECOND + 1500 * MS)),
  withBug: () => outcomeOf(oneCutReplacesAnother(3 * SECOND)),
});

/** The links from ctrl3 fail. It stops after 2 s, and they work again after `failFor`. */
function stopsBehind(fault: 'clogged' | 'cut', failFor: number, listedAfter: number) {
  const fixture = listingControllers().pass(4 * SECOND);
  const setLinks = (isBroken: boolean) => {
    for (const node of [0, 1])
      fixture.world.setOneWay(2, node, { ...fixture.world.link(2, node), [fault]: isBroken });
    return fixture.conditions();
  };
  setLinks(true)
    .setOnline(1, 2, false)
    .pass(2 * SECOND)
    .stop(2)
    .pass(failFor - 2 * SECOND);
  setLinks(false)
    .pass(listedAfter - failFor)
    .setOnline(0, 2, false)
    .pass(4 * SECOND);
  return outcomeOf(fixture);
}

describe('an echo that a clog releases after its sender has stopped', () => {
  it('counts as a proof of life for 3 s from the stop', () => {
    expect(stopsBehind('clogged', 2500 * MS, 5 * SECOND - 1)).toEqual({
      causes: [NEWER_CUT.cause],
      violation: null,
    });
  });

  it.each([
    ['after those 3 s', 'clogged', 2500 * MS, 5 * SECOND],
    ['while the clog lasts', 'clogged', 3500 * MS, 4 * SECOND],
    ['if the link was cut instead', 'cut', 2500 * MS, 4 * SECOND],
  ] as const)('exempts nothing %s', (_, fault, failFor, listedAfter) => {
    expect(stopsBehind(fault, failFor, listedAfter).violation).toBe('converges-in-3s');
  });
});

/** ctrl3 comes back, but earlier messages hold up its link to ctrl1 for 2 s. */
function returnsBehindHeldLink(listedAfter: number) {
  const fixture = listingControllers()
    .stop(2)
    .setOnline(0, 2, false)
    .setOnline(1, 2, false)
    .pass(4 * SECOND);
  fixture.world.holdUp(0, 2, fixture.world.now + 2200 * MS);
  fixture.startController(2).setOnline(1, 2, true).setOnline(2, 0, true).setOnline(2, 1, true);
  return fixture
    .pass(listedAfter)
    .setOnline(0, 2, true)
    .pass(4 * SECOND);
}

testExcuse(HELD_UP, {
  alone: () => outcomeOf(returnsBehindHeldLink(5 * SECOND - 1)),
  withBug: () => outcomeOf(returnsBehindHeldLink(5 * SECOND)),
});

/** ctrl3 stops, and 1 s later ctrl1 begins a save of 5 s. */
function stopsDuringSave(isListedAfterSave: boolean) {
  const fixture = listingControllers()
    .pass(4 * SECOND)
    .stop(2)
    .setOnline(1, 2, false)
    .pass(SECOND);
  fixture.world.node(0).savingSince = fixture.world.now;
  fixture.pass(5 * SECOND).world.node(0).savingSince = -1;
  return fixture.conditions().setOnline(0, 2, !isListedAfterSave).pass(SECOND);
}

testExcuse(BUSY, {
  alone: () => outcomeOf(stopsDuringSave(true)),
  withBug: () => outcomeOf(stopsDuringSave(false)),
});

/** ctrl1 is suspended for 5 s, and ctrl3 stops meanwhile. */
function stopsDuringSuspension(listedAfter: number) {
  const fixture = listingControllers().pass(4 * SECOND);
  fixture.world.node(0).paused = true;
  fixture
    .conditions()
    .stop(2)
    .setOnline(1, 2, false)
    .setOnline(1, 0, false)
    .pass(5 * SECOND);
  const localClock = fixture.world.localClock.bind(fixture.world);
  fixture.world.localClock = (node) => localClock(node) - (node === 0 ? 5 * SECOND : 0);
  fixture.world.node(0).paused = false;
  return fixture.conditions().setOnline(1, 0, true).pass(listedAfter).setOnline(0, 2, false).pass(SECOND);
}

testExcuse(SUSPENDED, {
  alone: () => outcomeOf(stopsDuringSuspension(3 * SECOND - 1)),
  withBug: () => outcomeOf(stopsDuringSuspension(3 * SECOND)),
});

it.each([
  [3 * SECOND - 1, null],
  [3 * SECOND, 'converges-in-3s'],
])(
  'an echo that waits for a paused controller counts from that pause, with the list right after %i µs',
  (after, violation) => {
    const fixture = listingControllers().pass(4 * SECOND);
    const pause = (node: number, paused: boolean) => {
      fixture.world.node(node).paused = paused;
      return fixture.conditions();
    };
    pause(2, true).pass(SECOND);
    pause(0, true).pass(100 * MS);
    pause(2, false)
      .pass(100 * MS)
      .stop(2)
      .setOnline(1, 2, false);
    pause(0, false)
      .pass(after - 200 * MS)
      .setOnline(0, 2, false)
      .pass(SECOND);
    expect(outcomeOf(fixture).violation).toBe(violation);
  },
);

it.each([
  [3 * SECOND - 1, null],
  [3 * SECOND, 'converges-in-3s'],
])(
  'a cut that replaces a pause counts from that cut, with the list right after %i µs',
  (after, violation) => {
    const fixture = listingControllers().pass(4 * SECOND);
    fixture.world.node(2).paused = true;
    fixture.conditions().setOnline(1, 2, false).pass(SECOND);
    for (const node of [0, 1])
      fixture.world.setOneWay(node, 2, { ...fixture.world.link(node, 2), cut: true });
    fixture.conditions().pass(SECOND).world.node(2).paused = false;
    fixture.conditions().setOnline(2, 0, false).setOnline(2, 1, false);
    fixture
      .pass(after - SECOND)
      .setOnline(0, 2, false)
      .pass(SECOND);
    expect(outcomeOf(fixture).violation).toBe(violation);
  },
);

/** ctrl3 stops, and 2 s later the leader ctrl2 is suspended for 100 ms. */
function stopsBeforeSuspension(listedAfter: number, isLeaderHeard: boolean) {
  const fixture = listingControllers().makeLeader(1);
  if (!isLeaderHeard) for (const node of [0, 2]) fixture.world.setLink(1, node, CUT);
  fixture
    .conditions()
    .setOnline(0, 1, isLeaderHeard)
    .setOnline(2, 1, isLeaderHeard)
    .setOnline(1, 0, isLeaderHeard);
  fixture
    .setOnline(1, 2, isLeaderHeard)
    .passAsLeader(1, 4 * SECOND)
    .stop(2)
    .setOnline(1, 2, false)
    .passAsLeader(1, 2 * SECOND);
  fixture.world.node(1).paused = true;
  fixture.conditions().pass(100 * MS);
  const localClock = fixture.world.localClock.bind(fixture.world);
  fixture.world.localClock = (node) => localClock(node) - (node === 1 ? 100 * MS : 0);
  fixture.world.node(1).paused = false;
  return outcomeOf(
    fixture
      .conditions()
      .pass(listedAfter - 2100 * MS)
      .setOnline(0, 2, false)
      .pass(MS),
  );
}

it.each([
  [3100 * MS - 1, true, null],
  [3100 * MS, true, 'converges-in-3s'],
  [3050 * MS, false, 'converges-in-3s'],
])(
  "a leader's brief suspension, with the list right after %i µs and the leader heard: %j",
  (after, isHeard, violation) => {
    expect(stopsBeforeSuspension(after, isHeard).violation).toBe(violation);
  },
);

const samplesOf = (fixture: ControllerFixture, measure: string) =>
  (fixture.end().measured.get(measure) ?? []).filter((ms) => ms > 0);

describe('the time for which a list is stale', () => {
  it('runs from the fault to the correct list', () => {
    const fixture = listingControllers()
      .pass(10 * SECOND)
      .stop(2)
      .pass(SECOND)
      .setOnline(0, 2, false);
    fixture
      .pass(2 * SECOND - 1)
      .setOnline(1, 2, false)
      .pass(10 * SECOND);
    expect(samplesOf(fixture, 'checkedConvergenceMs')).toEqual([1000, 3000]);
  });

  it('continues through a change of leader', () => {
    const fixture = listingControllers()
      .pass(10 * SECOND)
      .stop(2)
      .setOnline(1, 2, false)
      .pass(SECOND);
    fixture.makeLeader(1).passAsLeader(1, SECOND).setOnline(0, 2, false).pass(1);
    expect(samplesOf(fixture, 'checkedConvergenceMs')).toEqual([2000]);
  });

  it('ends when the row is correct for good', () => {
    const fixture = listingControllers()
      .pass(10 * SECOND)
      .stop(2)
      .setOnline(1, 2, false);
    for (const online of [false, true, false]) fixture.pass(500 * MS).setOnline(0, 2, online);
    expect(samplesOf(fixture.pass(SECOND), 'checkedConvergenceMs')).toEqual([1500]);
  });

  it('counts a change that is overtaken before it is listed', () => {
    const fixture = listingControllers()
      .pass(10 * SECOND)
      .stop(2)
      .setOnline(1, 2, false)
      .pass(SECOND);
    fixture.startController(2).setAllOnline().pass(SECOND);
    expect(samplesOf(fixture, 'checkedConvergenceMs')).toEqual([1000]);
  });

  it('is measured apart if the controller loses its leader meanwhile', () => {
    const lostLeaderMs = (stopped: number) => {
      const fixture = listingControllers().makeLeader(2).pass(SECOND).stop(stopped).pass(SECOND);
      return samplesOf(
        fixture.setOnline(0, stopped, false).setOnline(3 - stopped, stopped, false),
        'lostLeaderMs',
      );
    };
    expect([2, 1].map(lostLeaderMs)).toEqual([[1000, 1000], []]);
  });

  it('of an exempt change is measured apart from the others', () => {
    expect(samplesOf(stopsBehindSlowLink(3_500 * MS), 'checkedConvergenceMs')).toEqual([]);
    expect(samplesOf(stopsBehindSlowLink(3_500 * MS), 'statusConvergenceMs')).toEqual([3500]);
  });

  it('leaves out the time for which the controller itself was down', () => {
    const fixture = listingControllers()
      .pass(4 * SECOND)
      .stop(0)
      .setOnline(1, 0, false)
      .setOnline(2, 0, false);
    fixture
      .pass(SECOND)
      .stop(2)
      .setOnline(1, 2, false)
      .pass(500 * MS)
      .startController(0)
      .setOnline(1, 0, true);
    fixture.setOnline(0, 1, true).setOnline(0, 2, true).pass(SECOND).setOnline(0, 2, false).pass(MS);
    expect(samplesOf(fixture, 'checkedConvergenceMs')).toEqual([1000]);
  });

  it('counts from the first of two cuts', () => {
    expect(Math.max(...samplesOf(oneCutReplacesAnother(2500 * MS), 'statusConvergenceMs'))).toBe(3500);
  });

  it('leaves out the time in which the controller could not respond', () => {
    expect(samplesOf(stopsDuringSave(true), 'statusConvergenceMs')).toEqual([1000]);
  });
});

describe('the property converges-in-3s', () => {
  it('passes if every list is correct, and counts as exercised for each pair of controllers once 3 s have passed', () => {
    const fixture = listingControllers();
    fixture.pass(3 * SECOND - 1);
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

  it.each<[string, (fixture: ControllerFixture, turn: number) => unknown]>([
    ['a change of leader', (fixture, turn) => fixture.makeLeader(turn % 2)],
    ["a flap of the dead node's link", ({ world }, turn) => world.setLink(0, 2, turn % 2 === 0 ? CUT : {})],
    ['a link that is held up', ({ world }) => world.holdUp(0, 2, world.now + 5 * SECOND)],
  ])('allows exactly 3 s after a crash, regardless of %s', (_, disturb) => {
    const fixture = listingControllers()
      .pass(10 * SECOND)
      .stop(2)
      .setOnline(1, 2, false);
    for (const turn of [0, 1, 2]) {
      disturb(fixture.pass(turn === 0 ? SECOND - 1 : SECOND), turn);
      fixture.conditions();
    }
    expect(fixture.violated).toEqual([]);
    expect(fixture.pass(1).violated).toEqual(['converges-in-3s']);
  });

  it('allows no more time for a healthy member after a change of leader', () => {
    const fixture = listingControllers()
      .pass(10 * SECOND)
      .makeLeader(2)
      .setOnline(0, 1, false);
    expect(fixture.pass(0).violated).toEqual(['converges-in-3s']);
  });

  it('fails if a list becomes wrong long after it was correct', () => {
    const fixture = listingControllers()
      .pass(20 * SECOND)
      .setOnline(0, 1, false);
    expect(fixture.pass(0).violated).toEqual(['converges-in-3s']);
  });

  it('restarts the 3 s of a partial partition whenever a link changes', () => {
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
    for (const node of [0, 1]) fixture.status(node, { leaderReport: reportOf(2, view) });
    fixture
      .setOnline(0, 1, false)
      .setOnline(1, 0, false)
      .passAsLeader(2, 10 * SECOND);
    expect(fixture.violated).toEqual([]);
    // From here on there is no leader, and the last one's status no longer counts.
    fixture.pass(10 * SECOND);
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

describe('the measure statusAccuracyAtAnyTime', () => {
  it('counts the first 3 s after a change too', () => {
    const fixture = listingControllers().setOnline(0, 1, false).pass(SECOND).setOnline(0, 1, true);
    expect(fixture.pass(SECOND).end().shared.get('statusAccuracyAtAnyTime')).toEqual({ right: 170, n: 180 });
  });
});

describe('the measure statusPromised', () => {
  it('counts a change that lasts 3 s as unchecked if another link has broken meanwhile', () => {
    const fixture = listingControllers().pass(SECOND);
    fixture.world.setLink(1, 2, CUT);
    // All six pairs were connected from the start, and two are not any more.
    expect(
      fixture
        .conditions()
        .pass(2 * SECOND)
        .shared.get('statusPromised'),
    ).toEqual({ right: 2, n: 4 });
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
