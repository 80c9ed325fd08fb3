import { existsSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { SECOND } from '../../sim/index.ts';
import { faultPlans } from '../plan/fault-plans.ts';
import { worldProfiles } from '../plan/world-profiles.ts';
import { counterSystem } from '../testing/counter-system.ts';
import { drawnInputs } from './drawn-inputs.ts';
import { runGate } from './system-gate.ts';
import { resultOf } from './test-system.ts';

const plan = faultPlans({ nodes: ['counter'], span: 100 * SECOND, kinds: ['crash', 'pause'] });
const failing = fc.record({
  plan,
  profile: worldProfiles(),
  settings: fc.record({ limit: fc.integer({ min: 1, max: 3 }) }),
});

function messageOf(options: object, replay: string | null = null) {
  const location = { file: 'gates/system/drawn-inputs.slow.test.ts', test: 'drawn' };
  return runGate(counterSystem, options, { replay, seed: null, runs: null, shard: null }, location);
}

it("keeps the system's requests, and lasts until the last drawn fault", () => {
  const { inputOf } = drawnInputs(counterSystem, fc.record({ plan }));
  for (let seed = 1; seed <= 30; seed += 1) {
    const { plan: drawn, span } = inputOf(seed);
    expect(drawn.requests).toEqual(counterSystem.generate(seed, span.chaos).plan.requests);
    expect(
      drawn.faults.filter(({ at, fault }) => at >= span.chaos || !/crash|pause/.test(fault.kind)),
    ).toEqual([]);
  }
});

it('passes completely for a correct system', async () => {
  expect(await messageOf({ of: fc.record({ plan }), runs: 20, requireComplete: true })).toBeNull();
});

it('lets fast-check shrink the faults and the settings', async () => {
  const drawn = drawnInputs(counterSystem, failing);
  const smallest = await drawn.shrink(1, await resultOf(counterSystem, drawn.inputOf(1)), null);
  expect(smallest).toMatchObject({ plan: { faults: [] }, settings: { limit: 1 } });
});

it('reports a failure with a page, and with a shrunk trace that replays', async () => {
  const message = await messageOf({ of: failing });
  const [page, trace] = [/\S+report\.html/, /(?<=LOCKSTEP_REPLAY=)\S+shrunk.trace\.jsonl/].map(
    (path) => path.exec(message)?.[0],
  );
  expect(existsSync(page)).toBe(true);
  expect(await messageOf({ of: failing }, trace)).toMatch(/^Reproduced[^]*VIOLATED {2}within-the-limit/);
});

it.each([
  [plan, "a drawn value has the key 'faults'"],
  [fc.constant({ settings: { limt: 1 } }), "settings has the key 'limt', but its keys can be limit"],
  [{ plan }, 'of must be an arbitrary'],
])('rejects what it would ignore (%#)', async (of, text) => {
  await expect(messageOf({ of })).rejects.toThrow(text);
});
