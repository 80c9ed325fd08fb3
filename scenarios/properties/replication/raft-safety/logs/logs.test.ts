import { describe, expect, it } from 'vitest';
import type { ClusterLog } from '../../../cluster.ts';
import { MonitorFixture } from '../../../testing/monitor-fixture.ts';
import {
  context,
  machineWith,
  withLeaderRole,
  inTerm,
  noop,
  peer,
  preparedDisk,
  put,
  withEntries,
  withImage,
} from '../../../testing/builders.ts';
import { adopt, append, commit, elect, entriesOf, stateOf, write } from '../../../testing/election.ts';
import { raftSafety } from '../raft-safety.ts';

const fixture = (): MonitorFixture => new MonitorFixture(raftSafety(context)).startAll();

describe('the property log-matching', () => {
  it('fails on two different entries with the same index and term', () => {
    const b = fixture();
    write(b, 0, noop(2));
    write(b, 1, put(2, 0, 7));
    expect(b.violated).toEqual(['log-matching']);
  });

  it('fails if the same entry follows different predecessors', () => {
    const b = fixture();
    write(b, 0, noop(2), noop(4));
    write(b, 1, noop(3), noop(4));
    expect(b.violated).toEqual(['log-matching']);
  });

  it('also compares with entries that were removed long ago', () => {
    const b = fixture();
    write(b, 0, noop(2), put(2, 0, 1));
    write(b, 0, noop(3));
    write(b, 1, noop(2), put(2, 0, 2));
    expect(b.violated).toEqual(['log-matching']);
  });

  it('allows logs to differ in terms, and equal entries to be different objects', () => {
    const b = fixture();
    write(b, 0, noop(2), put(2, 0, 1));
    write(b, 1, noop(2), put(2, 0, 1));
    write(b, 2, noop(2), noop(3));
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('log-matching')).toBe(3);
  });

  it('fails if entries are kept after a snapshot that conflicts with them', () => {
    const b = fixture();
    write(b, 1, noop(3));
    write(b, 0, noop(2), put(2, 0, 1));
    const state = stateOf(b, 0);
    const log: ClusterLog = { baseIndex: 2, baseTerm: 3, entries: [put(2, 0, 1)], length: 1 };
    b.save(0, { ...state.durable, term: 3, log });
    expect(b.violated).toContain('log-matching');
  });
});

describe('the property terms-monotone-along-log', () => {
  it('fails if the term decreases along the log', () => {
    const b = fixture();
    write(b, 0, noop(3), noop(2));
    expect(b.violated).toEqual(['terms-monotone-along-log']);
  });

  it("fails if an entry's term exceeds the disk's current term", () => {
    const b = fixture();
    b.save(0, { ...withEntries(preparedDisk(0), noop(3)), term: 2 });
    expect(b.violated).toEqual(['terms-monotone-along-log']);
  });
});

describe('the property leader-append-only', () => {
  it('fails if a leader removes or replaces an entry of its log', () => {
    const removed = fixture();
    elect(removed, 0, [1]);
    write(removed, 0);
    expect(removed.violated).toContain('leader-append-only');
    const replaced = fixture();
    elect(replaced, 0, [1]);
    write(replaced, 0, put(2, 0, 1));
    expect(replaced.violated).toContain('leader-append-only');
  });

  it("allows a leader to append, and a deposed leader's log to be overwritten", () => {
    const b = fixture();
    elect(b, 0, [1]);
    const leader = stateOf(b, 0);
    b.step(0, withImage(leader, { ...leader.durable, log: append(leader, put(2, 0, 1)) }));
    const image = inTerm(withEntries(preparedDisk(0), noop(3)), 3);
    b.step(0, { ...withImage(stateOf(b, 0), image), role: { kind: 'follower', transfer: null }, leader: 1 });
    expect(b.violated).toEqual([]);
  });
});

describe('the property truncation-discipline', () => {
  it('fails if a node removes entries that it knows to be committed', () => {
    const b = fixture();
    write(b, 0, noop(2));
    write(b, 1, noop(2));
    commit(b, 0, 2);
    write(b, 0, noop(3));
    expect(b.violated).toContain('truncation-discipline');
  });

  it('fails if a candidate truncates its log', () => {
    const b = fixture();
    write(b, 0, noop(2), noop(2));
    b.step(0, { ...stateOf(b, 0), role: { kind: 'pre-candidate', granted: [0] } });
    write(b, 0, noop(2));
    expect(b.violated).toEqual(['truncation-discipline']);
  });

  it('does not blame a candidate for a truncation that it made as a follower just before a crash', () => {
    const b = fixture();
    write(b, 0, noop(2), noop(2));
    const shorter = withEntries(stateOf(b, 0).durable, noop(2));
    b.save(0, shorter).stop(0).start(0, shorter);
    const candidate = withImage(stateOf(b, 0), inTerm(shorter, 3, 0));
    b.step(0, { ...candidate, role: { kind: 'candidate', transfer: false, granted: [0] } });
    expect(b.violated).not.toContain('truncation-discipline');
  });

  it('allows a follower to remove uncommitted entries', () => {
    const b = fixture();
    write(b, 0, noop(2), noop(2));
    write(b, 0, noop(2), noop(3));
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('truncation-discipline')).toBe(2);
  });
});

describe('the property match-index-sound', () => {
  /** Node 0 leads term 2 with its no-op entry at index 2, which node 1 has too. */
  const led = (): MonitorFixture => {
    const b = fixture();
    elect(b, 0, [1]);
    write(b, 1, ...entriesOf(b, 0));
    return b;
  };
  const know = (b: MonitorFixture, match: number): void => {
    b.step(0, withLeaderRole(stateOf(b, 0), { progress: [undefined, peer(2, match), peer(3, 0)] }));
  };

  it("passes if the peer's log agrees up to the match index", () => {
    const b = led();
    know(b, 2);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('match-index-sound')).toBe(1);
  });

  it("fails if the match index is beyond the end of the peer's log", () => {
    const b = fixture();
    elect(b, 0, [1]);
    know(b, 2);
    expect(b.violated).toEqual(['match-index-sound']);
  });

  it('fails if the peer has a different entry at the match index', () => {
    const b = fixture();
    elect(b, 0, [1]);
    write(b, 1, noop(1));
    know(b, 2);
    expect(b.violated).toEqual(['match-index-sound']);
  });

  it('fails if the peer removes entries that it has acknowledged', () => {
    const b = led();
    know(b, 2);
    write(b, 1);
    expect(b.violated).toEqual(['match-index-sound']);
  });

  it('exempts a peer that has moved to a higher term or lost its disk', () => {
    const b = led();
    know(b, 2);
    adopt(b, 1, 5);
    write(b, 1, noop(5));
    const other = led();
    other.step(0, withLeaderRole(stateOf(other, 0), { progress: [undefined, peer(88, 2), peer(3, 0)] }));
    expect(b.violated).toEqual([]);
    expect(other.violated).toEqual([]);
  });

  it('fails match-monotonic if a match index decreases, except for a new incarnation', () => {
    const b = led();
    know(b, 2);
    know(b, 1);
    expect(b.violated).toEqual(['match-monotonic']);
    const anew = led();
    know(anew, 2);
    anew.step(0, withLeaderRole(stateOf(anew, 0), { progress: [undefined, peer(99, 0), peer(3, 0)] }));
    expect(anew.violated).toEqual([]);
  });
});

describe('the property index-order', () => {
  it('fails if commit exceeds the last index, applied exceeds commit, or the snapshot exceeds applied', () => {
    for (const change of [
      { commit: 2 },
      { replica: { applied: 2, machine: machineWith(), sessions: [] } },
      { commit: 0, replica: { applied: 0, machine: machineWith(), sessions: [] } },
    ]) {
      const b = fixture();
      b.step(0, { ...stateOf(b, 0), ...change });
      expect(b.violated).toContain('index-order');
    }
  });

  it('fails if the next index equals the match index', () => {
    const b = fixture();
    elect(b, 0, [1]);
    b.step(0, withLeaderRole(stateOf(b, 0), { progress: [undefined, peer(2, 0, { next: 0 }), peer(3, 0)] }));
    expect(b.violated).toEqual(['index-order']);
  });
});

describe('the property bounded-windows', () => {
  it('fails on more pending proposals, reads or appends than the settings allow', () => {
    const proposal = { index: 2, request: 1, tag: 1, client: -1, kind: 'command' as const };
    const read = { request: 1, tag: 1, query: { kind: 'get' as const, key: 0 }, index: -1, round: -1 };
    for (const change of [
      { proposals: Array.from({ length: 5 }, () => proposal) },
      { reads: Array.from({ length: 5 }, () => read) },
      { progress: [undefined, peer(2, 0, { inflight: [1, 1, 1, 1, 1] }), peer(3, 0)] },
    ]) {
      const b = fixture();
      elect(b, 0, [1]);
      b.step(0, withLeaderRole(stateOf(b, 0), change));
      expect(b.violated).toEqual(['bounded-windows']);
    }
  });
});

describe('the property bounded-windows, for appends in flight', () => {
  it('fails if an acknowledged append still counts as in flight', () => {
    for (const [inflight, expected] of [
      [[2], []],
      [[1, 2], ['bounded-windows']],
    ] as const) {
      const b = fixture();
      elect(b, 0, [1]);
      const known = peer(2, 1, { next: 3, inflight });
      b.step(0, withLeaderRole(stateOf(b, 0), { progress: [undefined, known, peer(3, 0)] }));
      expect(b.violated).toEqual(expected);
    }
  });
});
