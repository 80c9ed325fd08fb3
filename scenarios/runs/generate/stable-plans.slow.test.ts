import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { SCENARIO_NAMES } from '../../testing/scenario-files.ts';
import { generateRun } from './generate-run.ts';
import { openScenario } from './testing/open-scenario.ts';

/** The scenarios whose seeds differ most need more seeds to reach their rare faults. */
const SEEDS: Readonly<Record<string, number>> = {
  swarm: 100,
  chaos: 30,
  episodes: 30,
  'controller-chaos': 30,
};

function digestOf(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 12);
}

// A stored scenario file keeps its plan. This test detects a change; the other tests of this folder judge the plans.
// After adding or editing a built-in scenario, update its line with `vitest -u`. A new setting
// may change the digests of the settings, but not those of the plans.
it('generates the same settings, faults and requests from each built-in scenario as before', async () => {
  const lines = SCENARIO_NAMES.map((name) => {
    const scenario = openScenario(name);
    const runs = Array.from({ length: SEEDS[name] ?? 3 }, (_, index) => generateRun(scenario, index + 1));
    const faults = runs.flatMap(({ plan }) => plan.faults).length;
    const plans = digestOf(runs.map(({ plan }) => plan));
    const settings = digestOf(runs.map((run) => ({ ...run, plan: null })));
    return `${name}: ${runs.length} seeds, ${faults} faults, plans ${plans}, settings ${settings}\n`;
  });
  await expect(lines.join('')).toMatchFileSnapshot('golden/plans.txt');
});
