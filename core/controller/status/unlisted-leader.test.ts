import { describe, expect, it } from 'vitest';
import { onExpiry, onHeartbeat, onSyncResponse } from './evidence.ts';
import type { StatusState } from './status-state.ts';
import { isOnline, startStatus, withMembers } from './status.ts';
import { heartbeat, MS, SECOND } from './testing/heartbeats.ts';
import { at, follower, recordingOutbox } from './testing/recording-outbox.ts';

describe('a heartbeat from a node that is not in the log', () => {
  const view = { term: 2, online: [] };

  /** Returns what a follower of node 3 sends in response. */
  function responsesTo(from: number, changes: object) {
    const { out, effects } = recordingOutbox();
    const context = at(9, follower([], 3));
    onHeartbeat(startStatus(context, out), from, heartbeat(from, { sentAt: 7, ...changes }), context, out);
    return effects.sent;
  }

  it('is echoed if it comes from the leader', () => {
    expect(responsesTo(3, { view })).toEqual([
      { to: 3, message: heartbeat(0, { to: 4, sentAt: 9, echo: 7 }) },
    ]);
  });

  it.each([
    ['another node has sent it', 4, { view }],
    ['it may itself be such an echo', 3, {}],
    ['it is for another incarnation', 3, { view, to: 8 }],
  ])('is ignored if %s', (_reason, from, changes) => {
    expect(responsesTo(from, changes)).toEqual([]);
  });
});

describe.each([
  ['has not joined in the log', 3, 4],
  ['has an earlier incarnation in the log', 1, 9],
])('the view of a leader that %s', (_, leader, incarnation) => {
  const { out } = recordingOutbox();
  const raft = follower([], leader);
  const view = { term: raft.durable.term, online: [true, true, true, true] };
  const validFor = view.online.map(() => 2500 * MS);
  const start = startStatus(at(0, raft), out);
  const received = (status: StatusState, changes: object = {}, now = 2 * SECOND) => {
    const message = heartbeat(leader, { incarnation, sentAt: 7, echo: SECOND, view, validFor, ...changes });
    return onHeartbeat(status, leader, message, at(now, raft), out);
  };
  // The follower has no heartbeat from node 2, so only the view can list it as online.
  const isUsed = (status: StatusState) => isOnline(status, 0, 2);

  it('is used once that leader has echoed a heartbeat', () => {
    expect(isUsed(received(start))).toBe(true);
  });

  it.each([
    ['the leader has echoed nothing', { echo: -1 }, 2 * SECOND],
    ['the echo is too old', {}, 3250 * MS],
    ['it is of another term', { view: { ...view, term: view.term + 1 } }, 2 * SECOND],
  ])('is not used if %s', (_reason, changes, now) => {
    expect(isUsed(received(start, changes, now))).toBe(false);
  });

  it('is not replaced by one that was sent earlier', () => {
    const earlier = { sentAt: 6, view: { ...view, online: [true, true, false] } };
    expect(isUsed(received(received(start), earlier))).toBe(true);
  });

  it('ends with the timeout of its echo', () => {
    const used = [3250 * MS - 1, 3250 * MS].map((now) =>
      isUsed(onExpiry(received(start), at(now, raft), out)),
    );
    expect(used).toEqual([true, false]);
  });

  it.each([
    [8, false],
    [6, true],
  ])('after a heartbeat without a view, sent at %i, is still used: %s', (sentAt, expected) => {
    expect(isUsed(received(received(start), { sentAt, view: null }))).toBe(expected);
  });

  it('survives a sync response', () => {
    const response = { kind: 'sync-response', sentAt: 8, view } as const;
    expect(isUsed(onSyncResponse(received(start), leader, response))).toBe(true);
  });

  it("stays when the log reaches the leader's join, and then lasts as long as that peer is online", () => {
    const { members } = raft.configuration;
    const joined = { ...members[0], id: leader, incarnation };
    const configuration = { ...raft.configuration, members: members.toSpliced(leader, 1, joined) };
    const caughtUp = { ...raft, configuration };
    const listed = withMembers(received(start), at(2 * SECOND, caughtUp));
    const renewed = received(listed, { sentAt: 8, echo: 2 * SECOND }, 3 * SECOND);

    expect(isUsed(listed)).toBe(true);
    expect(isUsed(onExpiry(renewed, at(3500 * MS, caughtUp), out))).toBe(true);
  });
});
