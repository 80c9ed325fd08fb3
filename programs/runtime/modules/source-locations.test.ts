import { join } from 'node:path';
import { expect, it } from 'vitest';
import { defineSystem } from '../../../sim/index.ts';
import { observedRun } from '../../testing/observed-run.ts';
import { program } from '../program.ts';
import { logsOf, temporaryProject } from '../../testing/temporary-project.ts';

it('maps a logged stack trace to source lines and columns, without paths of the real machine', async () => {
  const folder = temporaryProject({
    'main.ts': `interface Unused {}\nimport { call, id } from 'caller';\n\nconst run = (): void => id(1) && call(() => console.log(new Error('here')));\nrun();`,
    'node_modules/caller/index.js': `export const id = (x) => x;\nexport function call(f) { f(); }`,
  });
  const [log = ''] = await logsOf(join(folder, 'main.ts'));
  expect(log.split('\n').slice(0, 4)).toEqual([
    'Error: here',
    '    at main.ts:4:57',
    '    at call (node_modules/caller/index.js:2:27)',
    '    at run (main.ts:4:34)',
  ]);
  expect(log).not.toMatch(/loader|node:/);
});

it('maps a built file to its source through its source map', async () => {
  const folder = temporaryProject({
    'package.json': {},
    'dist/main.js': 'console.log(new Error("here"));\n//# sourceMappingURL=main.js.map',
    'dist/main.js.map': { version: 3, sources: ['../src/main.ts'], names: [], mappings: 'AAEA' },
    'src/main.ts': '',
  });
  expect(await logsOf(join(folder, 'dist/main.js'))).toEqual([
    'Error: here\n    at Object.<anonymous> (../src/main.ts:3:1)',
  ]);
});

it('reports an uncaught error with a read-only stack unchanged', async () => {
  const folder = temporaryProject({
    'main.mjs': `setTimeout(() => { throw Object.defineProperty(new Error('here'), 'stack', { writable: false }); }, 1);`,
  });
  await expect(logsOf(join(folder, 'main.mjs'))).rejects.toThrow(/^(?![^]*read only)[^]*here/);
});

it('reports the file of a syntax error in a package', async () => {
  const folder = temporaryProject({
    'main.cjs': `require('widgets');`,
    'node_modules/widgets/index.js': `require('./button.scss');`,
    'node_modules/widgets/button.scss': `\n@use 'colours';`,
  });
  const { violation } = await observedRun(
    defineSystem({ nodes: { app: program(join(folder, 'main.cjs')) }, objectives: { outage: '1s' } }),
  );
  expect(violation?.seen).toBe('it threw at node_modules/widgets/button.scss:2');
});
