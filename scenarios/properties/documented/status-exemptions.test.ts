import { describe, expect, it } from 'vitest';
import {
  MS,
  SECOND,
  deliverHeartbeats,
  listingControllers,
  withNetwork,
} from '../status/testing/status-fixture.ts';
import { testExcuse } from '../../../sim/testing/test-excuse.ts';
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

it.each([
  { heartbeats: 40, listedAfter: 5_500 * MS, violation: null },
  { heartbeats: 40, listedAfter: 5_700 * MS, violation: 'converges-in-3s' },
  { heartbeats: 1, listedAfter: 3_000 * MS, violation: 'converges-in-3s' },
])(
  'after $heartbeats heartbeats that a queue has delayed by 3.6 s, a list that is right after $listedAfter µs violates $violation',
  ({ heartbeats, listedAfter, violation }) => {
    const fixture = listingControllers(withNetwork({ bandwidth: 1_000_000 })).pass(4 * SECOND);
    deliverHeartbeats(fixture, [2, 0], heartbeats, 3_600 * MS)
      .stop(2)
      .setOnline(1, 2, false);
    expect(outcomeOf(fixture.pass(listedAfter).setOnline(0, 2, false).pass(SECOND)).violation).toBe(
      violation,
    );
  },
);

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

/** Returns controllers that have run for 4 s, of which ctrl1 has just had a heartbeat from ctrl3. */
const afterHeartbeat = () => deliverHeartbeats(listingControllers().pass(4 * SECOND), [2, 0], 1);

/** The links from ctrl3 fail. It stops after 2 s, and they work again after `failFor`. */
function stopsBehind(fault: 'clogged' | 'cut', failFor: number, listedAfter: number) {
  const fixture = afterHeartbeat();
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
    expect(stopsBehind('clogged', 2100 * MS, 5 * SECOND - 1)).toEqual({
      causes: [NEWER_CUT.cause],
      violation: null,
    });
  });

  it.each([
    ['after those 3 s', 'clogged', 2100 * MS, 5 * SECOND],
    ['if the clog has outlasted the base timeout', 'clogged', 2101 * MS, 4 * SECOND],
    ['if the link was cut instead', 'cut', 2100 * MS, 4 * SECOND],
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
  { slowFor: 2 * SECOND, listedAfter: 3_500 * MS, violation: null },
  { slowFor: 2 * SECOND, listedAfter: 3_700 * MS, violation: 'converges-in-3s' },
  { slowFor: 500 * MS, listedAfter: 3_100 * MS, violation: 'converges-in-3s' },
])(
  'with a clock at half speed for $slowFor µs, a list that is right after $listedAfter µs violates $violation',
  ({ slowFor, listedAfter, violation }) => {
    const fixture = listingControllers().pass(4 * SECOND);
    fixture.world.node(0).ppm = -500_000;
    fixture.conditions().stop(2).setOnline(1, 2, false).pass(slowFor);
    fixture.world.node(0).ppm = 0;
    fixture.conditions().pass(listedAfter - slowFor);
    expect(outcomeOf(fixture.setOnline(0, 2, false).pass(SECOND)).violation).toBe(violation);
  },
);

it.each([
  [3 * SECOND - 1, null],
  [3 * SECOND, 'converges-in-3s'],
])(
  'an echo that waits for a paused controller counts from that pause, with the list right after %i µs',
  (after, violation) => {
    const fixture = afterHeartbeat();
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
  [2100, 3 * SECOND - 1, null],
  [2100, 3 * SECOND, 'converges-in-3s'],
  [2101, 2 * SECOND, 'converges-in-3s'],
])(
  'a cut that replaces a pause of %i ms, with the list right %i µs after the cut, violates %s',
  (pausedMs, after, violation) => {
    const fixture = afterHeartbeat();
    fixture.world.node(2).paused = true;
    fixture.conditions().setOnline(1, 2, false).pass(SECOND);
    for (const node of [0, 1])
      fixture.world.setOneWay(node, 2, { ...fixture.world.link(node, 2), cut: true });
    fixture
      .conditions()
      .pass(pausedMs * MS - SECOND)
      .world.node(2).paused = false;
    fixture.conditions().setOnline(2, 0, false).setOnline(2, 1, false);
    fixture
      .pass(after + SECOND - pausedMs * MS)
      .setOnline(0, 2, false)
      .pass(SECOND);
    expect(outcomeOf(fixture).violation).toBe(violation);
  },
);

it("the observer's own brief pause does not make a long silence short", () => {
  const fixture = afterHeartbeat();
  const pause = (node: number, paused: boolean) => {
    fixture.world.node(node).paused = paused;
    return fixture.conditions();
  };
  pause(2, true)
    .setOnline(0, 2, false)
    .setOnline(1, 2, false)
    .pass(9 * SECOND);
  for (const node of [0, 1]) fixture.world.setOneWay(node, 2, { ...fixture.world.link(node, 2), cut: true });
  fixture.conditions().pass(500 * MS);
  pause(0, true).pass(100 * MS);
  pause(0, false).pass(400 * MS);
  pause(2, false).setOnline(2, 0, false).setOnline(2, 1, false).setOnline(0, 2, true).pass(SECOND);
  expect(outcomeOf(fixture.setOnline(0, 2, false).pass(3 * SECOND)).violation).toBe('converges-in-3s');
});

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
    isExempt ? { causes: [SLOW_LINK.cause], violation: null } : { causes: [], violation: 'converges-in-3s' },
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
