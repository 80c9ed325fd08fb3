import { expect, it } from 'vitest';
import type { ClusterFacts } from '../../../../sim/consensus/story/cluster-facts.ts';
import type { Clue, Violation } from '../../../../sim/index.ts';
import { watchScenario } from '../../../testing/watch-scenario.ts';
import { raftFacts } from './raft-facts.ts';

const FAILOVER = `cluster: { nodes: 3 }\nduration: 16s\nrecovery: 0s\nfaults: [{ at: 7s, isolate: '@leader' }]`;

function factsOf(property: string, scenario = FAILOVER): readonly Clue[] {
  let facts: ClusterFacts | undefined;
  watchScenario(scenario, 1, () => [
    (view) => {
      const names = Array.from({ length: view.nodeCount }, (_, node) => view.name(node));
      return (facts = raftFacts(view, names));
    },
  ]);
  const violation: Partial<Violation> = { property, node: 'ctrl1', others: ['ctrl2', 'ctrl3'] };
  return facts?.factsOf(violation as Violation) ?? expect.unreachable();
}

it('reads the votes of a failover, and the entry that the old leader lacks', () => {
  const [votes, commit, history, members] = factsOf('leader-completeness').map(({ lines }) =>
    lines.join('\n'),
  );

  const [, second] =
    /^ctrl\d won term \d+ with [23] of 3: .*\n(ctrl\d) won term \d+ with 2 of 3: /.exec(votes) ?? [];
  expect(commit).toMatch(
    new RegExp(`^${second} applied index \\d+ of term \\d+ with copies at ctrl\\d, ctrl\\d$`),
  );
  expect(history).toMatch(new RegExp(`0:07.00 fault: isolate ctrl\\d.*\n.* ${second} leads term`));
  expect(members).toContain(`${second}: leader in term`);
});

it("has an operator's action in the history, but neither its attempts nor a client's write", () => {
  const scenario = `cluster: { nodes: 3 }
duration: 16s
recovery: 0s
faults: [{ at: 9s, transfer: {} }]
requests: [{ at: 8s, client: client1, put: { key: 1, value: 1 } }]`;

  const history = factsOf('read-index-sound', scenario).find(({ label }) => label === 'history');

  expect(history?.lines.filter((line) => line.includes(' gets '))).toEqual([
    "0:09.00 operator gets 'transfer leadership to anyone': done",
  ]);
});

it('has no facts for a lemma about a single step', () => {
  expect(factsOf('votes-count-once')).toEqual([]);
});
