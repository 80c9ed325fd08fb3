import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { mutating } from '../../dev/bundle/mutate.mjs';
import { withSources } from '../mutants/testing/with-bug.ts';
import type { runScenarioText } from '../regressions/testing/run-scenario-text.ts';

const read = (name: string) => readFileSync(new URL(name, import.meta.url), 'utf8');

/** Follows the README's steps for a new guarantee, and returns the function that runs a scenario's text. */
async function withNewGuarantee() {
  const [, family = ''] = /<!-- file: \S+log-size.ts -->\s+```ts\n([^]*?)```/.exec(read('README.md')) ?? [];
  const index = read('index.ts').replace('    pace(context),', '    pace(context),\n    logSize(),') + family;
  const bundle = (await withSources(new Map(), {
    contents: `export { runScenarioText } from '../regressions/testing/run-scenario-text.ts';`,
    resolveDir: import.meta.dirname,
    plugins: [{ ...mutating(new Map([['scenarios/properties/index.ts', index]])), name: 'recipe' }],
  })) as { readonly runScenarioText: typeof runScenarioText };
  return bundle.runScenarioText;
}

it('a guarantee that follows the recipe is checked in every scenario', async () => {
  const run = await withNewGuarantee();

  const { properties } = run('test.yaml', 'name: test\nsummary: a test\nduration: 1s\nrecovery: 0s', 1);

  expect(properties.find(({ id }) => id === 'log-stays-short')?.status).toBe('held');
});
