import { fileURLToPath } from 'node:url';
import { openScenario } from '../../../scenarios/runs/generate/testing/open-scenario.ts';
import type { CorrectChange } from '../../../scenarios/mutants/testing/correct-changes.ts';
import { withSources } from '../../../scenarios/mutants/testing/with-bug.ts';
import { patched } from '../../bundle/mutate.mjs';
import { withoutRules } from './without-rules.ts';

const ENTRY = {
  contents: `export { withoutRules } from './without-rules.ts';`,
  resolveDir: fileURLToPath(new URL('.', import.meta.url)),
};

const scenario = openScenario('chaos');
const unchangedHashes = new Map<number, string>();

/** Runs the default seeds from 1 to `lastSeed` with a change, and without the conformance rules. */
export async function tryCorrectChange(
  { patches }: CorrectChange,
  lastSeed: number,
): Promise<{ readonly changesRun: boolean; readonly violations: readonly string[] }> {
  const changed = (await withSources(patched(patches), ENTRY)) as {
    readonly withoutRules: typeof withoutRules;
  };
  const violations: string[] = [];
  let changesRun = false;
  for (let seed = 1; seed <= lastSeed; seed += 1) {
    const { hash, violation } = changed.withoutRules(scenario, seed);
    if (violation !== null) violations.push(`seed ${seed}, ${violation.property}: ${violation.message}`);
    if (!unchangedHashes.has(seed)) unchangedHashes.set(seed, withoutRules(scenario, seed).hash);
    changesRun ||= hash !== unchangedHashes.get(seed);
  }
  return { changesRun, violations };
}
