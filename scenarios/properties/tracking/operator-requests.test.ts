import { expect, it } from 'vitest';
import { replicatedMachine } from '../../../core/controller/index.ts';
import { initialDurable } from '../../../core/raft/index.ts';
import { OperatorRequests } from './operator-requests.ts';
import { follower, voters } from '../testing/builders.ts';
import { FakeWorld } from '../testing/fake-world.ts';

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

it.each([
  [0, 120_000_000, 1],
  [0, 120_000_001, 0],
  [1, 120_000_001, 1],
])(
  'expires a request two minutes after its recipient first stops: node %d stops, and at %d µs there are %d',
  (stopped, now, expected) => {
    const world = new FakeWorld(3);
    const requests = OperatorRequests.of(world);
    requests.onRequest(0, 1, { kind: 'operate', tag: 0, wish: { verb: 'remove', node: 2 } });
    requests.onRespond(0, 9, {
      kind: 'operated',
      tag: 0,
      outcome: { kind: 'done', index: 9, unchanged: false },
    });
    requests.onStop(stopped);
    world.now = now;
    requests.onStop(stopped);
    expect(requests.requestsFor(2, 'removed', 3)).toHaveLength(expected);
    requests.onRequest(0, 2, { kind: 'operate', tag: 0, wish: { verb: 'remove', node: 1 } });
    expect(requests.requestsFor(2, 'removed', 3)).toHaveLength(expected);
  },
);
