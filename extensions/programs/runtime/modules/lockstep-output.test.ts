import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { isLockstepOutput } from './lockstep-output.ts';
import { setOutputPaths } from '../../../../platform/programs/output-paths.ts';

it("recognizes the default, named and earlier output folders, and nothing of the user's", () => {
  const trace = '{"lockstep":"1"}';
  const root = temporaryProject({
    'a/reports/out/file': '',
    'b/reports/outline': '',
    'named/file': '',
    'mixed/file': '',
    'mixed/run/trace.jsonl': trace,
    'mixed/run/report.txt': '',
    'foreign/trace.jsonl': `{}\n${trace}`,
    'folder/trace.jsonl/file': '',
    'linked/run': '-> ../mixed/run',
    'node_modules/a/trace.jsonl': trace,
  });
  for (const name of ['reports', 'empty']) mkdirSync(join(root, name));
  setOutputPaths([root, join(root, 'named')]);
  onTestFinished(() => setOutputPaths([]));
  const output = ['a', 'a/reports/out/file', 'named/file', 'mixed/run', 'reports'];
  const others = ['b', 'mixed', 'foreign', 'folder', 'linked', 'node_modules/a', 'empty'];
  expect([...output, ...others].filter((path) => isLockstepOutput(join(root, path), root))).toEqual(output);
  expect(isLockstepOutput(join(root, 'mixed/run'), join(root, 'mixed/run'))).toBe(false);
});
