import { runSystem } from 'lockstep';
import { expect, it } from 'vitest';
import { checkout } from './system.ts';

it.each([
  ['no-key', 'each-order-is-charged-once'],
  ['repeated-webhook', 'each-order-is-sent-once'],
] as const)('finds the bug %s within 20 seeds, and again with the same seed', async (bug, property) => {
  const system = checkout(bug);
  let seed = 1;
  let result = await runSystem(system, seed);
  while (result.violation === null && seed < 20) {
    seed += 1;
    result = await runSystem(system, seed);
  }
  expect(result.violation?.property).toBe(property);
  expect((await runSystem(system, seed)).hash).toBe(result.hash);
});

it('charges and sends each order once with idempotency keys', async () => {
  const system = checkout('none');
  // With these seeds, the shop with one of the bugs fails.
  for (const seed of [4, 7]) expect((await runSystem(system, seed)).violation).toBeNull();
});
