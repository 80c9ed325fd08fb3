import { expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { backlogs } from './backlog.ts';
import { ANN } from './testing/mock-program.ts';
import { MockWorld } from './testing/mock-world.ts';

it.each([
  [11, undefined],
  [19, ['ann still had a backlog of requests when the run ended']],
])('in a recovery from 10 s to 20 s, a late response at %i s gives the warnings %j', (seconds, expected) => {
  const world = new MockWorld(backlogs());
  world.start(ANN).lateResponseAt = seconds * SECOND;

  expect(world.at(20).emit('onEnd').warnings()).toEqual(expected);
});
