import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { contextOf } from '../../system/prepare.ts';
import { watchScenario } from '../../testing/watch-scenario.ts';
import { Connectivity } from '../availability/connectivity.ts';
import { Waits } from './waits.ts';
import type { Wait } from './waits.ts';

/* Each timer of a real controller gets two waits, and the simulator's record of that timer is the oracle. */

const FAULTS = fc
  .tuple(fc.integer({ min: 1000, max: 15_000 }), fc.nat(2), fc.integer({ min: 1, max: 3000 }))
  .chain(([at, index, ms]) => {
    const node = `ctrl${index + 1}`;
    return fc
      .constantFrom(
        `crash: ${node}, for: ${ms}ms`,
        `isolate: ${node}, for: ${ms}ms`,
        ...['pause', 'suspend', 'diskFull'].map((kind) => `${kind}: { node: ${node}, for: ${ms}ms }`),
        `diskSlow: { node: ${node}, latency: ${ms}ms, for: 3s }`,
        `drift: { node: ${node}, ppm: ${(ms - 1500) * 60}ppm }`,
      )
      .map((fault) => `{ at: ${at}ms, ${fault} }`);
  });

const counts = { timers: 0, delayed: 0, endedEarly: 0, halves: 0, halvesMissed: 0 };

for (const faults of await fc.sample(fc.array(FAULTS, { minLength: 10, maxLength: 14 }), {
  seed: 1,
  numRuns: 12,
})) {
  const keys = `cluster: { nodes: 3 }
workload: { clients: 2, rate: 5/s }
duration: 20s
recovery: 0s
faults: [${faults.join(', ')}]`;
  watchScenario(keys, 1, (generated) => [
    (view, waker) => {
      const connectivity = Connectivity.of(contextOf(generated), view);
      const [whole, half] = [new Waits(view, waker, connectivity), new Waits(view, waker, connectivity)];
      const keyOf = (node: number, timer: number): number => timer * view.nodeCount + node;
      /** The timers of a fixed length whose node has neither saved nor met a fault since the start of their step. */
      const undisturbed = new Set<number>();
      const savedAt: number[] = [];
      function* expectFiring(node: number, max: number, from: number): Wait {
        yield* whole.untilActed(node, max, from);
        counts.endedEarly += 1;
      }
      return {
        parts: [connectivity],
        onTimerSet(node, timer, min, max) {
          const [key, from] = [keyOf(node, timer), connectivity.time.stepStartOf(node)];
          counts.timers += 1;
          if (from < view.localClock(node)) counts.delayed += 1;
          whole.start(expectFiring(node, max, from), key);
          half.start(half.untilActed(node, Math.floor(max / 2)), key);
          if (min === max && max > 1000 && savedAt[node] !== view.now && !view.isPaused(node))
            undisturbed.add(key);
          else undisturbed.delete(key);
        },
        onTimerClear: (node, timer) => void whole.cancel(keyOf(node, timer)),
        onTimer(node, timer) {
          whole.cancel(keyOf(node, timer));
          if (!undisturbed.has(keyOf(node, timer))) return;
          counts.halves += 1;
          if (half.has(keyOf(node, timer))) counts.halvesMissed += 1;
        },
        onDurable(node) {
          savedAt[node] = view.now;
          for (const key of undisturbed) if (key % view.nodeCount === node) undisturbed.delete(key);
        },
        onConditions: () => undisturbed.clear(),
      };
    },
  ]);
}

it('does not end before a timer of that length has fired, whatever has held the node up', () => {
  expect(counts.endedEarly).toBe(0);
  expect(counts.timers).toBeGreaterThan(1000);
  expect(counts.delayed).toBeGreaterThan(20);
});

it('ends before a longer timer fires, if nothing has held the node up', () => {
  expect(counts.halvesMissed).toBe(0);
  expect(counts.halves).toBeGreaterThan(100);
});
