import { expect, it } from 'vitest';
import { always, defineSystem } from '../../../sim/index.ts';
import type { SystemParts } from '../../../sim/index.ts';
import { answersInTheEnd } from '../properties/ready-made/answers-in-the-end.ts';
import { programWith } from '../testing/observed-run.ts';
import { baselineProfileOf } from './baseline-profile.ts';
import { loadCode } from './load-programs.ts';

/** `acquire` waits from its twelfth concurrent call on, and `work` sets a new timer after the first 15 s. */
const CODE = `import http from 'node:http';
  http.createServer().listen(80);
  let polls = [], holders = 0;
  const waiters = [];
  export const work = () => new Promise((resolve) => setTimeout(resolve, performance.now() < 15_000 ? 100 : 200));
  export const poll = () => new Promise((resolve) => polls.push(resolve));
  export const acquire = () => new Promise((resolve) => (holders < 12 ? resolve(++holders) : waiters.push(resolve)));
  export const fail = () => Promise.reject(new Error('always'));
  export function release() {
    holders = 0;
    for (const resolve of [...polls.splice(0), ...waiters.splice(0)]) resolve();
  }`;

async function profileWith(properties: SystemParts['properties']) {
  const requests = { app: ['work', 'poll', 'acquire', 'fail', 'release'].map((call) => ({ call })) };
  const system = defineSystem({
    nodes: { app: programWith(CODE) },
    requests,
    properties,
    defaultProperties: false,
  });
  await loadCode(system);
  return baselineProfileOf(system);
}

it('finds the calls that never wait for another one, without changing the rest of the profile', async () => {
  const { promptKinds = [], servedKinds = [], ...rest } = await profileWith([answersInTheEnd()]);
  expect(promptKinds.toSorted()).toEqual(['release()', 'work()']);
  expect(servedKinds.toSorted()).toEqual(['acquire()', 'poll()', 'release()', 'work()']);
  expect(rest).toEqual(await profileWith([always('it holds', () => true)]));
});
