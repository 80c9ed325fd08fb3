import { expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import type { RunFacts } from '../../../sim/index.ts';
import { watchedScenario } from '../findings/testing/watched-scenario.ts';

function factsAfter(...faults: readonly string[]): RunFacts {
  const lines = [
    'name: away',
    'summary: members are away for a while',
    'system: raft',
    'cluster: { nodes: 3 }',
    'duration: 60s',
    `faults: [${faults.join(', ')}]`,
  ];
  const { result, facts } = watchedScenario(lines.join('\n'), 1);
  expect(result.verdict).toBe('passed');
  return facts;
}

it('reports how often and how long each member was down', () => {
  const crashes = ['ctrl1', 'ctrl2', 'ctrl1'].map((node, i) => {
    return `{ at: ${10 + 10 * i}s, crash: ${node}, for: 7s }`;
  });
  expect(factsAfter(...crashes)).toEqual({
    absences: [
      { server: 'ctrl1', times: 2, length: 14 * SECOND },
      { server: 'ctrl2', times: 1, length: 7 * SECOND },
    ],
  });
  expect(factsAfter()).toEqual({});
});

it('reports the members that were paused, and those that reached no other member', () => {
  const facts = factsAfter(
    '{ at: 10s, pause: { node: ctrl1, for: 3s } }',
    '{ at: 20s, isolate: ctrl2, for: 5s }',
    '{ at: 30s, cut: { from: ctrl1, to: ctrl3, for: 5s } }',
  );
  expect(facts).toEqual({
    paused: [{ server: 'ctrl1', times: 1, length: 3 * SECOND }],
    cutOff: [{ server: 'ctrl2', times: 1, length: 5 * SECOND }],
  });
});

it('names the voters that were down when the plan ended', () => {
  const [first, second] = ['{ at: 58s, crash: ctrl2, for: 9s }', '{ at: 59s, crash: ctrl1 }'];
  expect(factsAfter(first).down).toEqual({ servers: ['ctrl2'], hasMajority: true });
  expect(factsAfter(first, second).down).toEqual({
    servers: ['ctrl1', 'ctrl2'],
    hasMajority: false,
    counts: { running: 1, total: 3 },
  });
});

it('does not count a learner towards the majority', () => {
  const { down } = factsAfter('{ at: 15s, demote: ctrl3 }', '{ at: 59s, crash: ctrl1 }');
  expect(down).toEqual({ servers: ['ctrl1'], hasMajority: false, counts: { running: 1, total: 2 } });
});
