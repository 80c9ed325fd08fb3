import { describe, expect, it } from 'vitest';
import { MonitorFixture } from '../../../testing/monitor-fixture.ts';
import { context, noop, options, preparedDisk } from '../../../testing/builders.ts';
import { adopt } from '../../../testing/election.ts';
import { raftSafety } from '../raft-safety.ts';

const fixture = (): MonitorFixture => new MonitorFixture(raftSafety(context)).startAll();

describe('the property bounded-resends', () => {
  const entries = (prevIndex: number) => ({
    kind: 'append' as const,
    term: 1,
    to: 2,
    round: 1,
    sentAt: 0,
    prevIndex,
    prevTerm: 1,
    entries: [noop(1)],
    commit: 1,
  });
  const snapshot = {
    kind: 'snapshot' as const,
    term: 1,
    to: 2,
    round: 1,
    sentAt: 0,
    snapshot: preparedDisk(1).snapshot,
  };

  it('fails if the same entries are sent too often', () => {
    const b = fixture();
    for (let i = 0; i < 32; i += 1) b.send(0, 1, entries(1)).pass(1_000);
    expect(b.violated).toEqual([]);
    expect(b.send(0, 1, entries(1)).violated).toEqual(['bounded-resends']);
  });

  it('fails if the same snapshot is sent at every heartbeat', () => {
    const b = fixture();
    for (let i = 0; i < 7; i += 1) b.send(0, 1, snapshot).pass(options.heartbeatInterval);
    expect(b.violated).toEqual(['bounded-resends']);
  });

  it('allows a snapshot to be resent after each heartbeat timeout, to several peers, and by a new leader', () => {
    const b = fixture();
    for (let i = 0; i < 50; i += 1) {
      b.send(0, 1, snapshot).send(0, 2, snapshot).pass(options.heartbeatTimeout);
    }
    for (let term = 2; term < 50; term += 1) {
      adopt(b, 0, term);
      b.send(0, 1, { ...snapshot, term }).pass(options.heartbeatInterval);
    }
    expect(b.end().violated).toEqual([]);
  });

  it('allows the snapshot to be sent to each new incarnation of a node, however quickly they follow each other', () => {
    const b = fixture();
    for (let to = 2; to < 20; to += 1) b.send(0, 1, { ...snapshot, to }).pass(1_000);
    expect(b.end().violated).toEqual([]);
  });

  it('allows new entries at any rate, occasional resends, and any number of heartbeats', () => {
    const b = fixture();
    for (let i = 0; i < 100; i += 1) b.send(0, 1, entries(i)).send(0, 2, entries(1)).pass(60_000);
    for (let i = 0; i < 100; i += 1) b.send(0, 1, { ...entries(1), entries: [] }).pass(1_000);
    for (let i = 0; i < 100; i += 1) b.send(0, 1, entries(1));
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('bounded-resends')).toBe(300);
  });
});
