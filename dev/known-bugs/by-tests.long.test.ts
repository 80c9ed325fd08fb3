import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { build } from 'esbuild';
import { expect, it } from 'vitest';
import type { JsonTestResults } from 'vitest/node';
import { BUGS_BY_TESTS } from '../../scenarios/mutants/testing/by-tests.ts';
import { mutating, patched } from '../bundle/mutate.mjs';
import { projectFolder } from './testing/kept-test.ts';

const ROOT = join(import.meta.dirname, '../..');

it('each known bug that names a unit test fails it', async () => {
  const folder = projectFolder();
  for (const { id, test, patches } of BUGS_BY_TESTS)
    await build({
      entryPoints: [join(ROOT, test)],
      outfile: join(folder, `${id}.test.mjs`),
      bundle: true,
      format: 'esm',
      packages: 'external',
      plugins: [mutating(patched(patches))],
    });
  writeFileSync(join(folder, 'vitest.config.mjs'), 'export default {};');
  const results = join(folder, 'results.json');
  const options = ['--no-isolate', '--maxWorkers=1', '--reporter=json', `--outputFile=${results}`];

  spawnSync(process.execPath, [join(ROOT, 'node_modules/vitest/vitest.mjs'), 'run', ...options], {
    cwd: folder,
  });

  const { testResults } = JSON.parse(readFileSync(results, 'utf8')) as JsonTestResults;
  // A file that does not load has no failed test.
  const found = testResults
    .filter(({ assertionResults }) => assertionResults.some(({ status }) => status === 'failed'))
    .map(({ name }) => basename(name, '.test.mjs'));
  expect(found.toSorted()).toEqual(BUGS_BY_TESTS.map(({ id }) => id).toSorted());
});
