import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { settings } from '../testing/settings.ts';
import { onExpiry, onHeartbeat, onSyncResponse } from './evidence.ts';
import { INITIAL_DELAY, PROMPT_DELAY, updateAverage } from './average-delay.ts';
import { timeoutOf, unseenPeer } from './status-state.ts';
import type { LeaderView } from './status-state.ts';
import { isOnline, isOnlineLocally, onBeat, startStatus, withMembers } from './status.ts';
import { heartbeat, MS, statusWithProofs, SECOND } from './testing/heartbeats.ts';
import { at, follower, leader, MEMBERS, recordingOutbox } from './testing/recording-outbox.ts';

describe('LocalState: what a controller sees itself (S1.1)', () => {
  it('considers a peer offline until it has proven otherwise', () => {
    const { out } = recordingOutbox();
    const status = startStatus(at(0, follower()), out);
    expect([0, 1, 2].map((node) => isOnlineLocally(status, 0, node))).toEqual([true, false, false]);
  });

  it('does not accept a heartbeat without an echo as proof of liveness, because the link may be one-way', () => {
    const { out } = recordingOutbox();
    let status = startStatus(at(0, follower()), out);
    for (let now = 0; now < 5 * SECOND; now += 250 * MS) {
      status = onHeartbeat(status, 1, heartbeat(1, { sentAt: now }), at(now, follower()), out);
    }
    expect(isOnlineLocally(status, 0, 1)).toBe(false);
  });

  it('accepts the echo of its own heartbeat as proof of liveness, dated when that heartbeat was sent', () => {
    const status = statusWithProofs([1], 300 * MS, 100 * MS);
    expect(isOnlineLocally(status, 0, 1)).toBe(true);
    expect(status.peers[1]?.provenAt).toBe(100 * MS);
  });

  it.each([
    { silence: 2 * SECOND, echoed: -1, online: true },
    { silence: 2 * SECOND + 1, echoed: -1, online: false },
    { silence: 2 * SECOND + 1, echoed: 0, online: true },
  ])(
    'after an outage, accepts only the echo of a heartbeat sent since its end: %j',
    ({ silence, echoed, online }) => {
      const { out } = recordingOutbox();
      const resumed = onHeartbeat(
        startStatus(at(0, follower()), out),
        1,
        heartbeat(1),
        at(silence, follower()),
        out,
      );
      const message = heartbeat(1, { sentAt: 1, echo: silence + echoed });
      const status = onHeartbeat(resumed, 1, message, at(silence + 100 * MS, follower()), out);
      expect(isOnlineLocally(status, 0, 1)).toBe(online);
    },
  );

  it('marks a peer offline when its last proof of liveness is older than the base timeout plus twice the average delay, and not before (S1.3)', () => {
    const status = statusWithProofs([1], 300 * MS, 100 * MS);
    const peer = status.peers[1] ?? expect.unreachable();
    const deadline = 100 * MS + timeoutOf(peer, settings.heartbeat);
    const { out, effects } = recordingOutbox();
    expect(onExpiry(status, at(deadline - 1, follower()), out).peers[1]?.online).toBe(true);
    expect(onExpiry(status, at(deadline, follower()), out).peers[1]?.online).toBe(false);
    expect(effects.statusChanges).toEqual([{ node: 1, online: false, age: deadline - 100 * MS }]);
  });

  it('sets its expiry timer to the earliest deadline, in whatever order proofs arrive', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.record({ node: fc.constantFrom(1, 2), echo: fc.integer({ min: 0, max: SECOND }) }), {
          minLength: 1,
          maxLength: 20,
        }),
        (proofs) => {
          const now = SECOND;
          const { out, effects } = recordingOutbox();
          let status = startStatus(at(0, follower()), out);
          for (const { node, echo } of proofs) {
            status = onHeartbeat(
              status,
              node,
              heartbeat(node, { sentAt: 1, echo }),
              at(now, follower()),
              out,
            );
          }
          const deadlines = status.peers.flatMap((peer) =>
            peer?.online === true ? [peer.provenAt + timeoutOf(peer, settings.heartbeat)] : [],
          );
          expect(now + effects.expire).toBeLessThanOrEqual(Math.min(...deadlines));
        },
      ),
      { seed: 1 },
    );
  });

  it('ignores heartbeats of and for other incarnations: a wiped node is another member', () => {
    const { out } = recordingOutbox();
    const status = startStatus(at(0, follower()), out);
    const context = at(300 * MS, follower());
    expect(onHeartbeat(status, 1, heartbeat(1, { incarnation: 77, echo: 1 }), context, out)).toBe(status);
    expect(onHeartbeat(status, 1, heartbeat(1, { to: 77, echo: 1 }), context, out)).toBe(status);
    expect(onHeartbeat(status, 8, heartbeat(8, { echo: 1 }), context, out)).toBe(status);
  });
});

describe('the timeout after which a peer counts as offline (S1.3)', () => {
  it('is the base timeout plus twice the moving average of the one-way delay, in which each sample has a weight of 1/8', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 0, max: PROMPT_DELAY }), { maxLength: 40 }), (delays) => {
        const { out } = recordingOutbox();
        let status = startStatus(at(0, follower()), out);
        let average = INITIAL_DELAY;
        let now = 0;
        for (const [index, delay] of delays.entries()) {
          const echo = now;
          const held = index * MS;
          now += 2 * delay + held + 1;
          // The heartbeat timer fires on time throughout, because messages queued during a stall are not used
          // as delay samples.
          status = { ...status, pace: { beatAt: now, catchingUp: false } };
          average += Math.round((delay - average) / 8);
          const message = heartbeat(1, { sentAt: index, echo, held: held + 1 });
          status = onHeartbeat(status, 1, message, at(now, follower()), out);
        }
        const peer = status.peers[1] ?? expect.unreachable();
        expect(timeoutOf(peer, settings.heartbeat)).toBe(2 * SECOND + 2 * average);
      }),
      { seed: 1 },
    );
  });

  it('is not raised by a heartbeat that was queued while the receiver was paused, which still proves liveness', () => {
    const { out } = recordingOutbox();
    const status = statusWithProofs([1], 300 * MS, 100 * MS);
    const resumed = at(2 * SECOND, follower());
    const message = heartbeat(1, { sentAt: 2, echo: 200 * MS });
    const before = onHeartbeat(status, 1, message, resumed, out);
    expect(before.peers[1]).toMatchObject({ provenAt: 200 * MS, delay: status.peers[1]?.delay, lastAt: -1 });
    const after = onHeartbeat(onBeat(status, resumed, out), 1, message, resumed, out);
    expect(after.peers[1]).toMatchObject({ provenAt: 200 * MS, delay: status.peers[1]?.delay, lastAt: -1 });
    const punctual = onBeat(after, at(2 * SECOND + settings.heartbeat.interval, follower()), out);
    expect(punctual.pace.catchingUp).toBe(false);
  });

  it('is not raised by a heartbeat that was queued while the peer was paused', () => {
    const { out } = recordingOutbox();
    const status = statusWithProofs([1], 300 * MS, 100 * MS);
    const message = heartbeat(1, { sentAt: 2, echo: 200 * MS, held: -1 });
    const after = onHeartbeat(status, 1, message, at(400 * MS, follower()), out);
    expect(after.peers[1]).toMatchObject({ provenAt: 200 * MS, delay: status.peers[1]?.delay });
  });

  it('equals the base timeout when dynamic_adjustment is off', () => {
    const fixed = { ...settings.heartbeat, dynamicAdjustment: false };
    expect(timeoutOf(unseenPeer(1, 0), fixed)).toBe(2 * SECOND);
  });

  it('takes reordered heartbeats into account, so that the average delay is not biased towards fast deliveries', () => {
    const once = statusWithProofs([1], 300 * MS, 100 * MS);
    const { out } = recordingOutbox();
    // The timers fire on time, so no message counts as queued.
    const punctual = { ...once, pace: { beatAt: 900 * MS, catchingUp: false } };
    const overtaken = heartbeat(1, { sentAt: 3, echo: 100 * MS, latest: 50 * MS, held: 420 * MS });
    const status = onHeartbeat(punctual, 1, overtaken, at(900 * MS, follower()), out);
    const delay = updateAverage(once.peers[1]?.delay ?? -1, ((900 - 50 - 420) * MS) / 2, false);
    expect(status.peers[1]).toMatchObject({ delay, provenAt: 100 * MS });
  });

  it('relies on two echoes: the newest heartbeat proves liveness, and the one that arrived last measures the delay', () => {
    const { out, effects } = recordingOutbox();
    const started = startStatus(at(0, follower()), out);
    const first = onHeartbeat(started, 1, heartbeat(1, { sentAt: 7 }), at(300 * MS, follower()), out);
    const second = onHeartbeat(first, 1, heartbeat(1, { sentAt: 5 }), at(310 * MS, follower()), out);
    onBeat(second, at(400 * MS, follower()), out);
    expect(effects.sent[0]).toMatchObject({ to: 1, message: { echo: 7, latest: 5, held: 90 * MS } });
  });
});

describe('heartbeats', () => {
  it("go to every peer, and echo that peer's newest heartbeat together with the time since it arrived", () => {
    const status = statusWithProofs([1], 300 * MS, 100 * MS);
    const { out, effects } = recordingOutbox();
    onBeat(status, at(500 * MS, follower()), out);
    expect(effects.sent).toEqual([
      {
        to: 1,
        message: {
          kind: 'heartbeat',
          incarnation: 1,
          to: 2,
          sentAt: 500 * MS,
          echo: 1,
          latest: 1,
          held: 200 * MS,
          preferred: false,
          view: null,
        },
      },
      {
        to: 2,
        message: {
          kind: 'heartbeat',
          incarnation: 1,
          to: 3,
          sentAt: 500 * MS,
          echo: -1,
          latest: -1,
          held: -1,
          preferred: false,
          view: null,
        },
      },
    ]);
    expect(effects.beat).toBe(settings.heartbeat.interval);
  });

  it("carry a leader's view of the online nodes only while it holds a lease", () => {
    const status = statusWithProofs([1], 300 * MS, 100 * MS);
    const { out } = recordingOutbox();
    const held = onBeat(status, at(500 * MS, leader(400 * MS)), out);
    expect(held.view).toEqual({ term: 5, online: [true, true, undefined] });
    expect(onBeat(held, at(9 * SECOND, leader(400 * MS)), out).view).toBeNull();
  });

  it('report the status of a member whose removal is not yet committed, because the others still list it', () => {
    const { out, effects } = recordingOutbox();
    const lacking = { index: 9, members: MEMBERS.slice(0, 2), removed: [] };
    const now = 10 * SECOND;
    onBeat(startStatus(at(0, follower()), out), at(now, { ...leader(now), configuration: lacking }), out);
    const views = effects.sent.map(({ message }) => message.kind === 'heartbeat' && message.view?.online);
    expect(views).toEqual([
      [true, false, false],
      [true, false, false],
    ]);
  });

  it('say nothing about a removed member, which the leader no longer monitors', () => {
    const { out, effects } = recordingOutbox();
    const now = 10 * SECOND;
    const leaderReport = onBeat(startStatus(at(0, follower()), out), at(now, leader(now)), out);
    const lacking = { index: 1, members: MEMBERS.slice(0, 2), removed: [] };
    const after = at(now + SECOND, { ...leader(now + SECOND), configuration: lacking });
    effects.sent.length = 0;
    onBeat(withMembers(leaderReport, after), after, out);
    const views = effects.sent.map(({ message }) => message.kind === 'heartbeat' && message.view?.online);
    expect(views).toEqual([[true, false]]);
  });
});

describe('the status that a controller lists for a member', () => {
  const view: LeaderView = { term: 4, online: [true, true, false] };

  it('is the local observation once the leader has rejoined with another disk', () => {
    const { out } = recordingOutbox();
    const seen = statusWithProofs([1, 2], 300 * MS, 100 * MS);
    const leaderReport = heartbeat(1, { sentAt: 2, echo: 150 * MS, view });
    const status = onHeartbeat(seen, 1, leaderReport, at(400 * MS, follower()), out);
    const listedWith = (incarnation: number) => {
      const members = MEMBERS.map((member) => (member.id === 1 ? { ...member, incarnation } : member));
      const raft = { ...follower(), configuration: { ...follower().configuration, members } };
      const next = withMembers(status, at(500 * MS, raft));
      return next.leaderReport?.from;
    };
    expect(listedWith(2)).toBe(1);
    expect(listedWith(9)).toBeUndefined();
  });

  it('is the local observation once the leader is unreachable', () => {
    const { out } = recordingOutbox();
    const seen = statusWithProofs([1, 2], 300 * MS, 100 * MS);
    const leaderReport = heartbeat(1, { sentAt: 2, echo: 150 * MS, view });
    const status = onHeartbeat(seen, 1, leaderReport, at(400 * MS, follower()), out);
    const later = onExpiry(status, at(3 * SECOND, follower()), out);
    expect(later.leaderReport).toBeNull();
    expect(isOnline(later, 0, 1)).toBe(false);
  });

  it('is not the earlier view of a leader that has lost its lease', () => {
    const { out } = recordingOutbox();
    const seen = statusWithProofs([1], 300 * MS, 100 * MS);
    const context = at(400 * MS, follower());
    const leaderReport = onHeartbeat(
      seen,
      1,
      heartbeat(1, { sentAt: 2, echo: 150 * MS, view }),
      context,
      out,
    );
    const silent = onHeartbeat(leaderReport, 1, heartbeat(1, { sentAt: 3, echo: 160 * MS }), context, out);
    expect(silent.leaderReport).toBeNull();
  });

  it('follows the leader of the highest term, in the order in which its views were sent rather than received', () => {
    const { out } = recordingOutbox();
    const context = at(400 * MS, follower());
    const seen = statusWithProofs([1, 2], 300 * MS, 100 * MS);
    const newer: LeaderView = { term: 6, online: [true, false, true] };
    const first = onHeartbeat(
      seen,
      2,
      heartbeat(2, { sentAt: 5, echo: 150 * MS, view: newer }),
      context,
      out,
    );
    const older = onHeartbeat(first, 1, heartbeat(1, { sentAt: 5, echo: 150 * MS, view }), context, out);
    expect(older.leaderReport).toMatchObject({ from: 2, view: newer });
    const stale = { ...newer, online: [true, true, true] };
    const overtaken = heartbeat(2, { sentAt: 4, echo: 150 * MS, view: stale });
    expect(onHeartbeat(older, 2, overtaken, context, out).leaderReport).toMatchObject({
      from: 2,
      view: newer,
    });
    expect(onSyncResponse(older, 2, { kind: 'sync-response', sentAt: 4, view: stale })).toBe(older);
  });

  it('is not reverted by a heartbeat that is older than the last sync response', () => {
    const { out } = recordingOutbox();
    const context = at(400 * MS, follower());
    const seen = statusWithProofs([1, 2], 300 * MS, 100 * MS);
    const newer: LeaderView = { term: 4, online: [true, true, true] };
    const answered = onSyncResponse(seen, 1, { kind: 'sync-response', sentAt: 7, view: newer });
    const overtaken = onHeartbeat(
      answered,
      1,
      heartbeat(1, { sentAt: 6, echo: 150 * MS, view }),
      context,
      out,
    );
    expect(overtaken.leaderReport).toMatchObject({ from: 1, view: newer });
    expect(overtaken.peers[1]).toMatchObject({ heardSentAt: 6, provenAt: 150 * MS });
  });
});
