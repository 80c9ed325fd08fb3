import { expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import { BY_NAME, logOf, runCluster } from '../testing/scripted-cluster.ts';
import type { Circumstances, Timeline } from '../testing/scripted-cluster.ts';

/** Returns the lines of the facts about a property's violation, by label. */
function factsOf(
  property: string,
  timelines: readonly Timeline[],
  circumstances: Circumstances = {},
): Record<string, readonly string[]> {
  let facts = {};
  const { violation } = runCluster(timelines, {
    ...circumstances,
    only: [property],
    onFacts: (clues) => (facts = Object.fromEntries(clues.map(({ label, lines }) => [label, lines]))),
  });
  expect(violation?.property).toBe(property);
  return facts;
}

const campaigns = (name: string, term: number): Timeline[number] => ({ role: 'candidate', term, vote: name });

it('shows two leaders with their votes, and the voter that has forgotten its first one in a restart', () => {
  const facts = factsOf(
    'one-leader-per-term',
    [
      { 1: campaigns('a', 2), 3: { role: 'leader' } },
      { 0: { term: 2 }, 2: { vote: 'a' }, 7: { vote: 'c' } },
      { 6: campaigns('c', 2), 9: { role: 'leader' } },
    ],
    { faults: [{ at: 4.5 * SECOND, fault: { kind: 'crash', node: 'b', for: SECOND / 2 } }] },
  );

  expect(facts).toEqual({
    votes: ['a won term 2 with 2 of 3: a, b', 'c won term 2 with 2 of 3: b, c'],
    history: [
      '0:03.00 a leads term 2',
      '0:04.50 fault: crash b, until 0:05.00',
      '0:07.00 b votes for c in term 2, after its vote for a',
      '0:09.00 c leads term 2',
    ],
    members: ['a, c: leader in term 2', 'b: follower in term 2'],
  });
});

it('claims no loss of a vote that a member merely does not report after its restart', () => {
  const { history } = factsOf(
    'one-leader-per-term',
    [
      { 3: { role: 'leader', term: 2 } },
      { 0: { term: 2 }, 2: { vote: 'a' } },
      { 9: { role: 'leader', term: 2 } },
    ],
    { faults: [{ at: 4.5 * SECOND, fault: { kind: 'crash', node: 'b', for: SECOND / 2 } }] },
  );

  expect(history).toEqual([
    '0:03.00 a leads term 2',
    '0:04.50 fault: crash b, until 0:05.00',
    '0:09.00 c leads term 2',
  ]);
});

it('does not take a log to be behind if a snapshot has overtaken it', () => {
  const { votes } = factsOf('one-leader-per-term', [
    {
      0: { log: logOf(1), applied: { index: 3, command: 'x' } },
      1: campaigns('a', 2),
      3: { role: 'leader' },
    },
    { 0: { log: logOf(1, 1) }, 2: { term: 2, vote: 'a' } },
    { 4: campaigns('c', 2), 5: { role: 'leader' } },
  ]);

  expect(votes?.[0]).toBe('a won term 2 with 2 of 3: a, b');
});

it('counts the voters of both halves of a joint configuration', () => {
  const configuration = (): object => ({ voters: ['a'], oldVoters: ['b', 'c'] });
  const { votes } = factsOf(
    'one-leader-per-term',
    [
      { 1: campaigns('a', 2), 3: { role: 'leader' } },
      { 2: { term: 2, vote: 'a' } },
      { 5: { role: 'leader', term: 2 } },
    ],
    { consensus: { ...BY_NAME, configuration } },
  );

  expect(votes?.[0]).toBe('a won term 2 with 2 of 3: a, b');
});

it.each([
  ['an applied entry', logOf(1, 1, 1), 2, ', although it has applied 2'],
  [
    'an applied entry before those that it reports',
    logOf(1, 1, 1).slice(2),
    2,
    ', although it has applied 2',
  ],
  ['only entries that it has not applied', logOf(1, 1, 1), 1, ''],
])('tells whether a member drops %s', (_title, log, index, remark) => {
  const { history } = factsOf('one-leader-per-term', [
    { 0: { log, applied: { index, command: 'x' } }, 1: { log: logOf(1) } },
    { 2: { role: 'leader' } },
    { 3: { role: 'leader' } },
  ]);

  expect(history?.[0]).toBe(`0:01.00 a drops the end of its log, up to index 3 of term 1${remark}`);
});

it('does not count a vote that is cast after the election', () => {
  const { votes } = factsOf('one-leader-per-term', [
    { 1: campaigns('a', 2), 2: { role: 'leader' } },
    { 3: { term: 2, vote: 'a' } },
    { 4: campaigns('c', 2), 5: { role: 'leader' } },
  ]);

  expect(votes).toEqual(['a won term 2 with 1 of 3: a', 'c won term 2 with 1 of 3: c']);
});

it('shows a lost entry with its copies, and the voter that should have refused the new leader', () => {
  const { votes, commit } = factsOf('leader-completeness', [
    { 0: { log: logOf(1, 1) }, 2: { applied: { index: 2, command: 'x' } } },
    { 0: { log: logOf(1, 1) }, 4: { term: 2, vote: 'c' } },
    { 0: { log: logOf(1) }, 3: campaigns('c', 2), 5: { role: 'leader' } },
  ]);

  expect({ votes, commit }).toEqual({
    votes: ['c won term 2 with 2 of 3: b (whose log was ahead), c'],
    commit: ['a applied index 2 of term 1 with copies at a, b'],
  });
});

it('tells that a member has dropped the end of its log', () => {
  const { history } = factsOf('leader-completeness', [
    { 0: { log: logOf(1, 1) }, 2: { applied: { index: 2, command: 'x' } } },
    { 0: { log: logOf(1, 1) }, 3: { log: logOf(1) }, 5: { role: 'leader', term: 2 } },
  ]);

  expect(history).toEqual([
    '0:03.00 b drops the end of its log, up to index 2 of term 1',
    '0:05.00 b leads term 2',
  ]);
});

it("shows a member's configuration where it differs from that of the line above", () => {
  const voters = (...names: string[]): Timeline[number] => ({ voters: names });
  const { members } = factsOf(
    'one-leader-per-term',
    [
      { 0: voters('a', 'b'), 1: { role: 'leader' } },
      { 0: voters('b', 'c'), 2: { role: 'leader' } },
      { 0: voters('b', 'c') },
    ],
    { consensus: { ...BY_NAME, configuration: (state: { voters: string[] }) => ({ voters: state.voters }) } },
  );

  expect(members).toEqual([
    'a: leader in term 1; voters a, b',
    'b: leader in term 1; voters b, c',
    'c: follower in term 1',
  ]);
});

it('adds nothing to a stall, which has its own history', () => {
  expect(factsOf('leader-returns', [{}, {}, {}])).toEqual({});
});
