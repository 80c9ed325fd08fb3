import type { RunResult } from '../../sim/index.ts';
import { withBug } from '../mutants/testing/with-bug.ts';
import { runScenarioText } from '../regressions/testing/run-scenario-text.ts';

/** Runs seed 1 of a scenario of controllers with these keys, optionally with a known bug. It checks only `property`. */
export async function runControllers(keys: string, property: string, bug?: string): Promise<RunResult> {
  const text = `name: test\nsummary: a test\nsystem: controllers\nrecovery: 0s\nproperties: [${property}]\n${keys}`;
  if (bug === undefined) return runScenarioText('test.yaml', text, 1);
  const patched = (await withBug(bug, {
    contents: `export { runScenarioText } from '../regressions/testing/run-scenario-text.ts';`,
    resolveDir: import.meta.dirname,
  })) as { readonly runScenarioText: typeof runScenarioText };
  return patched.runScenarioText('test.yaml', text, 1);
}
