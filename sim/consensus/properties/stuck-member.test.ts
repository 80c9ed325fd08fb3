import { expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import { signatureOf } from '../../checks/property/signature.ts';
import { BY_NAME, logOf, runCluster } from '../testing/scripted-cluster.ts';

const consensus = {
  ...BY_NAME,
  configuration: (state: { configuration: null }) => state.configuration,
  electionTimeout: SECOND,
  operations: { remove: () => ({}), transfer: () => ({}) },
};
const LEVEL = {
  term: 2,
  log: logOf(1, 2),
  applied: { index: 2, data: 'b' },
  configuration: { voters: ['a', 'b', 'c'] },
};
const BEHIND = { log: logOf(1), applied: { index: 1, data: 'a' } };
const LAGS = 'followers-catch-up | a | a# does not catch up with its leader.';

/** Runs a leader and two followers that never change. `b` differs from the others. */
function runWith(ofB: object, accepted: readonly string[] = [], steps = ['commit']) {
  const accept = accepted.map((failure) => ({ failure, reason: 'It is known.' }));
  const timelines = [{ role: 'leader' }, ofB, {}].map((own) => ({ 0: { ...LEVEL, ...own } }));
  return runCluster(timelines, {
    consensus,
    steps,
    accept,
    only: ['followers-catch-up', 'leader-returns', 'operations-succeed'],
  });
}

const CAUSES = [
  ['It is behind.', BEHIND],
  ["Its log conflicts with the leader's.", { ...BEHIND, log: logOf(1, 1) }],
  ['It has the entries, but does not apply them.', { applied: { index: 1, data: 'a' } }],
  [
    'It has every entry, but another configuration.',
    { configuration: { voters: ['a', 'b'], learners: ['c'] } },
  ],
] as const;

it.each(CAUSES)('the signature of a follower that does not catch up ends with: %s', (cause, ofB) => {
  expect(signatureOf(runWith(ofB).violation)).toBe(`${LAGS} ${cause}`);
});

it.each(CAUSES)('an entry without a cause still matches, and learns the narrower one: %s', (cause, ofB) => {
  expect(runWith(ofB, [LAGS])).toMatchObject({
    violation: null,
    accepted: [{ narrower: [`${LAGS} ${cause}`] }],
  });
});

it('an entry with a cause accepts only that one', () => {
  const accepted = [`${LAGS} It is behind.`];

  expect(runWith(BEHIND, accepted).accepted[0]).not.toHaveProperty('narrower');
  expect(CAUSES.map(([, ofB]) => runWith(ofB, accepted).violation === null)).toEqual([
    true,
    false,
    false,
    false,
  ]);
});

it.each(['failover', 'conflictingLogs'])(
  'the step %s does not rely on a member whose lag is accepted',
  (step) => {
    expect(runWith(BEHIND, [LAGS], [step]).violation).toBeNull();
  },
);

it('a failover is still required of members that work', () => {
  expect(runWith({}, [LAGS], ['failover']).violation.property).toBe('leader-returns');
});

it('a transfer leaves out the stuck member, and is still required to the other', () => {
  expect(runWith(BEHIND, [LAGS], ['transfer']).violation.message).toContain("'transfer to c'");
});

it('blames neither member if logs with the same end have different configurations', () => {
  const { violation } = runWith({ configuration: { voters: ['a', 'b'] } });

  expect({ message: violation?.message, conflict: violation?.clues?.[0]?.lines }).toEqual({
    message: 'b and a have different configurations, although both logs end at index 2 of term 2.',
    conflict: ['b: voters a, b', 'a: voters a, b, c'],
  });
});

it('reports another configuration as a lag if the logs differ', () => {
  const { message } = runWith({ configuration: { voters: ['a', 'b'] }, log: logOf(1, 2, 2) }).violation;

  expect(message).toBe('b does not catch up with its leader.');
});

it('a member that applies an index again with another result has its own message, and the signature of two members', () => {
  const applied = (index: number, data: string): object => ({ applied: { index, data } });
  const violationOf = (...timelines: Record<number, object>[]) =>
    runCluster(timelines, { only: ['equal-entries'] }).violation;

  const alone = violationOf({ 1: applied(1, 'x'), 2: applied(2, 'y'), 3: applied(1, 'z') }, {}, {});
  const ofTwo = violationOf({ 1: applied(1, 'x') }, { 2: applied(1, 'z') }, {});

  expect(alone.message).toBe('a applies index 1 again, with another result.');
  expect(signatureOf(alone)).toBe(signatureOf(ofTwo));
});
