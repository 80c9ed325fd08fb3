import { describe, expect, it } from 'vitest';
import { settings } from '../testing/settings.ts';
import { onExpiry, onHeartbeat } from './evidence.ts';
import { INITIAL_DELAY } from './average-delay.ts';
import { causeOf, onSyncRequest, reconcile, onLeaderChanged } from './records.ts';
import { onBeat, startStatus, withView } from './status.ts';
import { heartbeat, MS, statusWithProofs } from './testing/heartbeats.ts';
import { at, follower, leader, MEMBERS, recordingOutbox } from './testing/recording-outbox.ts';

/** A controller counts as offline after this time without proof of liveness. */
const FIRST_TIMEOUT = settings.heartbeat.baseTimeout + 2 * INITIAL_DELAY;

describe('reconciliation of the local and the replicated status', () => {
  it('sends one sync request as soon as they differ, and another in each run of the repair task (S1.2, S1.4)', () => {
    const raft = follower([], 1);
    const { out, effects } = recordingOutbox();
    const started = startStatus(at(0, raft), out);
    const message = heartbeat(2, { sentAt: 1, echo: 100 * MS });
    const status = onHeartbeat(started, 2, message, at(300 * MS, raft), out);
    const request = { kind: 'sync-request', nodes: [2], periodic: false, ages: [200 * MS] };
    expect(effects.sent).toEqual([{ to: 1, message: request }]);
    const same = reconcile(status, at(400 * MS, raft), 'observed', out);
    expect(effects.sent).toHaveLength(1);
    reconcile(same, at(500 * MS, raft), 'repair', out);
    expect(effects.sent[1]?.message).toMatchObject({ kind: 'sync-request', periodic: true, nodes: [2] });
  });

  it('repeats the sync request as soon as a new leader is known', () => {
    const { out, effects } = recordingOutbox();
    const status = statusWithProofs([2], 300 * MS, 100 * MS);
    expect(effects.sent).toEqual([]);
    onLeaderChanged(status, at(400 * MS, follower([], 1)), out);
    expect(effects.sent).toMatchObject([{ to: 1, message: { kind: 'sync-request', nodes: [2] } }]);
  });

  it('on a leader, proposes a status change for each difference, and repeats it until it is applied', () => {
    const raft = leader(400 * MS);
    const { out, effects } = recordingOutbox();
    const seen = withView(statusWithProofs([1, 2], 300 * MS, 100 * MS), at(450 * MS, raft));
    const proposed = reconcile(seen, at(450 * MS, raft), 'observed', out);
    expect(effects.proposed.map(({ node, online }) => [node, online])).toEqual([
      [0, true],
      [1, true],
      [2, true],
    ]);
    const waiting = reconcile(proposed, at(500 * MS, raft), 'observed', out);
    expect(effects.proposed).toHaveLength(3);
    reconcile(waiting, at(450 * MS + 4 * settings.heartbeat.interval, raft), 'observed', out);
    expect(effects.proposed).toHaveLength(6);
  });

  it('on a leader, proposes nothing for correct records or for peers that have not had time to respond', () => {
    const online = (incarnation: number): { online: boolean; incarnation: number } => ({
      online: true,
      incarnation,
    });
    const raft = leader(400 * MS, [online(1), online(2)]);
    const { out, effects } = recordingOutbox();
    const seen = withView(statusWithProofs([1], 300 * MS, 100 * MS), at(450 * MS, raft));
    reconcile(seen, at(450 * MS, raft), 'observed', out);
    expect(effects.proposed).toEqual([]);
  });

  it('on a leader, responds to a sync request with its own view and proposes the differences', () => {
    const raft = leader(400 * MS);
    const { out, effects } = recordingOutbox();
    const seen = withView(statusWithProofs([1], 300 * MS, 100 * MS), at(450 * MS, raft));
    onSyncRequest(
      seen,
      2,
      { kind: 'sync-request', nodes: [1], periodic: false, ages: [5] },
      at(450 * MS, raft),
      out,
    );
    expect(effects.sent).toEqual([
      { to: 2, message: { kind: 'sync-response', sentAt: 450 * MS, view: seen.view } },
    ]);
    expect(effects.proposed.map(({ node, cause }) => [node, cause])).toEqual([
      [0, 'sync'],
      [1, 'sync'],
    ]);
  });

  it('informs the other members at once when a leader finds a peer offline, without waiting for the next heartbeat', () => {
    const raft = leader(1200 * MS);
    const { out, effects } = recordingOutbox();
    const seen = withView(statusWithProofs([1, 2], 300 * MS, 100 * MS), at(450 * MS, raft));
    const alive = onHeartbeat(
      seen,
      2,
      heartbeat(2, { sentAt: 9, echo: 2200 * MS }),
      at(2290 * MS, raft),
      out,
    );
    effects.sent.length = 0;
    onExpiry(alive, at(2400 * MS, leader(2300 * MS)), out);
    expect(
      effects.sent.map(({ to, message }) => [to, message.kind === 'heartbeat' && message.view?.online]),
    ).toEqual([
      [1, [true, false, true]],
      [2, [true, false, true]],
    ]);
    expect(effects.proposed).toContainEqual(expect.objectContaining({ node: 1, online: false }));
  });

  it('on a leader, records the age of its newest proof that a node is alive: -1 for none, and 0 for itself (S1.4)', () => {
    const early = leader(1900 * MS);
    const { out, effects } = recordingOutbox();
    const now = FIRST_TIMEOUT;
    const seen = withView(statusWithProofs([1], 300 * MS, 100 * MS), at(now, early));
    reconcile(seen, at(now, early), 'elected', out);
    expect(effects.proposed.map(({ node, cause, evidenceAge }) => [node, cause, evidenceAge])).toEqual([
      [0, 'elected', 0],
      [1, 'elected', now - 100 * MS],
      [2, 'elected', -1],
    ]);
  });

  it("on a leader, records the cause 'repair' for a change triggered by a periodic sync request", () => {
    const raft = leader(400 * MS);
    const { out, effects } = recordingOutbox();
    const seen = withView(statusWithProofs([1], 300 * MS, 100 * MS), at(450 * MS, raft));
    const request = { kind: 'sync-request', nodes: [1], periodic: true, ages: [5] } as const;
    onSyncRequest(seen, 2, request, at(450 * MS, raft), out);
    expect(effects.proposed.map(({ cause }) => cause)).toEqual(['repair', 'repair']);
  });

  it("records the cause 'elected' for a leader's first view in a term, and 'observed' afterwards", () => {
    const { out } = recordingOutbox();
    const before = statusWithProofs([1], 300 * MS, 100 * MS);
    const first = withView(before, at(450 * MS, leader(400 * MS)));
    const later = withView(first, at(500 * MS, leader(400 * MS)));
    const lost = withView(later, at(500 * MS, follower()));
    expect(causeOf(before, first)).toBe('elected');
    expect(causeOf(first, later)).toBe('observed');
    expect(causeOf(later, lost)).toBe('observed');
    expect(causeOf(lost, onBeat(lost, at(500 * MS, leader(400 * MS)), out))).toBe('elected');
  });

  it('tracks only the members of the configuration', () => {
    const { out } = recordingOutbox();
    const status = startStatus(at(0, follower()), out);
    expect(status.peers.map((peer) => peer?.incarnation)).toEqual([
      undefined,
      ...MEMBERS.slice(1).map(({ incarnation }) => incarnation),
    ]);
  });
});
