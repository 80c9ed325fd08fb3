import { describe, expect, it } from 'vitest';
import type { LeaderView, StatusAudit } from '../../../core/controller/index.ts';
import type { Progress } from '../../../core/raft/index.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import { documented } from '../testing/controllers.ts';
import type { ControllerFixture } from '../testing/controllers.ts';
import { peer } from '../testing/builders.ts';
import {
  MS,
  SECOND,
  connectedControllers,
  deliverHeartbeats,
  records,
  reportOf,
} from './testing/status-fixture.ts';

describe('the property record-converges', () => {
  const bound = 3 * SECOND + 4 * 200 * MS + DEFAULTS.raft.heartbeatInterval + 4 * 10 * MS;
  const led = (fixture = connectedControllers()): ControllerFixture => {
    fixture.makeLeader(2);
    const view: LeaderView = { term: 1, online: [true, true, true] };
    fixture.status(2, { view });
    for (const node of [0, 1]) fixture.status(node, { leaderReport: reportOf(2, view) });
    return fixture;
  };
  const audits = (...online: readonly (boolean | undefined)[]): StatusAudit[] =>
    online.map((each, about) => {
      const after = each === true ? 'online' : 'offline';
      return { number: 1, node: about, before: 'unknown', after, cause: 'observed', evidenceAge: 0 };
    });
  const everywhere = (
    fixture: ControllerFixture,
    ...online: readonly (boolean | undefined)[]
  ): ControllerFixture => {
    for (const node of [0, 1, 2]) fixture.applyRecords(node, records(...online), audits(...online));
    return fixture;
  };

  it("passes if every record equals the leader's view", () => {
    const fixture = everywhere(led(), true, true, true);
    fixture.passAsLeader(2, bound + SECOND).end();
    expect(fixture.violated).toEqual([]);
    expect(fixture.exercised.get('record-converges')).toBeGreaterThanOrEqual(9);
  });

  it('fails on a missing record after its time limit, and not before', () => {
    const fixture = led();
    fixture.passAsLeader(2, bound - 1);
    expect(fixture.violated).toEqual([]);
    fixture.pass(1);
    expect(fixture.violated).toEqual(['record-converges']);
  });

  it("fails if a record differs from the leader's view, at the deadline or later", () => {
    const other = everywhere(led(), true, false, true);
    other.passAsLeader(2, bound);
    expect(other.violated).toEqual(['record-converges']);
    const later = everywhere(led(), true, true, true);
    later.passAsLeader(2, bound + SECOND);
    const audit: StatusAudit = {
      number: 2,
      node: 0,
      before: 'online',
      after: 'offline',
      cause: 'repair',
      evidenceAge: 0,
    };
    later.applyRecords(1, records(false, true, true), [audit]);
    expect(later.violated).toEqual(['record-converges']);
  });

  it.each([{ maxAppendEntries: 15 }, { applyDelay: 5_001 }])(
    "is not checked with %j, because a record may wait behind clients' entries",
    (change) => {
      const fixture = led(
        connectedControllers({ ...documented, options: { ...documented.options, ...change } }),
      );
      expect(fixture.passAsLeader(2, 2 * bound).violated).toEqual([]);
    },
  );

  it('is not checked without a leader that has a majority', () => {
    const leaderless = connectedControllers();
    leaderless.pass(3 * bound);
    const alone = led();
    for (const node of [0, 1]) alone.world.setLink(2, node, { cut: true, latency: [50_000, 200_000] });
    alone.conditions();
    for (const node of [0, 1])
      alone.setOnline(2, node, false).setOnline(node, 2, false).status(node, { leaderReport: null });
    alone.passAsLeader(2, 3 * bound);
    expect(leaderless.violated).toEqual([]);
    expect(alone.violated).toEqual([]);
  });

  it('restarts its time limit after a leadership transfer', () => {
    const fixture = led();
    const { role } = fixture.controller(2).raft;
    if (role.kind !== 'leader') expect.unreachable();
    const transfer = { target: 0, request: -1, tag: -1, announced: false };
    fixture.raft(2, { role: { ...role, transfer } });
    fixture.passAsLeader(2, 2 * bound);
    expect(fixture.violated).toEqual([]);
    fixture.raft(2, { role: { ...role, quorumSentAt: fixture.world.now } }).passAsLeader(2, bound);
    expect(fixture.violated).toEqual(['record-converges']);
  });

  describe('when a controller times out', () => {
    /**
     * Cuts off controller 0; the leader notices that after the given time. `delay` is that of its
     * earlier heartbeats.
     */
    const noticed = (after: number, delay: number): ControllerFixture => {
      const fixture = deliverHeartbeats(
        everywhere(led(connectedControllers().pass(SECOND)), true, true, true),
        [0, 2],
        50,
        delay,
      );
      fixture.world.setLinks(0, { cut: true });
      fixture
        .conditions()
        .setOnline(0, 1, false)
        .setOnline(0, 2, false)
        .status(0, { leaderReport: null })
        .passAsLeader(2, after);
      const view: LeaderView = { term: 1, online: [false, true, true] };
      return fixture
        .setOnline(2, 0, false)
        .status(2, { view })
        .status(1, { leaderReport: reportOf(2, view) });
    };

    it.each([200 * MS, 2 * SECOND])('keeps the deadline after heartbeats that took %i µs', (delay) => {
      const fixture = noticed(2400 * MS, delay).passAsLeader(2, bound - 2400 * MS - 1);
      expect(fixture.violated).toEqual([]);
      expect(fixture.pass(1).violated).toEqual(['record-converges']);
    });
  });

  describe('with a long Raft heartbeat interval', () => {
    const interval = 2 * SECOND;
    const timeout = 6 * SECOND;
    const options = { ...documented.options, heartbeatInterval: interval, heartbeatTimeout: timeout };
    const round = 4 * 200 * MS + interval + 4 * 10 * MS;
    /** Makes controller 0 reachable again, the given time after a message was sent to it. */
    const healed = (sent: number, on: Partial<Progress>): ControllerFixture => {
      const fixture = led(connectedControllers({ ...documented, options }));
      fixture.world.setLinks(0, { cut: true });
      fixture.conditions().passAsLeader(2, SECOND);
      const { role } = fixture.controller(2).raft;
      if (role.kind !== 'leader') expect.unreachable();
      const sentAt = fixture.world.localClock(2) - sent;
      fixture.raft(2, { role: { ...role, progress: [peer(1, 0, { ...on, sentAt })] } });
      for (const node of [1, 2])
        fixture.applyRecords(node, records(true, true, true), audits(true, true, true));
      fixture.world.setLinks(0, {});
      return fixture.conditions();
    };

    it('extends the deadline until a lost snapshot is resent and one more entry is committed', () => {
      const due = timeout + interval + round;
      const fixture = healed(SECOND, { mode: 'snapshot' }).passAsLeader(2, due - SECOND - 1);
      expect(fixture.violated).toEqual([]);
      expect(fixture.pass(1).violated).toEqual(['record-converges']);
    });

    it('extends the deadline until lost entries are resent', () => {
      const due = 3 * interval + round;
      const fixture = healed(SECOND, { mode: 'replicate', inflight: [7] }).passAsLeader(2, due - SECOND - 1);
      expect(fixture.violated).toEqual([]);
      expect(fixture.pass(1).violated).toEqual(['record-converges']);
    });

    it('extends the deadline until the entries that a majority lacks are committed, and then the correcting record', () => {
      const fixture = led(connectedControllers({ ...documented, options }));
      for (const node of [0, 1]) fixture.world.setLink(2, node, { cut: true });
      fixture.conditions().passAsLeader(2, SECOND);
      const { role } = fixture.controller(2).raft;
      if (role.kind !== 'leader') expect.unreachable();
      const lost = { inflight: [7], sentAt: fixture.world.localClock(2) - SECOND };
      fixture.raft(2, { role: { ...role, progress: [peer(1, 6, lost), peer(2, 6, lost)] } });
      for (const node of [0, 1]) fixture.world.setLink(2, node, {});
      fixture.conditions();
      everywhere(fixture, true, false, true);
      const due = 3 * interval + 2 * round;
      expect(fixture.passAsLeader(2, due - SECOND - 1).violated).toEqual([]);
      expect(fixture.pass(1).violated).toEqual(['record-converges']);
    });

    it('does not extend its time limit if no message is in flight, or if it was sent long ago', () => {
      for (const [sent, on] of [
        [0, { mode: 'replicate' }],
        [9 * SECOND, { mode: 'replicate', inflight: [7] }],
      ] as const) {
        const fixture = healed(sent, on).passAsLeader(2, 3 * SECOND + round - 1);
        expect(fixture.violated).toEqual([]);
        expect(fixture.pass(1).violated).toEqual(['record-converges']);
      }
    });
  });
});
