import { describe, expect, it } from 'vitest';
import { onExpiry, onHeartbeat, onSyncResponse } from './evidence.ts';
import type { StatusHeartbeat, StatusState } from './status-state.ts';
import { isOnline, onBeat, startStatus } from './status.ts';
import { heartbeat, MS, SECOND, statusWithProofs } from './testing/heartbeats.ts';
import { at, follower, leader, recordingOutbox } from './testing/recording-outbox.ts';

const { out } = recordingOutbox();

/** Delivers a heartbeat at `now`, which was sent 100 ms earlier and echoes one of 200 ms earlier. */
function receive(status: StatusState, from: number, now: number, changes: Partial<StatusHeartbeat> = {}) {
  const message = heartbeat(from, { sentAt: now - 100 * MS, echo: now - 200 * MS, ...changes });
  return onHeartbeat(status, from, message, at(now, follower()), out);
}

describe("a leader's report that a member is online", () => {
  const view = { term: 4, online: [true, true, true] };
  const start = startStatus(at(0, follower()), out);
  const reported = receive(start, 1, SECOND, { view, validFor: [0, 0, SECOND] });

  it("overrules the follower's own heartbeats until the leader's proof of life ends", () => {
    const listedAt = (now: number) => isOnline(onExpiry(reported, at(now, follower()), out), 0, 2);
    expect([1800 * MS - 1, 1800 * MS].map(listedAt)).toEqual([true, false]);
  });

  it('sets the expiry timer for that moment', () => {
    expect(reported.expiresAt).toBe(1800 * MS);
  });

  it('does not count if a link has held it up for longer than the proof lasts', () => {
    const late = receive(start, 1, 2 * SECOND, { view, echo: 800 * MS, validFor: [0, 0, SECOND] });
    expect(isOnline(late, 0, 2)).toBe(false);
  });

  it('does not count if the leader runs 0.4.0, which does not say how long its proofs last', () => {
    expect(isOnline(receive(start, 1, SECOND, { view }), 0, 2)).toBe(false);
  });

  it('is withdrawn by a sync response that contradicts it', () => {
    const response = {
      kind: 'sync-response',
      sentAt: SECOND,
      view: { term: 4, online: [true, true, false] },
    } as const;
    expect(isOnline(onSyncResponse(reported, 1, response), 0, 2)).toBe(false);
  });

  it("is not replaced by the sync response of an earlier term's leader", () => {
    const response = { kind: 'sync-response', sentAt: SECOND, view: { ...view, term: 3 } } as const;
    const status = receive(reported, 2, SECOND);
    expect(onSyncResponse(status, 2, response).leaderReport).toMatchObject({ from: 1, view });
  });

  it('states the remaining time of each proof', () => {
    const { out: own, effects } = recordingOutbox();
    onBeat(statusWithProofs([1], 350 * MS, 100 * MS), at(SECOND, leader(SECOND)), own);
    expect(effects.sent[0]?.message).toMatchObject({ validFor: [0, 1350 * MS, 0] });
  });
});

describe("a leader's report that a member is offline", () => {
  const view = { term: 4, online: [false, true, false] };

  /** Returns the status after heartbeats of the leader and of a healthy member at these times. */
  const after = (...times: number[]) =>
    times.reduce(
      (status, ms) => receive(receive(status, 2, ms * MS), 1, ms * MS, { view }),
      startStatus(at(0, follower()), out),
    );

  const ROUND = [1000, 1250, 1500, 1750, 2000, 2250];

  it.each([
    ['has only just begun', [1000], true],
    ['is shorter than a round of heartbeats', ROUND.slice(0, -1), true],
    ['has lasted for a round', ROUND, false],
    ['loses every second heartbeat', [1000, 1500, 2000, 2500, 3000], true],
    ['loses a heartbeat after a round', [...ROUND, 2750], false],
  ])('if the contact %s, leaves the member online: %j', (_, times, online) => {
    expect(isOnline(after(...times), 0, 2)).toBe(online);
  });

  it.each([
    ['one round', ROUND, true],
    ['two rounds', [...ROUND, 2500, 2750, 3000], false],
  ])('for a member that the leader hears again, leaves it online after %s: %j', (_, times, online) => {
    const now = (Math.max(...times) + 250) * MS;
    expect(isOnline(receive(after(...times), 1, now, { view, validFor: [0, 0, SECOND] }), 0, 2)).toBe(online);
  });

  it('states for how long a proof is expected of a member that has ended its silence', () => {
    const { out: own, effects } = recordingOutbox();
    const resumed = receive(startStatus(at(0, follower()), out), 1, 10 * SECOND, { echo: -1 });
    onBeat(resumed, at(11 * SECOND, leader(11 * SECOND)), own);
    expect(effects.sent[0]?.message).toMatchObject({ validFor: [0, 100 * MS, 0] });
  });

  it('ends one base timeout after the last complete round', () => {
    const flapping = after(...ROUND, 2750, 3250, 3750);
    const listedAt = (now: number) => isOnline(onExpiry(flapping, at(now, follower()), out), 0, 2);
    expect([4050 * MS - 1, 4050 * MS].map(listedAt)).toEqual([false, true]);
  });

  it('ends one round after the last heartbeat that the leader has echoed', () => {
    const deaf = receive(after(...ROUND), 1, 2750 * MS, { view, echo: 2050 * MS });
    const listedAt = (now: number) => isOnline(onExpiry(deaf, at(now, follower()), out), 0, 2);
    expect([3150 * MS - 1, 3150 * MS].map(listedAt)).toEqual([false, true]);
  });

  it('is prolonged by a heartbeat that a sync response with an equal view has overtaken', () => {
    const synced = onSyncResponse(after(...ROUND), 1, { kind: 'sync-response', sentAt: 2450 * MS, view });
    const status = receive(synced, 1, 2500 * MS, { view });
    const listedAt = (now: number) => isOnline(onExpiry(status, at(now, follower()), out), 0, 2);
    expect([3400 * MS - 1, 3400 * MS].map(listedAt)).toEqual([false, true]);
  });

  it('does not count a heartbeat as lost if a sync response has overtaken it', () => {
    const synced = onSyncResponse(after(1000, 1250), 1, { kind: 'sync-response', sentAt: 1450 * MS, view });
    const status = ROUND.slice(2).reduce(
      (each, ms) => receive(receive(each, 2, ms * MS), 1, ms * MS, { view }),
      synced,
    );
    expect(isOnline(status, 0, 2)).toBe(false);
  });

  it('never applies to the controller itself', () => {
    expect(isOnline(after(...ROUND), 0, 0)).toBe(true);
  });
});
