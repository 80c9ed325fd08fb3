import { expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import { signatureOf } from '../../checks/property/signature.ts';
import { BY_NAME, logOf, runCluster } from '../testing/scripted-cluster.ts';

const consensus = {
  ...BY_NAME,
  configuration: (state: { configuration: null }) => state.configuration,
  electionTimeout: SECOND,
};
const ALL_VOTE = { voters: ['a', 'b', 'c'] };
const B_LEARNS = { voters: ['a', 'c'], learners: ['b'] };
const NO_LEADER = 'leader-returns | all | All voters are connected, and get no leader.';

/** Runs three members that never elect a leader. Only `b` has the given log and the configuration `ofB`. */
function leaderless(terms: number[], configuration: object, ofB = configuration, accepted?: string) {
  const other = { 0: { term: 3, log: logOf(1, 2, 2), configuration } };
  return runCluster([other, { 0: { term: 3, log: logOf(...terms), configuration: ofB } }, other], {
    consensus,
    steps: [],
    accept: accepted === undefined ? [] : [{ failure: accepted, reason: 'It is known.' }],
  }).violation;
}

it.each([
  ['shorter', [1, 2], ''],
  ['as long, with an earlier term', [1, 1, 1], ''],
  ['longer, with a later term', [1, 2, 2, 3], ''],
  ['longer, with an earlier term', [1, 1, 1, 1], ' The shorter log has the later term.'],
  ['shorter, with a later term', [1, 3], ' The shorter log has the later term.'],
])('the kind of a failure without a leader says whether a log that is %s conflicts', (_, terms, cause) => {
  expect(signatureOf(leaderless(terms, ALL_VOTE))).toBe(NO_LEADER + cause);
});

it("a learner's log is no cause of a failed election", () => {
  expect(leaderless([1, 1, 1, 1], B_LEARNS).seen).toBe('a, b, c reach each other');
});

it('accepting the failure with conflicting logs hides no other lack of a leader', () => {
  const accepted = `${NO_LEADER} The shorter log has the later term.`;

  expect(leaderless([1, 3], ALL_VOTE, ALL_VOTE, accepted)).toBeNull();
  expect(leaderless([1, 2], ALL_VOTE, ALL_VOTE, accepted).seen).toBe('a, b, c reach each other');
  expect(signatureOf(leaderless([1, 3], ALL_VOTE, B_LEARNS, accepted))).toBe(
    `${NO_LEADER} The members disagree about the configuration.`,
  );
});
