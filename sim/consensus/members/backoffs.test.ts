import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Backoffs, MAX_BACKOFF } from './backoffs.ts';

const node = fc.nat(2);
const peersOf = (state: unknown) => state as number[];

it('counts each instant at which some connection among the nodes is in backoff once', async () => {
  const steps = fc.array(fc.tuple(node, fc.array(node, { maxLength: 3 })), { maxLength: 30 });
  const property = fc.property(steps, fc.subarray([0, 1, 2]), fc.nat(10), (script, nodes, since) => {
    const view = { now: 0 };
    const backoffs = new Backoffs(view, [0, 1, 2], peersOf);
    const latest: number[][] = [[], [], []];
    let expected = 0;
    for (const [from, peers] of script) {
      backoffs.onStep(from, undefined, peers);
      latest[from] = peers;
      if (view.now >= since && nodes.some((each) => latest[each].some((to) => nodes.includes(to))))
        expected += 1;
      view.now += 1;
    }

    expect(backoffs.timeAmong(nodes, since)).toBe(expected);
  });
  await fc.assert(property, { seed: 1 });
});

it('a backoff that never ends extends a wait only so far', () => {
  const view = { now: 0 };
  const backoffs = new Backoffs(view, [0, 1], peersOf);
  backoffs.onStep(0, undefined, [1]);
  view.now = 2 * MAX_BACKOFF;

  expect(backoffs.timeAmong([0, 1], 0)).toBe(MAX_BACKOFF);
});
