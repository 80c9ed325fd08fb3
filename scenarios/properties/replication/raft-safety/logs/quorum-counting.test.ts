import { describe, expect, it } from 'vitest';
import { replicatedMachine } from '../../../../../core/controller/index.ts';
import { initialDurable } from '../../../../../core/raft/index.ts';
import type { Member } from '../../../cluster.ts';
import { MonitorFixture } from '../../../testing/monitor-fixture.ts';
import {
  configure,
  context,
  withLeaderRole,
  peer,
  put,
  voters,
  withImage,
} from '../../../testing/builders.ts';
import { append, commit, elect, entriesOf, stateOf, write } from '../../../testing/election.ts';
import { raftSafety } from '../raft-safety.ts';
import { patched } from '../../../../testing/patch.ts';
import { LEADING, SILENT, testCases } from '../../../testing/checker-cases.ts';

type Known = Readonly<Record<number, ReturnType<typeof peer>>>;

const learning = (members: readonly Member[], ...ids: number[]): readonly Member[] =>
  members.map((member) => (ids.includes(member.id) ? { ...member, suffrage: 'learner' as const } : member));

/** Node 0 leads these five members. The no-op entry at index 2 is on every disk. */
function led(members = voters(5)): MonitorFixture {
  const b = new MonitorFixture(raftSafety(context), 5);
  for (const node of [0, 1, 2, 3, 4]) b.start(node, initialDurable(members, node + 1, replicatedMachine));
  elect(b, 0, [1, 2]);
  for (const node of [1, 2, 3, 4]) write(b, node, ...entriesOf(b, 0));
  return b;
}

/** Sets the leader's progress for its peers, with any further changes of its state. */
function learns(
  b: MonitorFixture,
  known: Known,
  change: Parameters<typeof withLeaderRole>[1] = {},
  commit?: number,
): void {
  const state = stateOf(b, 0);
  const progress = [undefined, ...[1, 2, 3, 4].map((node) => known[node] ?? peer(node + 1, 0))];
  b.step(0, { ...withLeaderRole(state, { progress, ...change }), commit: commit ?? state.commit });
}

describe('the property counts-only-members, for commits', () => {
  it('passes if a majority of the voters, including the leader, has acknowledged the commit index', () => {
    const b = led();
    const before = b.exercised.get('counts-only-members');
    learns(b, { 1: peer(2, 2), 2: peer(3, 2) }, {}, 2);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('counts-only-members')).toBeGreaterThan(before ?? 0);
  });

  it('fails if fewer voters have acknowledged it, even if their disks have the entry', () => {
    const b = led();
    learns(b, { 1: peer(2, 2) }, {}, 2);
    expect(b.violated).toEqual(['counts-only-members']);
  });

  it("fails if a learner is counted, even if enough voters' disks have the entry", () => {
    const b = led(learning(voters(5), 4));
    learns(b, { 1: peer(2, 2), 4: peer(5, 2) }, {}, 2);
    expect(b.violated).toEqual(['counts-only-members']);
  });

  it('fails if a different incarnation of a voter is counted', () => {
    const b = led();
    learns(b, { 1: peer(2, 2), 2: peer(77, 2) }, {}, 2);
    expect(b.violated).toEqual(['counts-only-members']);
  });

  it('counts by a newly appended configuration only if the same step commits that configuration', () => {
    const commits = (upTo: number): readonly string[] => {
      const b = new MonitorFixture(raftSafety(context), 4).startAll();
      elect(b, 0, [1]);
      const first = entriesOf(b, 0);
      for (const node of [0, 1, 2]) write(b, node, ...first, put(2, 1, 7));
      commit(b, 0, 2);
      const state = stateOf(b, 0);
      const log = append(state, configure(2, voters(4)));
      const next = withImage(state, { ...state.durable, log });
      for (const node of [1, 2]) b.save(node, { ...stateOf(b, node).durable, log });
      const progress = [undefined, peer(2, upTo), peer(3, 2), peer(4, 0)];
      b.step(0, { ...withLeaderRole(next, { progress }), commit: upTo });
      return b.violated;
    };
    // The leader and one of two others are a majority of three voters, but not of four.
    expect(commits(3)).toEqual([]);
    expect(commits(4)).toContain('counts-only-members');
  });
});

describe('the property counts-only-members, for quorum contact', () => {
  const heard = (node: number, at: number) => peer(node + 1, 0, { ackedSentAt: at });

  it("passes if a majority of the voters has acknowledged a message sent at the leader's quorum contact time or later", () => {
    const b = led();
    learns(b, { 1: heard(1, 50), 2: heard(2, 60) }, { quorumSentAt: 50 });
    expect(b.end().violated).toEqual([]);
  });

  it('fails if the contact time is later than a majority has acknowledged, or a learner is counted', () => {
    const late = led();
    learns(late, { 1: heard(1, 50), 2: heard(2, 60) }, { quorumSentAt: 60 });
    expect(late.violated).toEqual(['counts-only-members']);
    const learner = led(learning(voters(5), 4));
    learns(learner, { 1: heard(1, 50), 4: heard(4, 60) }, { quorumSentAt: 50 });
    expect(learner.violated).toEqual(['counts-only-members']);
  });

  it('fails if the leader keeps a contact time that only the previous configuration supported', () => {
    const b = led(learning(voters(5), 3, 4));
    learns(b, { 1: heard(1, 50) }, { quorumSentAt: 50 });
    const before = b.violated.length;
    const state = stateOf(b, 0);
    const log = append(state, configure(2, learning(voters(5), 4)));
    b.step(0, withImage(state, { ...state.durable, log }));
    expect(b.violations.slice(before).map(({ property }) => property)).toContain('counts-only-members');
  });
});

describe('the property counts-only-members, for reads', () => {
  const answered = (node: number, ackedRound: number) => peer(node + 1, 0, { ackedRound });
  const read = { request: 1, tag: 1, query: { kind: 'get' as const, key: 1 }, index: 1, round: 7 };

  it('fails if a read is served before a majority of the voters has confirmed it', () => {
    for (const [members, known, expected] of [
      [voters(5), { 1: answered(1, 7), 2: answered(2, 8) }, []],
      [voters(5), { 1: answered(1, 7), 2: answered(2, 6) }, ['counts-only-members']],
      [learning(voters(5), 4), { 1: answered(1, 7), 4: answered(4, 7) }, ['counts-only-members']],
    ] as const) {
      const b = led(members);
      learns(b, {}, { reads: [read], round: 8 });
      learns(b, known, { reads: [read] });
      expect(b.violated).toEqual([]);
      learns(b, known, { reads: [] });
      expect(b.violated).toEqual(expected);
    }
  });
});

const enlarged = { 'after.configuration': { index: 4, members: voters(4) } };

testCases(
  'recounts a commit, a quorum contact and a read',
  {
    before: patched(LEADING, { 'role.reads': [{ round: 5 }] }),
    after: patched(LEADING, {
      commit: 3,
      'role.quorumSentAt': 0,
      'role.progress.1': peer(2, 3, { ackedRound: 5, ackedSentAt: 0 }),
    }),
  },
  (s, { checkers: { counting } }) => {
    counting.checkCommit(0, s.before, s.after);
    counting.checkContact(0, s.after);
    counting.checkReads(0, s.before, s.after);
  },
  [
    [SILENT, {}],
    [
      ['seen 0: 4, 1: nothing, 2: 2 [', 'quorum contact', 'serves a read'],
      { 'after.role.progress.1': undefined },
    ],
    [
      ['commits', 'quorum contact', 'serves a read'],
      { 'after.role.progress.1.incarnation': 9 },
      { ...enlarged, 'after.role.progress.1': peer(2, 2, { ackedRound: 4 }) },
    ],
    [
      ['seen 0: 4, 2: 2 [', 'quorum contact', 'serves a read'],
      {
        'after.configuration.members.1.suffrage': 'learner',
        'before.configuration.members.1.suffrage': 'learner',
      },
    ],
    ['commits', { 'after.durable.log.length': 1 }],
    ['quorum contact', enlarged],
    [
      ['commits', 'quorum contact'],
      { ...enlarged, 'after.configuration.index': 3 },
      { ...enlarged, 'before.configuration.index': 4 },
    ],
  ],
);
