import { expect, it } from 'vitest';
import { testExcuse } from '../../../../sim/testing/test-excuse.ts';
import { ANN, BOB } from '../testing/mock-program.ts';
import { MockWorld } from '../testing/mock-world.ts';
import { answersInTheEnd } from './answers-in-the-end.ts';
import { STILL_THROTTLED } from './throttled-requests.ts';

/** A request succeeds, and is rejected after a fault: in its final try, and in this number of retries. */
function worldWith({
  status = 429,
  retries = Infinity,
  fields = {},
  before = 200,
  mayProlong = true,
}): MockWorld {
  const world = new MockWorld(answersInTheEnd(), mayProlong ? 3600 : undefined);
  const request = { url: '/', ...fields };
  let left = retries;
  world.onProbe = () => ({ status: (left -= 1) < 0 ? 200 : status });
  return world
    .exchange(ANN, request, { status: before })
    .emit('onFault', { kind: 'abandon', node: 'ann' })
    .at(41)
    .exchange(ANN, request, { status });
}

testExcuse(STILL_THROTTLED, {
  alone: () => worldWith({}).end(),
  withBug() {
    const world = worldWith({});
    world.request(BOB, { call: 'work' });
    return world.end();
  },
});

it.each([
  ['a rate limit that ends after some minutes', { retries: 8 }],
  ['a request that is meant to be throttled', { fields: { expectedStatus: 429 } }],
  ['a quota that is used up without any fault', { before: 429 }],
  ['a rate limit in a run of a fixed length', { mayProlong: false }],
  ['a rejection that may be final', { status: 409 }],
])('accepts %s', (_, options) => {
  expect(worldWith(options).end()).toMatchObject({ violation: null, causes: [], exercised: 1 });
});
