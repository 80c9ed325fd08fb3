import { describe, expect, it } from 'vitest';
import type { LeaderView } from '../../../core/controller/index.ts';
import {
  MS,
  SECOND,
  deliverHeartbeats,
  listingControllers,
  withNetwork,
  reportOf,
} from '../status/testing/status-fixture.ts';
import { partial } from '../testing/checker-cases.ts';
import type { ControllerFixture } from '../testing/controllers.ts';

const CUT = { cut: true, latency: [50_000, 200_000] } as const;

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

  it.each([
    [{ latency: [0, 250 * MS] }, 3 * SECOND],
    [{ loss: 0.01 }, 3 * SECOND],
    [{ bandwidth: 1_000_000 }, 3 * SECOND],
    [{ latency: [0, SECOND] }, 3700 * MS],
  ] as const)('gives a crash in the network %j a limit of %i µs', (network, limit) => {
    const fixture = listingControllers(withNetwork(network)).pass(4 * SECOND);
    expect(fixture.stop(2).pass(limit - 1).violated).toEqual([]);
    expect(fixture.pass(1).violated).toEqual(['converges-in-3s']);
  });
});

describe('the property lists-are-right', () => {
  /**
   * Two minutes with 5 % loss yield 9 × 10 × 117 observations. One pair is wrong for the given number of
   * them.
   */
  const lossy = (wrong: number): ReturnType<typeof listingControllers> => {
    const fixture = listingControllers(withNetwork({ loss: 0.05 }))
      .ignoring('converges-in-3s')
      .pass(3 * SECOND);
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
    const fixture = listingControllers(withNetwork({ loss: 0.05 }))
      .ignoring('converges-in-3s')
      .pass(3 * SECOND);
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

  it('counts a wrong status for its whole duration', () => {
    const fixture = listingControllers(withNetwork({ loss: 0.05 })).pass(3 * SECOND);
    fixture.setOnline(0, 1, false).pass(250 * MS);
    fixture
      .setOnline(0, 1, true)
      .pass(750 * MS)
      .end();
    expect(fixture.shared.get('statusAccuracy')).toEqual({ right: 87, n: 90 });
  });
});
