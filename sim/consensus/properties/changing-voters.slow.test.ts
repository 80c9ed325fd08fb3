import { expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../primitives/clock/micros.ts';
import { testExcuse } from '../../testing/test-excuse.ts';
import { BY_NAME, runCluster } from '../testing/scripted-cluster.ts';
import { UNCERTAIN_QUORUM } from './liveness.ts';

const consensus = { ...BY_NAME, configuration: (state: { configuration: null }) => state.configuration };
const voters = (names: string, others = {}) => ({ configuration: { voters: names.split(''), ...others } });
const applies = (index: number) => ({ applied: { index, command: 'x' } });
const FOLLOWS = { 0: voters('abc') };
const LEADS = { 0: { role: 'leader', ...voters('abc') } };
const faults = [{ at: 5.5 * SECOND, fault: { kind: 'crash', node: 'a' } }];

/** The leader starts to remove `c`, and crashes. `b` is elected at the given second. */
const interruptedRemoval = (second: number, others = {}) =>
  runCluster(
    [
      { ...FOLLOWS, 1: { role: 'leader' }, 5: voters('ab') },
      { ...FOLLOWS, [second]: { role: 'leader', term: 2 } },
      FOLLOWS,
    ],
    { consensus, faults, ...others },
  );

testExcuse(UNCERTAIN_QUORUM, {
  alone: () => interruptedRemoval(250, { duration: 4 * MINUTE }),
  withBug: () => interruptedRemoval(9999, { duration: 4 * MINUTE }),
});

it('a failover with an uncertain quorum counts from the loss of the leader', () => {
  expect(interruptedRemoval(15).measures.failoverMs.max).toBe(9500);
});

it('a failover whose start is uncertain meets no objective', () => {
  const { properties } = interruptedRemoval(21, { objectives: { measures: { failoverMs: { max: '3s' } } } });

  expect(properties.find(({ id }) => id.startsWith('objective-')).undecided).toBeDefined();
});

it('members with the role removed do not count as voters', () => {
  const removed = { 5: { role: 'removed' } };
  const { violation } = runCluster([
    { 0: { role: 'leader' }, 10: { role: 'follower' } },
    {},
    removed,
    removed,
  ]);

  expect(violation.property).toBe('leader-returns');
});

it('a spare that reaches both sides of a partition hides no failover', () => {
  const partition = { at: 5 * SECOND, fault: { kind: 'partition', groups: [['a'], ['b', 'c']] } };
  const timelines = [LEADS, { ...FOLLOWS, 65: { role: 'leader', term: 2 } }, FOLLOWS, {}];
  const { measures } = runCluster(timelines, { consensus, faults: [partition], duration: 70 * SECOND });

  expect(measures.failoverMs.max).toBe(60_000);
});

it.each([
  ['a member that does not know of its removal', voters('ab'), undefined],
  ['a demoted member', voters('ab', { learners: ['c'] }), 'followers-catch-up'],
  [
    'an old voter of a joint configuration',
    voters('ab', { oldVoters: ['a', 'b', 'c'] }),
    'followers-catch-up',
  ],
])('the leader decides whether %s must catch up', (_name, changed, property) => {
  const change = { 5: { ...changed, ...applies(5) } };
  const { violation } = runCluster([{ ...LEADS, ...change }, { ...FOLLOWS, ...change }, FOLLOWS], {
    consensus,
  });

  expect(violation?.property).toBe(property);
});

it.each([
  ['that has never voted', voters('ab', { learners: ['c'] }), 'learners-never-campaign'],
  ['that was demoted', voters('abc'), undefined],
])('the candidacy of a learner %s', (_name, initial, property) => {
  const learner = { 0: initial, 3: { role: 'candidate', ...voters('ab', { learners: ['c'] }) } };
  const { violation } = runCluster([{}, {}, learner], { consensus, only: ['learners-never-campaign'] });

  expect(violation?.property).toBe(property);
});

it.each([
  [1, 50],
  [5, 100],
])('with an election timeout of %i s, a wait fails after %i s', (timeout, limit) => {
  const { violation } = runCluster([{}, {}, {}], {
    consensus: { ...BY_NAME, electionTimeout: timeout * SECOND },
  });

  expect(violation.atMicros).toBe(limit * SECOND);
});

it('a failure shows the leaders, operations and faults, and the members', () => {
  const { violation } = interruptedRemoval(9999, {
    consensus: { ...consensus, operations: { remove: (member: string) => ({ member }) } },
    faults: faults.map((each) => ({ ...each, fault: { ...each.fault, for: SECOND } })),
    requests: [{ at: 4.5 * SECOND, node: '@leader', body: { '@operation': 'remove', member: 'c' } }],
  });

  expect(violation.remedy).toBeUndefined();
  expect(violation.clues.flatMap(({ lines }) => lines)).toEqual([
    '0:01.00 a leads term 1, until 0:05.50',
    `0:04.50 a gets 'remove c': "leader"`,
    '0:05.50 fault: crash a, until 0:06.50',
    'a, b, c: follower in term 1',
  ]);
});

it.each(
  [['a'], { voters: ['z'] }, { voters: 'a' }, { voters: ['a'], nonVoters: [] }, { voters: [] }].map(
    (each) => [each],
  ),
)('the configuration %j is a mistake in the declaration', (configuration) => {
  expect(() => runCluster([{ 0: { role: 'leader', configuration } }], { consensus })).toThrow(
    /^consensus\.configuration/,
  );
});

it.each([
  [2, 'A connected majority loses one leader after another.'],
  [10, undefined],
])('a member lags for 40 s after the faults, with a new leader every %i s', (period, message) => {
  const terms = Array.from({ length: 60 / period }, (_, count) => [
    count * period,
    { role: 'leader', term: count + 1, ...applies(1) },
  ]);
  const { violation } = runCluster([Object.fromEntries(terms), { 0: applies(1) }, { 60: applies(1) }], {
    consensus: { ...BY_NAME, electionTimeout: SECOND },
  });

  expect(violation?.message).toBe(message);
});

it('a leader that has removed itself does not count', () => {
  const change = { 5: voters('bc') };
  const { violation } = runCluster(
    [LEADS, FOLLOWS, FOLLOWS].map((each) => ({ ...each, ...change })),
    { consensus },
  );

  expect(violation).toMatchObject({
    message: 'A removed member keeps leading, and the voters get no leader.',
    seen: 'a has been removed, and still claims to lead',
  });
});

it('a removed leader that is cut off is not blamed for the lack of a new one', () => {
  const { violation } = runCluster(
    [LEADS, FOLLOWS, FOLLOWS].map((each) => ({ ...each, 5: voters('bc') })),
    { consensus, duration: 4 * MINUTE, faults: [{ at: 6 * SECOND, fault: { kind: 'isolate', node: 'a' } }] },
  );

  expect(violation.message).toBe('All voters are connected, and get no leader.');
});
