import { describe, expect, it } from 'vitest';
import type { ClusterEntry, Image } from '../../../cluster.ts';
import { MonitorFixture } from '../../../testing/monitor-fixture.ts';
import {
  configure,
  context,
  machineWith,
  withLeaderRole,
  noop,
  peer,
  preparedDisk,
  put,
  voters,
  withImage,
} from '../../../testing/builders.ts';
import { append, commit, elect, entriesOf, renew, stateOf, write } from '../../../testing/election.ts';
import { raftSafety } from '../raft-safety.ts';

const fixture = (members = 3): MonitorFixture => new MonitorFixture(raftSafety(context), 5).startAll(members);

/** Node 0 leads term 2. Its no-op entry is on the disks of nodes 0 and 1, and is committed. */
function committed(): MonitorFixture {
  const b = fixture();
  elect(b, 0, [1]);
  write(b, 1, ...entriesOf(b, 0));
  commit(b, 0, 2);
  return b;
}

describe('the property state-machine-safety', () => {
  it('passes if a follower commits the same entry', () => {
    const b = committed();
    commit(b, 1, 2);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('state-machine-safety')).toBe(1);
  });

  it('fails if a different entry is committed at the same index, even much later', () => {
    const b = committed();
    write(b, 2, noop(3));
    commit(b, 2, 2);
    expect(b.violated).toContain('state-machine-safety');
  });

  it('fails if a node applies an index that no node has committed', () => {
    const b = committed();
    write(b, 2, noop(2), noop(2));
    b.step(2, { ...stateOf(b, 2), replica: { applied: 3, machine: machineWith(), sessions: [] } });
    expect(b.violated).toContain('state-machine-safety');
  });
});

describe('the property leader-completeness', () => {
  it('fails if a leader lacks an entry that was committed in a lower term', () => {
    const b = committed();
    elect(b, 2, [1]);
    expect(b.violated).toContain('leader-completeness');
  });

  it('fails if an entry is committed that an existing leader of a higher term lacks', () => {
    const b = fixture();
    elect(b, 0, [1]);
    elect(b, 2, [1]);
    write(b, 1, ...entriesOf(b, 0));
    commit(b, 0, 2);
    expect(b.violated).toContain('leader-completeness');
  });

  it('allows a leader of a lower term to lack a committed entry', () => {
    const b = fixture();
    elect(b, 2, [1]);
    elect(b, 0, [1]);
    write(b, 1, ...entriesOf(b, 0));
    commit(b, 0, 2);
    expect(b.violated).toEqual([]);
  });
});

describe('the property durable-quorum', () => {
  it('fails if a committed entry is on only a minority of the disks', () => {
    const b = fixture();
    elect(b, 0, [1]);
    commit(b, 0, 2);
    expect(b.violated).toContain('durable-quorum');
  });

  it('fails if a majority loses a committed entry', () => {
    const b = committed();
    write(b, 1);
    expect(b.violated).toContain('durable-quorum');
  });

  it('does not count a learner', () => {
    const b = fixture(5);
    elect(b, 0, [1, 2]);
    const members = voters(5).map((m) => (m.id > 2 ? { ...m, suffrage: 'learner' as const } : m));
    const state = stateOf(b, 0);
    b.step(0, withImage(state, { ...state.durable, log: append(state, configure(2, members)) }));
    for (const node of [3, 4]) write(b, node, ...entriesOf(b, 0));
    commit(b, 0, 3);
    expect(b.violated).toContain('durable-quorum');
  });

  it('counts a lost disk towards the majority only if it had the entry when it was lost', () => {
    for (const [held, expected] of [
      [true, []],
      [false, ['durable-quorum']],
    ] as const) {
      const b = fixture();
      elect(b, 0, [1]);
      if (held) write(b, 1, ...entriesOf(b, 0));
      b.stop(1).start(1);
      const progress = [undefined, peer(2, 2), peer(3, 0)];
      b.step(0, { ...withLeaderRole(stateOf(b, 0), { progress }), commit: 2 });
      expect(b.violated).toEqual(expected);
    }
  });

  it('excludes a node that has lost its disk from all quorums', () => {
    const b = committed();
    b.stop(1).start(1);
    commit(b, 2, 1);
    write(b, 2, ...entriesOf(b, 0));
    commit(b, 2, 2);
    expect(b.violated).toEqual([]);
  });
});

describe('the property commit-own-term', () => {
  it('fails if a leader commits an entry of an earlier term by counting replicas (figure 8)', () => {
    const b = fixture();
    write(b, 0, noop(2));
    write(b, 1, noop(2));
    elect(b, 0, [1]);
    commit(b, 0, 2);
    expect(b.violated).toEqual(['commit-own-term']);
  });

  it("allows earlier entries to be committed together with one of the leader's own term", () => {
    const b = fixture();
    write(b, 0, noop(2));
    elect(b, 0, [1]);
    write(b, 1, ...entriesOf(b, 0));
    commit(b, 0, 3);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('commit-own-term')).toBe(1);
  });
});

describe('the property commit-applied-monotonic', () => {
  it('fails if the commit or applied index decreases, except at a restart', () => {
    const b = committed();
    b.step(0, { ...stateOf(b, 0), replica: { applied: 2, machine: machineWith(), sessions: [] } });
    b.stop(0).start(0, b.world.node(0).durable);
    expect(b.violated).toEqual([]);
    const back = committed();
    commit(back, 0, 1);
    expect(back.violated).toContain('commit-applied-monotonic');
    const unapplied = committed();
    unapplied.step(0, {
      ...stateOf(unapplied, 0),
      replica: { applied: 2, machine: machineWith(), sessions: [] },
    });
    unapplied.step(0, {
      ...stateOf(unapplied, 0),
      replica: { applied: 1, machine: machineWith(), sessions: [] },
    });
    expect(unapplied.violated).toEqual(['commit-applied-monotonic']);
  });
});

describe('the property configuration-discipline', () => {
  const added = (id: number) => [...voters(3), { id, incarnation: id + 1, suffrage: 'voter' as const }];
  const appendTo = (b: MonitorFixture, node: number, members: ReturnType<typeof added>): void => {
    const state = stateOf(b, node);
    const entry = configure(state.durable.term, members);
    b.step(node, withImage(state, { ...state.durable, log: append(state, entry) }));
  };

  it('passes for a single change after the no-op entry is committed', () => {
    const b = committed();
    appendTo(b, 0, added(3));
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('configuration-discipline')).toBeGreaterThan(0);
  });

  it('fails on a change before the leader has committed an entry of its term', () => {
    const b = fixture();
    elect(b, 0, [1]);
    appendTo(b, 0, added(3));
    expect(b.violated).toEqual(['configuration-discipline']);
  });

  it('fails on a second change while the first is uncommitted', () => {
    const b = committed();
    appendTo(b, 0, added(3));
    appendTo(b, 0, voters(3) as ReturnType<typeof added>);
    expect(b.violated).toEqual(['configuration-discipline']);
  });

  it('fails if two voters change at once', () => {
    const b = committed();
    appendTo(b, 0, voters(5) as ReturnType<typeof added>);
    expect(b.violated).toEqual(['configuration-discipline']);
  });

  /**
   * Returns the image with a snapshot at this index, and without the log entries that the snapshot covers.
   */
  const compacted = (image: Image, index: number): Image => {
    const { log, snapshot } = image;
    const kept = index - log.baseIndex;
    const entries = log.entries.slice(kept, log.length);
    return {
      ...image,
      log: { baseIndex: index, baseTerm: image.term, entries, length: entries.length },
      snapshot: { ...snapshot, index, term: image.term },
    };
  };

  it('checks the new entries of a save that also compacts the log', () => {
    const save = (...entries: ClusterEntry[]): readonly string[] => {
      const b = committed();
      const { durable } = stateOf(b, 1);
      const log = { ...durable.log, entries: [noop(2), ...entries], length: 1 + entries.length };
      const replica = { applied: 2, machine: machineWith(), sessions: [] };
      b.step(1, {
        ...withImage(stateOf(b, 1), compacted({ ...durable, log }, 2)),
        commit: 2,
        replica,
      });
      return b.violated;
    };
    expect(save(configure(2, added(3)))).toEqual([]);
    expect(save(configure(2, voters(5)))).toEqual(['configuration-discipline']);
    expect(save(configure(2, added(3)), configure(2, voters(3)))).toEqual(['configuration-discipline']);
  });

  it('checks the new entries of a save that also truncates the log against the remaining entries', () => {
    const save = (...entries: ClusterEntry[]): readonly string[] => {
      const b = fixture();
      write(b, 1, noop(1), configure(1, added(3)));
      write(b, 1, noop(1), ...entries);
      return b.violated;
    };
    expect(save(configure(2, voters(2)))).toEqual([]);
    expect(save(configure(2, voters(5)))).toEqual(['configuration-discipline']);
    expect(save(configure(2, voters(2)), configure(2, voters(3)))).toEqual(['configuration-discipline']);
  });

  it("checks the entries after an installed snapshot against the snapshot's configuration", () => {
    const save = (...entries: ClusterEntry[]): readonly string[] => {
      const b = committed();
      const { durable } = stateOf(b, 2);
      const log = { ...durable.log, baseIndex: 2, baseTerm: 2, entries, length: entries.length };
      b.save(2, { ...durable, term: 2, log, snapshot: { ...durable.snapshot, index: 2, term: 2 } });
      return b.violated;
    };
    expect(save(configure(2, added(3)))).toEqual([]);
    expect(save(configure(2, voters(5)))).toEqual(['configuration-discipline']);
  });

  it('fails if the active configuration is not the latest, because it was not adopted or not rolled back', () => {
    const late = fixture();
    const state = stateOf(late, 1);
    const log = append(state, configure(1, added(3)));
    late.step(1, { ...state, durable: { ...state.durable, log } });
    expect(late.violated).toEqual(['configuration-discipline']);
    const kept = fixture();
    write(kept, 1, configure(1, added(3)));
    expect(kept.violated).toEqual([]);
    const before = stateOf(kept, 1);
    kept.step(1, { ...before, durable: preparedDisk(1) });
    expect(kept.violated).toEqual(['configuration-discipline']);
  });
});

describe('the property vote-kept-until-committed', () => {
  const without = configure(2, voters(2));

  it("fails if a member's log has an uncommitted configuration that takes its vote away", () => {
    const b = committed();
    write(b, 2, ...entriesOf(b, 0), without);
    expect(b.violated).toEqual(['vote-kept-until-committed']);
  });

  it('allows other members to have that configuration, and the member itself once it is committed', () => {
    const b = committed();
    const before = entriesOf(b, 0);
    for (const node of [0, 1]) write(b, node, ...before, without);
    commit(b, 0, 3);
    write(b, 2, ...before, without);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('vote-kept-until-committed')).toBe(2);
  });
});

describe('the property lease-sound', () => {
  it('fails if a valid lease coexists with a commit in a higher term, whichever came first', () => {
    for (const leaseFirst of [true, false]) {
      const b = fixture();
      elect(b, 0, [1]);
      elect(b, 1, [2]);
      write(b, 2, ...entriesOf(b, 1));
      if (leaseFirst) renew(b, 0);
      commit(b, 1, 2);
      if (!leaseFirst) renew(b, 0);
      expect(b.violated).toEqual(['lease-sound']);
    }
  });

  it('allows a commit in a higher term after the lease has expired', () => {
    const b = fixture();
    elect(b, 0, [1]);
    renew(b, 0);
    elect(b, 1, [2]);
    write(b, 2, ...entriesOf(b, 1));
    commit(b, 1, 2);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('lease-sound')).toBe(1);
  });
});

describe('the pair of properties message-term and durable-before-send', () => {
  const append2 = (term: number) => ({
    kind: 'append' as const,
    term,
    to: 2,
    round: 1,
    sentAt: 0,
    prevIndex: 1,
    prevTerm: 1,
    entries: [],
    commit: 1,
  });
  const ack = (index: number, term = 1) => ({
    kind: 'append-response' as const,
    term,
    incarnation: 1,
    round: 1,
    sentAt: 0,
    success: true,
    index,
    conflictTerm: 0,
    conflictIndex: 0,
  });
  const candidacy = (term: number, preVote: boolean) => ({
    kind: 'vote' as const,
    term,
    to: 2,
    incarnation: 1,
    preVote,
    transfer: false,
    lastIndex: 1,
    lastTerm: 1,
  });

  it('fails on a message whose term is not durable, except for a pre-vote', () => {
    const b = fixture();
    b.send(0, 1, append2(1)).send(0, 1, candidacy(2, true));
    expect(b.violated).toEqual([]);
    b.send(0, 1, append2(2));
    expect(b.violated).toEqual(['message-term']);
  });

  it('fails if entries are acknowledged before they are durable', () => {
    const b = fixture();
    write(b, 0, noop(1));
    b.send(0, 1, ack(2));
    expect(b.violated).toEqual([]);
    b.send(0, 1, ack(3));
    expect(b.violated).toEqual(['durable-before-send']);
  });

  it('fails if a candidate requests votes before its own vote is durable', () => {
    const b = fixture();
    b.send(0, 1, candidacy(1, false));
    expect(b.violated).toEqual(['durable-before-send']);
  });

  it('allows a leader to send entries before it has saved them', () => {
    const b = fixture();
    elect(b, 0, [1]);
    b.send(0, 1, { ...append2(2), prevIndex: 2, prevTerm: 2, entries: [put(2, 0, 1)] });
    expect(b.violated).toEqual([]);
  });
});
