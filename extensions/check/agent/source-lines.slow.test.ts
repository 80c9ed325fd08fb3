import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { transformSync } from 'esbuild';
import { expect, it } from 'vitest';
import { ON_LINUX } from '../../../dev/vitest/host.ts';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { SourceLines } from './source-lines.ts';

const SOURCE = '// A comment.\n\nasync function save() {\n\n  await query();\n}\n';
/** The output starts with a helper function for `async`, which has no source. */
const compiled = (sourcemap: 'inline' | 'external') =>
  transformSync(SOURCE, { target: 'es2016', sourcemap, sourcefile: 'store.js' });
const EXTERNAL = compiled('external');
const loaded: unknown[] = [];

it.runIf(ON_LINUX).each([
  ['unchanged code', SOURCE, 'query(', 5],
  ['wrapped code', `(function () {${SOURCE}\n});`, 'query(', 5],
  ['an inline map', compiled('inline').code, 'query(', 5],
  ['a map in a file', `${EXTERNAL.code}//# sourceMappingURL=store.js.map`, 'query(', 5],
  ["a compiler's helper", compiled('inline').code, 'new Promise', null],
  ['changed code without a map', EXTERNAL.code, 'new Promise', null],
  ['a missing map', `${EXTERNAL.code}//# sourceMappingURL=missing.map`, 'query(', null],
])('finds the source line, if any, in %s', (_name, code, call, expected) => {
  const folder = temporaryProject({ 'store.js': SOURCE, 'store.js.map': EXTERNAL.map });
  const file = join(folder, 'store.js');
  // V8 forgets a script unless something refers to it.
  loaded.push(runInNewContext(`${code}\n;() => 0`, {}, file));
  const before = code.slice(0, code.indexOf(call)).split('\n');
  const position = { file, line: before.length, column: (before.at(-1)?.length ?? 0) + 1 };
  const line = new SourceLines((each) => each.includes(folder)).lineAt(position);
  expect(line).toBe(expected === null ? null : `${file}:${expected}`);
});
