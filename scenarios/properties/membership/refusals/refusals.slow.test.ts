import { describe, expect, it } from 'vitest';
import { runControllers } from '../../../testing/run-controllers.ts';

const scenario = (faults: string): string => `cluster: { nodes: 3, spares: 1 }
network: { latency: 50ms..200ms }
workload: { clients: 1, rate: 0/s }
duration: 50s
faults: [${faults}]`;

describe.each([
  {
    bug: 'own-reservation-blocks-join',
    property: 'join-refusals-are-true',
    faults: "{ at: 15s, start: ctrl4 }, { at: 15s, after: join-reserved, crash: '@peer', for: 1s }",
    message: 'reserved for another cluster',
  },
  {
    bug: 'learner-blocks-joins',
    property: 'join-refusals-are-true',
    faults: '{ at: 15s, demote: ctrl3 }, { at: 30s, start: ctrl4 }',
    message: 'is under way',
  },
  {
    bug: 'learner-taken-for-non-member',
    property: 'refusals-are-true',
    faults: '{ at: 15s, demote: ctrl3 }, { at: 30s, promote: ctrl3 }',
    message: 'NOT_A_MEMBER',
  },
])('the scenario of $bug', ({ bug, property, faults, message }) => {
  it('passes without the bug', async () => {
    expect((await runControllers(scenario(faults), property)).violation).toBeNull();
  });

  it('fails with the false reason', async () => {
    expect((await runControllers(scenario(faults), property, bug)).violation?.message).toContain(message);
  });
});

it.each([
  ['join: { node: ctrl4 }', 'join-refusals-are-true'],
  ['join: { node: foreign }', 'join-refusals-are-true'],
  ['join: { node: other-version }', 'join-refusals-are-true'],
  ['promote: ctrl4', 'refusals-are-true'],
  ['init: ctrl1', 'refusals-are-true'],
])('the true refusal of %s is checked, and passes', async (request, property) => {
  const { properties } = await runControllers(scenario(`{ at: 20s, ${request} }`), property);
  expect(properties.find(({ id }) => id === property)?.status).toBe('held');
});
