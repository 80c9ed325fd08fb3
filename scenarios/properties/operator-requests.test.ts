import { expect, it } from 'vitest';
import { replicatedMachine } from '../../core/controller/index.ts';
import { initialDurable } from '../../core/raft/index.ts';
import { OperatorRequests } from './operator-requests.ts';
import { follower, voters } from './testing/builders.ts';
import { FakeWorld } from './testing/fake-world.ts';

/**
 * In term 3, node 0 has just confirmed the demotion of node 2. As the only remaining voter, it commits a
 * change at once.
 */
function answered() {
  const world = new FakeWorld(3);
  world.node(0).state = follower(0, { ...initialDurable(voters(3), 1, replicatedMachine), term: 3 });
  const requests = OperatorRequests.of(world);
  const wish = { verb: 'set-suffrage', node: 2, suffrage: 'learner' } as const;
  requests.onRequest(0, 1, { kind: 'operate', tag: 0, wish });
  requests.onRespond(0, 1, {
    kind: 'operated',
    tag: 0,
    outcome: { kind: 'done', index: 9, unchanged: false },
  });
  const explainsNextStepOf = (node: number) => {
    world.events += 1;
    requests.onStep(node);
    return requests.requestsFor(2, 'demoted', 3).length > 0;
  };
  return { requests, explainsNextStepOf };
}

it("accepts an operator's request as the reason for a membership change in the step that responds to it, but not for a later one in that term", () => {
  const { requests, explainsNextStepOf } = answered();
  expect(requests.requestsFor(2, 'demoted', 3)).toHaveLength(1);
  expect(explainsNextStepOf(0)).toBe(false);
  expect(requests.requestsFor(2, 'demoted', 2)).toHaveLength(1);
});

it("accepts an operator's request as the reason for a change in the responding step even if that step saves again, but not on another node", () => {
  const { requests, explainsNextStepOf } = answered();
  requests.onSaving(0);
  expect([1, 0, 0].map(explainsNextStepOf)).toEqual([false, true, false]);
});

it("no longer accepts an operator's request as the reason for a change if the controller stops while the responding step saves", () => {
  const { requests, explainsNextStepOf } = answered();
  requests.onSaving(0);
  requests.onStop(0);
  expect(explainsNextStepOf(0)).toBe(false);
});
