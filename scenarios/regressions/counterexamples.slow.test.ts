import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { withBug } from '../mutants/testing/with-bug.ts';
import type { runScenarioText } from './testing/run-scenario-text.ts';

const page = readFileSync(new URL('../../docs/counterexamples.md', import.meta.url), 'utf8');
const commands = [
  ...page.matchAll(/^npm run sim -- --scenario \.\/(\S+) --mutant (\S+) --seed (\d+)$/gm),
].map(([, file = '', mutant = '', seed = '']) => ({ file, mutant, seed: Number(seed) }));

it('the manual contains two scenario files that are counterexamples', () => {
  expect(commands).toHaveLength(2);
});

it.each(commands)(
  "the manual's counterexample $file still loses a committed entry with its known bug in the code",
  async ({ file, mutant, seed }) => {
    const [, text = ''] = page.split(`<!-- file: ${file} -->`)[1]?.split(/```(?:yaml)?\n/) ?? [];
    const { runScenarioText: runWithBug } = (await withBug(mutant, {
      contents: `export { runScenarioText } from './testing/run-scenario-text.ts';`,
      resolveDir: fileURLToPath(new URL('.', import.meta.url)),
    })) as { readonly runScenarioText: typeof runScenarioText };
    expect(runWithBug(file, text, seed).violation?.property).toBe('leader-completeness');
  },
);
