import { expect, it } from 'vitest';
import { temporaryProject } from '../../platform/testing/temporary-project.ts';
import type { ProjectTree } from '../../platform/testing/temporary-project.ts';
import { testConventionOf } from './project-tests.ts';

const JEST = { devDependencies: { jest: '*' } };

it.each<[string, object, ProjectTree]>([
  [
    'jest new/*.test.js require',
    JEST,
    {
      'dist/a.test.js': '',
      '.cache/a.test.js': '',
      'a.test.js.snap': '',
      'b.test.js/file': '',
      'web/package.json': {},
      'web/a.test.js': '',
      '1/2/3/4/5/6/a.test.js': '',
    },
  ],
  ['jest new/*.test.js import', { ...JEST, type: 'module' }, {}],
  ['jest 1/2/3/4/5/*.spec.cjs require', JEST, { '1/2/3/4/5/a.spec.cjs': "require('a'); // import a" }],
  [
    'jest b/*.test.tsx import',
    JEST,
    { 'a.spec.ts': "'@playwright/test'", 'b/a.test.tsx': "import 'a'; require('b')", 'c/a.test.js': '' },
  ],
  [
    'vitest b/*.test.ts import',
    { ...JEST, scripts: { test: 'vitest' } },
    { 'a.test.js': "'node:test'", 'b/a.test.ts': "'vitest'" },
  ],
  [
    'node-test b/*.test.ts import',
    { ...JEST, scripts: { test: 'node --test' } },
    { 'a.test.js': '', 'b/a.test.ts': "'node:test'" },
  ],
  ['vitest b/*.test.ts import', JEST, { 'a.test.js': '', 'b/a.test.ts': "'lockstep/vitest'" }],
  ['node-test new/*.test.mjs import', {}, {}],
])("finds the convention '%s' for %j", (expected, manifest, files) => {
  const { runner, folder, suffix, isCommonJs } = testConventionOf(
    temporaryProject({ 'package.json': manifest, ...files }),
    'new',
  );
  expect(`${runner} ${folder}/*${suffix} ${isCommonJs ? 'require' : 'import'}`).toBe(expected);
});
