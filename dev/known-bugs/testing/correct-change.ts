import { fileURLToPath } from 'node:url';
import { openScenario } from '../../../scenarios/runs/generate/testing/open-scenario.ts';
import type { CorrectChange } from '../../../scenarios/mutants/testing/correct-changes.ts';
import { withSources } from '../../../scenarios/mutants/testing/with-bug.ts';
import { patched } from '../../bundle/mutate.mjs';
import { runSeed } from './violated-property.ts';

const ENTRY = {
  contents: `export { runSeed } from './violated-property.ts';`,
  resolveDir: fileURLToPath(new URL('.', import.meta.url)),
};

const scenario = openScenario('chaos');
const unchangedHashes = new Map<number, string>();

/** Runs the default seeds from 1 to `lastSeed` with a change. */
export async function tryCorrectChange(
  { patches }: CorrectChange,
  lastSeed: number,
): Promise<{ readonly changesRun: boolean; readonly violations: readonly string[] }> {
  const changed = (await withSources(patched(patches), ENTRY)) as {
    readonly runSeed: typeof runSeed;
  };
  const violations: string[] = [];
  let changesRun = false;
  for (let seed = 1; seed <= lastSeed; seed += 1) {
    const { hash, violation } = changed.runSeed(scenario, seed);
    if (violation !== null) violations.push(`seed ${seed}, ${violation.property}: ${violation.message}`);
    if (!unchangedHashes.has(seed)) unchangedHashes.set(seed, runSeed(scenario, seed).hash);
    changesRun ||= hash !== unchangedHashes.get(seed);
  }
  return { changesRun, violations };
}
