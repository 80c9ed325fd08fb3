import { fileURLToPath } from 'node:url';
import type { Plugin } from 'esbuild';
import { withBug } from '../../mutants/testing/with-bug.ts';

/** A stub of the test runner for bundling a case's file. It asserts nothing, and records the violations. */
const RUNNER = `
export const cases = [];
export const violated = [];
const satisfied = new Proxy(() => satisfied, { get: () => satisfied });
export const describe = (_title, body) => body();
export const it = (_title, body) => cases.push(body);
it.each = (rows) => (_title, body) => {
  for (const row of rows) cases.push(() => (Array.isArray(row) ? body(...row) : body(row)));
};
export const expect = (value) => {
  if (typeof value?.property === 'string' && 'expected' in value) violated.push(value.property);
  return satisfied;
};
`;

interface Bundled {
  readonly cases: readonly (() => void)[];
  /** The properties that the cases' runs have violated so far. */
  readonly violated: readonly string[];
}

/**
 * Whether a case in this folder violates a property with a known bug in the code. Only that property is
 * checked, because another one that the bug also breaks could end the run early.
 */
export async function isDetectedBy(property: string, mutant: string, file: string): Promise<boolean> {
  const bundled = (await withBug(mutant, {
    contents: `import './${file}.slow.test.ts'; export { cases, violated } from 'vitest';`,
    resolveDir: fileURLToPath(new URL('..', import.meta.url)),
    define: { __LOCKSTEP_CHECKED__: JSON.stringify([property]) },
    plugins: [withoutRunner()],
  })) as Bundled;
  for (const run of bundled.cases) {
    run();
    if (bundled.violated.includes(property)) return true;
  }
  return false;
}

function withoutRunner(): Plugin {
  return {
    name: 'without-runner',
    setup(hooks) {
      hooks.onResolve({ filter: /^vitest$/ }, () => ({ path: 'vitest', namespace: 'runner' }));
      hooks.onLoad({ filter: /^vitest$/, namespace: 'runner' }, () => ({ contents: RUNNER }));
    },
  };
}
