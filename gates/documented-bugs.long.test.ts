import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { withBug } from '../scenarios/mutants/testing/with-bug.ts';
import { run } from '../sim/index.ts';
import { documentedProperties } from './index.ts';
import type { DocumentedInput } from './index.ts';
import { DOCUMENTED_BUGS } from './testing/documented-bugs.ts';

const DEFAULT_SCENARIO = readFileSync(new URL('../scenarios/chaos.yaml', import.meta.url), 'utf8');

const ENTRY = {
  resolveDir: import.meta.dirname,
  contents: `
    import { run } from '../sim/index.ts';
    import { parseScenario } from '../scenarios/input/file/parse-scenario.ts';
    import { PLAIN_SCENARIO, documentedRuns } from '../scenarios/system/documented-runs.ts';
    import { VOCABULARY } from '../scenarios/system/known-properties.ts';
    const [standard, plain] = [${JSON.stringify(DEFAULT_SCENARIO)}, PLAIN_SCENARIO].map(
      (text) => parseScenario('documented.yaml', text, VOCABULARY).scenario,
    );
    const runs = documentedRuns({ standard, plain });
    export const fails = (input) => run(runs.specOf(input)).violation !== null;`,
};

/** As many inputs as three gates have by default. */
const INPUTS = await fc.sample(documentedProperties().of, { seed: 1, numRuns: 48 });

it('the unchanged code passes all inputs, so a failure is due to the bug', () => {
  const gate = documentedProperties();
  const violations = INPUTS.flatMap((input) => run(gate.spec(input)).violation ?? []);
  expect(violations).toEqual([]);
});

it.each(DOCUMENTED_BUGS)('the gate of the documented properties finds %s', async (bug) => {
  const { fails } = (await withBug(bug, ENTRY)) as { readonly fails: (input: DocumentedInput) => boolean };
  const isFound = INPUTS.some(fails);
  expect(isFound).toBe(true);
});
