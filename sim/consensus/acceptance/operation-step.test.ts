import { expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import { testExcuse } from '../../testing/test-excuse.ts';
import { plannedOperation } from '../operations.ts';
import { NO_QUORUM_LEFT, NO_SPARE } from '../properties/skipped-steps.ts';
import { BY_NAME, runCluster } from '../testing/scripted-cluster.ts';

const request = () => ({});
const consensus = {
  ...BY_NAME,
  electionTimeout: SECOND,
  configuration: (state: { configuration: null }) => state.configuration,
  operations: { addLearner: request, demote: request, remove: request, replace: request },
};
const members = (voters: string, learners = '') => ({
  configuration: { voters: voters.split(''), learners: learners.split('') },
});
const VOTERS = [{ 0: { role: 'leader', ...members('abc') } }, { 0: members('abc') }, { 0: members('abc') }];

/** Runs a step, during which three voters and a spare adopt a new configuration. */
const runStep = (step: string, changed: object, others = {}) =>
  runCluster(
    [...VOTERS, {}].map((timeline) => ({ ...timeline, 25: changed })),
    { consensus, steps: [step], ...others },
  );

it.each([
  ['addLearner', members('abc', 'd')],
  ['demote', members('ab', 'c')],
  ['replace', members('abd')],
])('%s succeeds with the right configuration', (step, changed) => {
  const { properties } = runStep(step, changed);

  expect(properties.find(({ id }) => id === 'operations-succeed').status).toBe('held');
});

it.each([
  ['addLearner', 'd is a voter', members('abcd')],
  ['demote', 'c is no member', members('ab')],
  ['replace', 'd is no member', members('ab')],
  ['replace', 'd is a learner', members('ab', 'd')],
])('%s fails if %s afterwards', (step, seen, changed) => {
  expect(runStep(step, changed).violation.seen).toContain(seen);
});

it('a removal of the plan that takes effect late does not fail a demotion', () => {
  const requests = [{ at: SECOND, node: 'a', body: plannedOperation('remove', 'c') }];

  expect(runStep('demote', members('ab'), { requests }).violation).toBeNull();
});

it('a configuration that is never reported is blamed in place of the operation', () => {
  const others = { consensus: { ...consensus, configuration: () => null } };

  expect(() => runStep('remove', members('ab'), others)).toThrow(/^consensus\.configuration/);
});

it('a request that is no plain JSON is refused with its field', () => {
  const others = { consensus: { ...consensus, operations: { remove: () => ({ id: NaN }) } } };

  expect(() => runStep('remove', members('ab'), others)).toThrow('body.id is NaN');
});

testExcuse(NO_SPARE, {
  alone: () => runCluster(VOTERS, { consensus, steps: ['addLearner'] }),
  withBug: () => runCluster(VOTERS, { consensus, steps: ['addLearner', 'remove'] }),
});

it('a step is not undecided if its run has used up the spares', () => {
  const { properties } = runStep('addLearner', members('abc', 'd'), { steps: ['addLearner', 'replace'] });

  expect(properties.filter(({ undecided }) => undecided !== undefined)).toEqual([]);
});

const shutDown = (...roles: string[]) =>
  runCluster(roles.map((role) => ({ 0: { role }, 5: { role: 'Shutdown' } })));

testExcuse(NO_QUORUM_LEFT, {
  alone: () => shutDown('leader', 'follower', 'follower'),
  withBug: () => shutDown('leader', 'leader', 'follower'),
});

it('the step anyOperation performs an operation that fits, although the first declared one has no spare', () => {
  const { properties } = runCluster(
    VOTERS.map((timeline) => ({ ...timeline, 25: members('ab') })),
    {
      consensus: { ...consensus, operations: { addVoter: request, remove: request } },
      steps: ['anyOperation'],
    },
  );

  expect(properties.find(({ id }) => id === 'operations-succeed')).toMatchObject({
    status: 'held',
    exercised: 1,
  });
});
