import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { withBug } from '../scenarios/mutants/testing/with-bug.ts';
import { run } from '../sim/index.ts';
import type { FaultPlan } from '../sim/index.ts';
import { documentedProperties } from './index.ts';
import { DOCUMENTED_BUGS } from './testing/documented-bugs.ts';

const ENTRY = {
  resolveDir: import.meta.dirname,
  contents: `
    import { run } from '../sim/index.ts';
    import { parseScenario } from '../scenarios/file/parse-scenario.ts';
    import { DOCUMENTED_SCENARIO, documentedRuns } from '../scenarios/system/documented-runs.ts';
    import { VOCABULARY } from '../scenarios/system/known-properties.ts';
    const { scenario } = parseScenario('documented.yaml', DOCUMENTED_SCENARIO, VOCABULARY);
    export const fails = ({ nodes, seed, plan }) =>
      run(documentedRuns(scenario, nodes).specOf(seed, plan)).violation !== null;`,
};

interface Input {
  readonly nodes: number;
  readonly seed: number;
  readonly plan: FaultPlan;
}

/** As many inputs as the gate in `npm test` has. */
const INPUTS: readonly Input[] = [3, 4, 5].flatMap((nodes) => {
  const { of, runs } = documentedProperties({ nodes });
  return fc.sample(of, { seed: nodes, numRuns: runs }).map((input) => ({ nodes, ...input }));
});

it('the unchanged code passes all inputs, so a failure is due to the bug', () => {
  const violations = INPUTS.flatMap(
    ({ nodes, ...input }) => run(documentedProperties({ nodes }).spec(input)).violation ?? [],
  );
  expect(violations).toEqual([]);
});

it.each(DOCUMENTED_BUGS)('the gate of the documented properties finds %s', async (bug) => {
  const { fails } = (await withBug(bug, ENTRY)) as { readonly fails: (input: Input) => boolean };
  const isFound = INPUTS.some(fails);
  expect(isFound).toBe(true);
});
