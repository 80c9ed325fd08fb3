import { describe, expect, it } from 'vitest';
import type { LeaderView } from '../../../../core/controller/index.ts';
import { MS, SECOND, connectedControllers, withNetwork } from './testing/status-fixture.ts';

describe('the property converges-in-3s', () => {
  it('passes if every list is correct, and counts as exercised for each pair of controllers once 3 s have passed', () => {
    const fixture = connectedControllers();
    fixture.pass(3 * SECOND - 1);
    fixture.end();
    expect(fixture.exercised.get('converges-in-3s')).toBeUndefined();
    fixture.pass(1);
    fixture.end();
    expect(fixture.violated).toEqual([]);
    expect(fixture.exercised.get('converges-in-3s')).toBe(9);
  });

  it('fails if a controller lists a stopped node as online, or a running node as offline', () => {
    const gone = connectedControllers();
    gone.pass(4 * SECOND);
    gone.stop(2).pass(3 * SECOND);
    expect(gone.violated).toEqual(['converges-in-3s']);
    const unseen = connectedControllers().setOnline(0, 1, false);
    unseen.pass(3 * SECOND);
    expect(unseen.violated).toEqual(['converges-in-3s']);
  });

  it('allows exactly 3 s, and measures the convergence time', () => {
    const fixture = connectedControllers().pass(10 * SECOND);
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
      const fixture = connectedControllers().pass(10 * SECOND);
      const inTime = fixture.world.now + 200 * MS;
      fixture.world.holdUp(0, 2, inTime + seconds * SECOND);
      fixture.world.holdUp(1, 2, inTime + 2 * SECOND);
      fixture.stop(2).setOnline(1, 2, false);
      expect(fixture.pass((seconds + 3) * SECOND - 1).violated).toEqual([]);
      expect(fixture.pass(1).violated).toEqual(['converges-in-3s']);
    },
  );

  it('separately measures the convergence time after the observer has lost the leader whose view it used', () => {
    const fixture = connectedControllers().makeLeader(2).pass(SECOND);
    fixture.stop(2).pass(2 * SECOND);
    expect(fixture.measured.get('lostLeaderMs')).toBeUndefined();
    fixture.setOnline(0, 2, false);
    expect(fixture.measured.get('lostLeaderMs')).toEqual([2000]);
    const other = connectedControllers().makeLeader(2).pass(SECOND);
    other.stop(1).setOnline(2, 1, false);
    expect(other.measured.get('lostLeaderMs')).toBeUndefined();
  });

  it('fails if a list becomes wrong long after it was correct', () => {
    const fixture = connectedControllers()
      .ignoring('nobody-offline-when-calm')
      .pass(20 * SECOND)
      .setOnline(0, 1, false);
    expect(fixture.violated).toEqual(['converges-in-3s']);
  });

  it('restarts the deadline whenever a link, node or leader that determines the true status changes', () => {
    const fixture = connectedControllers();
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
    const fixture = connectedControllers().makeLeader(2).ignoring('record-converges');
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

  it('treats a joining node as the listed member from the moment it has persisted the cluster id', () => {
    const fixture = connectedControllers();
    const member = fixture.controller(2);
    const as = (incarnation: number): typeof member => {
      const durable = { ...member.raft.durable, incarnation };
      return { ...member, raft: { ...member.raft, durable } };
    };
    fixture.stop(2).startWith(2, as(77));
    for (const node of [0, 1]) fixture.setOnline(node, 2, false);
    expect(fixture.pass(4 * SECOND).violated).toEqual([]);
    fixture.release(2, as(member.raft.durable.incarnation), { kind: 'timer', timer: 0 });
    for (const node of [0, 1]) fixture.setOnline(node, 2, true);
    expect(fixture.pass(4 * SECOND).violated).toEqual([]);
  });

  it('is checked only with the default settings, no message loss and at most 200 ms of latency', () => {
    for (const of of [
      withNetwork({ latency: [0, 200_001] }),
      withNetwork({ loss: 0.01 }),
      withNetwork({ bandwidth: 1_000_000 }),
    ]) {
      const fixture = connectedControllers(of).setOnline(0, 1, false);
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
  const lossy = (wrong: number): ReturnType<typeof connectedControllers> => {
    const fixture = connectedControllers(withNetwork({ loss: 0.05 })).pass(3 * SECOND);
    fixture.setOnline(0, 1, false).pass(wrong * 100 * MS);
    return fixture.setOnline(0, 1, true);
  };
  const ended = (
    fixture: ReturnType<typeof connectedControllers>,
  ): ReturnType<typeof connectedControllers> => {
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

  it('excludes only the wrong observations made while slow messages had lengthened a relevant timeout', () => {
    const fixture = connectedControllers(withNetwork({ loss: 0.05 })).pass(3 * SECOND);
    fixture
      .peer(0, 1, { delay: 3 * SECOND })
      .setOnline(0, 1, false)
      .pass(5 * SECOND);
    fixture.peer(0, 1, { delay: 100 * MS }).setOnline(0, 1, true);
    ended(fixture);
    expect(fixture.violated).toEqual([]);
    expect(fixture.exercised.get('lists-are-right')).toBe(1);
    fixture.setOnline(0, 1, false).pass(2 * SECOND);
    expect(fixture.end().violated).toEqual(['lists-are-right']);
  });
});

describe('the measure statusAccuracy', () => {
  it('counts one observation per pair every 100 ms, once the true status has been constant for 3 s', () => {
    const fixture = connectedControllers().pass(3 * SECOND);
    fixture.pass(SECOND).end();
    expect(fixture.shared.get('statusAccuracy')).toEqual({ right: 90, n: 90 });
  });

  it('counts a wrong status for its whole duration in a run without a bound', () => {
    const fixture = connectedControllers(withNetwork({ loss: 0.05 })).pass(3 * SECOND);
    fixture.setOnline(0, 1, false).pass(250 * MS);
    fixture
      .setOnline(0, 1, true)
      .pass(750 * MS)
      .end();
    expect(fixture.shared.get('statusAccuracy')).toEqual({ right: 87, n: 90 });
  });
});
