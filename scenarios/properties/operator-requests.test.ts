import { expect, it } from 'vitest';
import { replicatedMachine } from '../../core/controller/index.ts';
import { initialDurable } from '../../core/raft/index.ts';
import { OperatorRequests } from './operator-requests.ts';
import { follower, voters } from './testing/building.ts';
import { FakeWorld } from './testing/fake-world.ts';

it('explains what a controller does in the step in which it answers, and no later change of its term', () => {
  const world = new FakeWorld(3);
  world.node(0).state = follower(0, { ...initialDurable(voters(3), 1, replicatedMachine), term: 3 });
  const requests = OperatorRequests.of(world);
  requests.onRequest(0, 1, {
    kind: 'operate',
    tag: 0,
    wish: { verb: 'set-suffrage', node: 2, suffrage: 'learner' },
  });
  // The only voter that is left commits the change at once.
  requests.onRespond(0, 1, {
    kind: 'operated',
    tag: 0,
    outcome: { kind: 'done', index: 9, unchanged: false },
  });
  expect(requests.explaining(2, 'demoted', 3)).toHaveLength(1);
  world.events += 1;
  expect(requests.explaining(2, 'demoted', 3)).toHaveLength(0);
  expect(requests.explaining(2, 'demoted', 2)).toHaveLength(1);
});
