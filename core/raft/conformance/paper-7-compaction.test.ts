import { describe, expect, it } from 'vitest';
import { lastIndex, lastTerm } from '../state/log-view.ts';
import type { Snapshot } from '../types/log.ts';
import { append, take, exchange, voteRequest, wordEntry } from '../testing/messages.ts';
import { TestCluster } from '../testing/test-cluster.ts';
import { incarnationOf, voter } from '../testing/test-disk.ts';
import type { WordList } from '../testing/test-machine.ts';
import { ms } from '../testing/test-options.ts';
import { ELECTION, HEARTBEAT } from '../types/timers.ts';
import { until } from '../testing/until.ts';

/** Returns a snapshot of the word-list state machine in a cluster of three voters. */
function snapshotAt(index: number, term: number): Snapshot<WordList> {
  return {
    index,
    term,
    configuration: { index: 1, members: [voter(0), voter(1), voter(2)], removed: [] },
    machine: ['from', 'afar'],
    sessions: [{ id: 2, sequence: 2, result: 2, usedAt: 4 }],
  };
}

function snapshotRequest(term: number, snapshot: Snapshot<WordList>) {
  return { kind: 'snapshot', term, to: incarnationOf(0), round: 3, sentAt: 5, snapshot } as const;
}

/** Node 0 leads and has applied five words. */
function compacting(trailingLogs: number): TestCluster {
  const c = new TestCluster({ options: { snapshotThreshold: 3, trailingLogs } });
  c.elect(0);
  const session = c.openSession(0);
  ['a', 'b', 'c', 'd', 'e'].forEach((command, at) => {
    c.awaitResponse(c.request(0, { kind: 'command', tag: 0, session, sequence: at + 1, command }));
  });
  return c;
}

describe('taking a snapshot (paper, section 7)', () => {
  it('a snapshot replaces the applied entries except the trailing ones, without an extra save', () => {
    const c = compacting(1);
    const { log, snapshot } = c.state(0).durable;
    expect(snapshot).toMatchObject({ index: 7, term: 2, machine: ['a', 'b', 'c', 'd'] });
    expect(log).toMatchObject({ baseIndex: 6, baseTerm: 2, length: 2 });
    c.request(0, { kind: 'open-session', tag: 0 });
    expect(c.effects.filter((kind) => kind === 'save')).toHaveLength(1);
  });

  it('the log may keep no entries after a snapshot (trailingLogs is zero)', () => {
    const { log, snapshot } = compacting(0).state(0).durable;
    expect(snapshot.index).toBe(7);
    expect(log).toMatchObject({ baseIndex: 7, length: 1 });
  });

  it('a snapshot holds the configuration in force at its index, and the sessions', () => {
    const c = compacting(0);
    const { snapshot } = c.state(0).durable;
    expect(snapshot.configuration).toEqual({
      index: 1,
      removed: [],
      members: [voter(0), voter(1), voter(2)],
    });
    expect(snapshot.sessions).toEqual([{ id: 3, sequence: 4, result: 4, usedAt: 7 }]);
  });

  it('a configuration change made before the snapshot survives compaction and restart', () => {
    const c = new TestCluster({
      nodes: 4,
      members: [voter(0), voter(1), voter(2)],
      options: { snapshotThreshold: 1, trailingLogs: 0 },
    });
    c.elect(0);
    const change = { kind: 'add', id: 3, incarnation: incarnationOf(3), as: 'learner' } as const;
    c.awaitResponse(c.request(0, { kind: 'change', tag: 0, change }));
    for (let i = 0; i < 3; i += 1) c.openSession(0);
    expect(c.state(0).durable.log.baseIndex).toBeGreaterThan(3);
    c.restart(0);
    expect(c.state(0).configuration).toMatchObject({ index: 3 });
    expect(c.state(0).configuration.members).toHaveLength(4);
  });

  it('a restarted member resumes from its snapshot', () => {
    const c = compacting(1);
    c.restart(0);
    expect(c.state(0)).toMatchObject({ commit: 7, replica: { applied: 7, machine: ['a', 'b', 'c', 'd'] } });
  });

  it('the last term of a log that is empty after a snapshot is the snapshot’s', () => {
    const c = new TestCluster();
    exchange(c, 1, 0, snapshotRequest(5, snapshotAt(6, 4)));
    expect(lastTerm(c.state(0).durable.log)).toBe(4);
    c.now = 5000 * ms;
    expect(exchange(c, 2, 0, voteRequest(0, 9, { lastIndex: 6, lastTerm: 3 }))).toMatchObject({
      granted: false,
    });
    c.fire(0, ELECTION);
    expect(take(c, 'vote', 0, 1)).toMatchObject([{ lastIndex: 6, lastTerm: 4 }]);
  });
});

describe('installing a snapshot (paper, figure 13)', () => {
  it('the follower adopts the whole snapshot, and saves it before acknowledging it', () => {
    const c = new TestCluster();
    c.receive({ from: 1, to: 0, message: snapshotRequest(5, snapshotAt(6, 4)) });
    expect(c.effects.filter((kind) => kind === 'save' || kind === 'send')).toEqual(['save', 'send']);
    expect(c.flights[0]?.message).toMatchObject({ success: true, index: 6, term: 5, round: 3, sentAt: 5 });
    expect(c.state(0)).toMatchObject({
      leader: 1,
      commit: 6,
      replica: { applied: 6, machine: ['from', 'afar'] },
    });
    expect(c.state(0).replica.sessions).toHaveLength(1);
  });

  it('a snapshot older than the commit index is not installed', () => {
    const c = new TestCluster();
    exchange(c, 1, 0, append(0, 2, [1, 1], [wordEntry(2, 'a'), wordEntry(2, 'b'), wordEntry(2, 'c')], 4));
    const { durable, replica } = c.state(0);
    expect(exchange(c, 1, 0, snapshotRequest(2, snapshotAt(3, 2)))).toMatchObject({
      success: true,
      index: 4,
    });
    expect(c.state(0).durable).toBe(durable);
    expect(c.state(0).replica).toBe(replica);
  });

  it('the term of such a snapshot is saved nevertheless', () => {
    const c = new TestCluster();
    exchange(c, 1, 0, append(0, 2, [1, 1], [wordEntry(2, 'a'), wordEntry(2, 'b'), wordEntry(2, 'c')], 4));
    const { log, snapshot } = c.state(0).durable;
    exchange(c, 2, 0, snapshotRequest(3, snapshotAt(3, 2)));
    expect(c.disk(0)).toMatchObject({ durable: { term: 3, log, snapshot } });
  });

  it('entries after the snapshot are kept if the log matches the snapshot', () => {
    const c = new TestCluster({ logs: [[2, 2, 2, 2]] });
    exchange(c, 1, 0, snapshotRequest(2, snapshotAt(3, 2)));
    expect(c.state(0).durable.log).toMatchObject({ baseIndex: 3, baseTerm: 2, length: 2 });
  });

  it('the whole log is discarded if it conflicts with the snapshot', () => {
    const c = new TestCluster({ logs: [[2, 2, 2, 2]] });
    exchange(c, 1, 0, snapshotRequest(3, snapshotAt(3, 3)));
    expect(c.state(0).durable.log).toMatchObject({ baseIndex: 3, baseTerm: 3, length: 0 });
  });

  it('a configuration in the retained entries stays in effect', () => {
    const c = new TestCluster({ logs: [[2, 2]] });
    const members = [voter(0), voter(1)];
    exchange(c, 1, 0, append(0, 2, [3, 2], [{ kind: 'configuration', term: 2, members, removed: [] }]));
    exchange(c, 1, 0, snapshotRequest(2, snapshotAt(3, 2)));
    expect(c.state(0).configuration).toEqual({ index: 4, removed: [], members });
    expect(c.state(0).durable.snapshot.configuration.index).toBe(1);
  });

  it('an append that starts in the compacted prefix is accepted from the first uncompacted index', () => {
    const c = new TestCluster();
    exchange(c, 1, 0, snapshotRequest(5, snapshotAt(3, 2)));
    const entries = [wordEntry(2, 'x'), wordEntry(2, 'y'), wordEntry(5, 'z')];
    expect(exchange(c, 1, 0, append(0, 5, [1, 1], entries))).toMatchObject({ success: true, index: 4 });
    expect(lastIndex(c.state(0).durable.log)).toBe(4);
    expect(exchange(c, 1, 0, append(0, 5, [0, 0]))).toMatchObject({ success: true, index: 3 });
  });
});

describe('sending a snapshot (paper, section 7)', () => {
  /** Node 0 is the leader. Node 2 needs compacted entries, and a snapshot is in flight to it. */
  function sending(): TestCluster {
    const c = new TestCluster({ options: { snapshotThreshold: 1, trailingLogs: 0, maxInflight: 1 } });
    c.elect(0);
    c.isolate(2);
    for (let i = 0; i < 4; i += 1) c.openSession(0);
    c.heal();
    until(
      () => c.leader(0).progress[2]?.mode === 'snapshot',
      () => {
        c.fire(0, HEARTBEAT);
        c.deliverAll(({ message }) => message.kind !== 'snapshot');
      },
    );
    return c;
  }

  it('only heartbeats are sent while the snapshot is in flight', () => {
    const c = sending();
    expect(take(c, 'snapshot', 0, 2)).toHaveLength(1);
    c.fire(0, HEARTBEAT);
    expect(take(c, 'append', 0, 2)).toMatchObject([{ entries: [] }]);
    expect(take(c, 'snapshot', 0, 2)).toHaveLength(0);
  });

  it.each([
    ['something that was sent two heartbeats later is answered', true, 2],
    ['a heartbeat timeout has passed without any answer', false, 10],
  ])('an unacknowledged snapshot is sent again when %s', (_when, answers, expected) => {
    const c = sending();
    c.drop();
    let rounds = 0;
    until(
      () => take(c, 'snapshot', 0, 2).length > 0,
      () => {
        c.fire(0, HEARTBEAT);
        c.deliverAll(
          ({ from, to, message }) => message.kind !== 'snapshot' && (answers || (from !== 2 && to !== 2)),
        );
        rounds += 1;
      },
    );
    expect(rounds).toBe(expected);
  });

  it('later entries are sent once the snapshot is acknowledged', () => {
    const c = sending();
    c.deliverAll();
    expect(c.leader(0).progress[2]).toMatchObject({ mode: 'replicate', match: 6 });
    expect(lastIndex(c.state(2).durable.log)).toBe(6);
  });

  it('a newer snapshot is sent if the log was compacted further in the meantime', () => {
    const c = sending();
    for (let i = 0; i < 3; i += 1) {
      c.request(0, { kind: 'open-session', tag: 0 });
      c.deliverAll(({ to, from }) => to !== 2 && from !== 2);
    }
    c.deliverAll();
    expect(lastIndex(c.state(2).durable.log)).toBe(9);
  });

  it('a peer whose next entry is the last compacted one needs a snapshot', () => {
    const c = new TestCluster({ options: { snapshotThreshold: 1, trailingLogs: 0 } });
    c.elect(0);
    c.isolate(2);
    c.openSession(0);
    c.openSession(0);
    expect(c.state(0).durable.log.baseIndex).toBe(3);
    expect(c.leader(0).progress[2]).toMatchObject({ mode: 'replicate', match: 2 });
    c.heal();
    until(
      () => c.leader(0).progress[2]?.mode !== 'replicate',
      () => {
        c.fire(0, HEARTBEAT);
        c.deliverAll(({ message }) => message.kind !== 'snapshot');
      },
    );
    expect(take(c, 'snapshot', 0, 2)).toHaveLength(1);
  });

  it('a peer that has the last compacted entry needs no snapshot', () => {
    const c = new TestCluster({ options: { snapshotThreshold: 1, trailingLogs: 0 } });
    c.elect(0);
    c.openSession(0);
    c.openSession(0);
    expect(c.leader(0).progress[1]?.match).toBe(4);
    expect(c.state(0).durable.log.baseIndex).toBe(3);
    c.request(0, { kind: 'open-session', tag: 0 });
    expect(take(c, 'snapshot', 0, 1)).toHaveLength(0);
    expect(take(c, 'append', 0, 1)).toMatchObject([{ prevIndex: 4, prevTerm: 2 }]);
  });
});
