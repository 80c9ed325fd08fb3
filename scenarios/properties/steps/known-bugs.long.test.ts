import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { openScenario } from '../../runs/generate/testing/open-scenario.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import type { GeneratedRun } from '../../runs/generate/generated-run.ts';
import { withBug } from '../../mutants/testing/with-bug.ts';
import { STEP_RULES } from './step-rules.ts';

interface Mutant {
  readonly id: string;
  readonly scenario: string;
  readonly family?: readonly string[];
  readonly property?: string;
}

const FOLDER = new URL('../../mutants/', import.meta.url);
const MUTANTS = readdirSync(FOLDER)
  .filter((name) => name.endsWith('.json'))
  .map((name) => JSON.parse(readFileSync(new URL(name, FOLDER), 'utf8')) as Mutant);

const ENTRY = {
  resolveDir: fileURLToPath(new URL('../../', import.meta.url)),
  contents: `
    import { run } from '../sim/index.ts';
    import { prepare } from './system/prepare.ts';
    export const violated = (generated, id) => run(prepare(generated, [id])).violation?.property;`,
};

const LAST_SEED = 100;

describe('each rule about a single step of a member', () => {
  it.each([...STEP_RULES.raft, ...STEP_RULES.controller].map(({ info }) => info.id))(
    'is violated by a known bug that names it: %s',
    async (id) => {
      const mutant = MUTANTS.find(({ property, family }) => property === id || family?.includes(id));
      if (mutant === undefined) throw new Error(`no known bug names ${id}`);
      const { violated } = (await withBug(mutant.id, ENTRY)) as {
        readonly violated: (generated: GeneratedRun, id: string) => string | undefined;
      };
      const scenario = openScenario(mutant.scenario.replace(/^\.\/scenarios\/(.+)\.yaml$/, '$1'));
      let seed = 1;
      while (seed <= LAST_SEED && violated(generateRun(scenario, seed), id) !== id) seed += 1;
      expect(seed, mutant.id).toBeLessThanOrEqual(LAST_SEED);
    },
  );
});
