import { runSystem } from 'lockstep';
import type { RunResult } from 'lockstep';
import { expect, it } from 'vitest';
import { simulatedCluster } from '../simulated/testing/system.ts';

/** Each run takes several seconds of CPU time. */
const PATIENT = { timeout: 600_000 };

/** Runs the production controller code in the simulator, with clients and faults, one seed after another. */
async function runs(syncs: boolean, seeds: readonly number[]): Promise<readonly RunResult[]> {
  const system = simulatedCluster({ syncs });
  const results: RunResult[] = [];
  for (const seed of seeds) results.push(await runSystem(system, seed));
  return results;
}

it('live controllers keep acknowledged writes and stay linearizable under faults', PATIENT, async () => {
  const results = await runs(true, [1, 2, 3, 4, 5, 6, 7, 8]);
  expect(results.flatMap(({ violation }) => violation ?? [])).toEqual([]);
  const checked = results.flatMap(({ properties }) => properties.filter(({ exercised }) => exercised > 0));
  const ids = new Set(checked.map(({ id }) => id));
  expect([...ids]).toEqual(
    expect.arrayContaining(['linearizable', 'assertions-hold', 'clients-are-served-again']),
  );
});

it('a controller that does not sync its disk is caught losing acknowledged writes', PATIENT, async () => {
  const found = new Set<string | undefined>();
  const isLost = (): boolean => found.has('assertions-hold') || found.has('linearizable');
  for (let seed = 1; seed <= 50 && !isLost(); seed += 1) {
    const [result] = await runs(false, [seed]);
    found.add(result?.violation?.property);
  }
  expect(isLost()).toBe(true);
});
