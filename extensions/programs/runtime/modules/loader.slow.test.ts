import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import type { ProjectTree } from '../../../../platform/testing/temporary-project.ts';
import { logsOf } from '../../testing/logs-of.ts';

const FAILURE = 'const failure = (error) => error.code ?? error.name;';

/** The first file of each test project is its entry module. */
const PROJECTS: Readonly<Record<string, ProjectTree>> = {
  'live bindings and every form of export': {
    'main.mjs': `import f, { count, add, 'a b' as spaced, x, rest } from './a.mjs'
      import * as all from './b.mjs'
      import C from './c.mjs'
      import arrow from './d.mjs'
      const before = { count }
      add()
      console.log(before, count, spaced, x, rest, f.name, C.name, arrow.name, f(), f\`tag\`, f?.())
      console.log(Object.keys(all), all.inner.count, all.renamed, String(all[Symbol.toStringTag]))
      try { count = 5 } catch (error) { console.log(error.name) }`,
    'a.mjs': `export let count = 0; export function add() { count += 1 } const s = 1; export { s as 'a b' };
      export const { x, ...rest } = { x: 1, y: 2 }; export default /* c */ function () { return typeof this }`,
    'b.mjs': `export * from './a.mjs'; export * as inner from './a.mjs'; export { count as renamed } from './a.mjs'; export const x = 2`,
    'c.mjs': 'export default class {}\n[1].length',
    'd.mjs': 'export\ndefault (() => 1)',
  },
  'names that shadow an import': {
    'main.mjs': `import { a } from './a.mjs';
      const seen = [((a) => a)(1), (function a() { return typeof a })(), (() => { { var a = 3 } return a })()];
      for (const a of [4]) seen.push(a);
      try { throw 5 } catch (a) { seen.push(a) }
      switch (a) { case 'imported': let a = 6; seen.push(a) }
      { class a {} seen.push(a.name) }
      a: for (;;) break a;
      const { a: b, c = a } = { a: 7 };
      seen.push(b, c, ((x = a) => { let a = 0; return x })(), new (class { a = a; static a() {} })().a, { a, [a]: 1 });
      console.log(JSON.stringify(seen));`,
    'a.mjs': 'export const a = "imported";',
  },
  'cycles, with hoisted functions and variables that are not initialized yet': {
    'main.mjs': `import './a.mjs'; export function early() { return 'hoisted' } export const late = 1; await 0; console.log('main');`,
    'a.mjs': `import { early, late } from './main.mjs'; import { b } from './b.mjs'; export function a() { return 'a' }
      console.log(early(), b); try { late } catch (error) { console.log(error.name) }`,
    'b.mjs': `import { a } from './a.mjs'; export const b = a();`,
  },
  'top-level await, which does not hold up a sibling': {
    'main.mjs': `import { value } from './slow.mjs'; import './quick.mjs'; console.log('main', value);`,
    'slow.mjs': `console.log('slow begins'); export const value = await new Promise((done) => setTimeout(done, 5, 1));`,
    'quick.mjs': `console.log('quick');`,
  },
  'top-level await in a cycle, whose importers wait for all of it': {
    'main.mjs': `import './a.mjs'; import './outside.mjs'; console.log('main');`,
    'a.mjs': `import './b.mjs'; import './sibling.mjs'; await new Promise((done) => setTimeout(done, 5)); console.log('a');`,
    'b.mjs': `import './c.mjs'; console.log('b');`,
    'c.mjs': `import './b.mjs'; import './a.mjs'; console.log('c');`,
    'sibling.mjs': `import './c.mjs'; console.log('sibling');`,
    'outside.mjs': `import './c.mjs'; console.log('outside');`,
  },
  'an assignment to a global, but not to a variable of its name': {
    'main.mjs': `import { read } from './reader.cjs'; import './shadows.mjs'; console.log(read())
      fetch = () => 'own'
      console.log(read(), fetch())`,
    'reader.cjs': `exports.read = () => [fetch.length, typeof URL, typeof Map].join(); URL = 1`,
    'shadows.mjs': `export let Map; Map = 1; export default function fetch() {} fetch = 2; ((Set) => (Set = 3))();
      console.log(typeof URL, typeof Set);`,
  },
  'CommonJS from ES modules, and the reverse': {
    'main.mjs': `import whole, { named } from './a.cjs'; import * as star from './star.mjs'; import { createRequire } from 'node:module';
      import data from './data.json' with { type: 'json' }; ${FAILURE}
      const require = createRequire(import.meta.url);
      whole.named = 2;
      console.log(whole.default, named, star.named, whole === require('./a.cjs'), data === require('./data.json'));
      const esm = require('./esm.mjs');
      console.log(esm.__esModule, esm.default === (await import('./esm.mjs')).default, require('./typeless.js').a);
      try { require('./waits.mjs') } catch (error) { console.log(failure(error)) }`,
    'a.cjs': `exports.__esModule = true; exports.default = 'default'; exports.named = 1;`,
    'star.mjs': `export * from './a.cjs';`,
    'esm.mjs': 'export default {};',
    'typeless.js': 'export const a = 1;',
    'waits.mjs': 'await 0;',
    'data.json': {},
  },
  'errors of import, and instances by URL': {
    'main.mjs': `${FAILURE}
      for (const name of ['./missing.mjs', 'missing', 'node:missing', './wrong.mjs', './broken.mjs', './throws.mjs', './throws.mjs'])
        console.log(await import(name).catch(failure));
      const [a, b, c] = await Promise.all(['./a b.mjs', './a%20b.mjs', './a b.mjs?2'].map((name) => import(name)));
      console.log(a === b, a === c, (await import('data:text/javascript,export default 7')).default);
      console.log(import.meta.resolve('./none.js').endsWith('/none.js'));`,
    'a b.mjs': 'export {};',
    'wrong.mjs': `import { none } from './a b.mjs';`,
    'broken.mjs': 'export let = ;',
    'throws.mjs': `console.log('runs once'); throw new RangeError();`,
  },
  'exports, imports and conditions': {
    'main.cjs': `${FAILURE}
      console.log(require('dual'), require('dual/parts/a'), require('#own'), require('app/self'), require('old'));
      try { require('dual/hidden.js') } catch (error) { console.log(failure(error)) }
      import('dual').then((found) => console.log(found.default));`,
    'package.json': { name: 'app', imports: { '#own': './own.cjs' }, exports: { './self': './own.cjs' } },
    'own.cjs': 'module.exports = "own";',
    'node_modules/dual/package.json': {
      exports: {
        '.': { browser: './hidden.js', import: './a.mjs', require: './a.js' },
        './parts/*': './*.js',
      },
    },
    'node_modules/dual/a.js': 'module.exports = "required";',
    'node_modules/dual/a.mjs': 'export default "imported " + typeof require + typeof __dirname;',
    'node_modules/dual/hidden.js': '',
    'node_modules/old/package.json': { main: 'lib' },
    'node_modules/old/lib/index.js': 'module.exports = "old";',
  },
  'require.cache, hooks, and cycles of CommonJS': {
    'main.cjs': `const first = require('./a'); delete require.cache[require.resolve('./a')];
      console.log(first === require('./a'), first.seen, require.main === module, this === exports);
      require.extensions['.up'] = (module) => module._compile('exports.up = 1', module.filename);
      const Module = require('node:module'); const load = Module._load;
      Module._load = (name, ...rest) => (name === 'virtual' ? 'hooked' : load(name, ...rest));
      Module.enableCompileCache?.();
      console.log(Module._findPath('./a', [__dirname]) === require.resolve('./a'), Module._findPath('./none', [__dirname]));
      console.log(require('./c').up, require('virtual'));
      require = Module.createRequire(__filename); console.log(require('./a').early);
      return;`,
    'a.js': `exports.early = 1; exports.seen = require('./b'); exports.late = 2;`,
    'b.js': `module.exports = Object.keys(require('./a'));`,
    'c.up': '',
  },
  'sloppy mode, eval and new Function': {
    'main.cjs': `implicit = 1; with ({ a: 010 }) console.log(a, global.implicit);
      const root = (function () { return this })()
      console.log(root === globalThis, (function () { return this.Date === Date && new this.Map().size })());
      console.log(require('almost-strict') === globalThis);
      const local = 2;
      console.log(eval('local'), (0, eval)('typeof local'), Function('return this')() === global, eval('(function () { return this })()') === global);
      globalThis.Response = 3; console.log(Response, require('./reader')());
      new Function('name', 'return import(name)')('./a.mjs').then(({ a }) => eval('import("./a.mjs")')).then(({ a }) => console.log(a));`,
    'node_modules/almost-strict/index.js': `'use strict'.length; module.exports = (function () { return this })();`,
    'reader.js': 'module.exports = () => [Response, implicit];',
    'a.mjs': 'export const a = 4;',
  },
  "pnpm's links and a workspace": {
    'apps/api/main.cjs': `const a = require('a');
      console.log(a.b, a === require('shared').a, require('shared') === require('../../packages/shared'), require('shared').text, a.text);`,
    'apps/api/package.json': {},
    'apps/api/node_modules/a': '-> ../../../node_modules/.pnpm/a@1/node_modules/a',
    'apps/api/node_modules/shared': '-> ../../../packages/shared',
    'packages/shared/package.json': {},
    'packages/shared/index.js': `exports.a = require('a'); exports.text = require('fs').readFileSync(__dirname + '/a.txt', 'utf8');`,
    'packages/shared/a.txt': 'of the workspace',
    'packages/shared/node_modules/a': '-> ../../../node_modules/.pnpm/a@1/node_modules/a',
    'node_modules/.pnpm/a@1/node_modules/a/index.js': `exports.b = require('b'); exports.text = require('fs').readFileSync(require.resolve('b'), 'utf8');`,
    'node_modules/.pnpm/a@1/node_modules/b': '-> ../../b@1/node_modules/b',
    'node_modules/.pnpm/b@1/node_modules/b/index.js': 'module.exports = "b";',
  },
  'two files whose paths on the machine would be the same': {
    'src/main.cjs': `console.log(require('./config'), require('../config'), require(require.resolve('../config')));`,
    'package.json': {},
    'src/config.js': 'module.exports = "inner";',
    'config.js': 'module.exports = "outer";',
  },
  'imports that lead to built-in modules': {
    'main.mjs': `import { sep } from '#path'; console.log(sep, (await import('#os')).EOL.length, import.meta.resolve('#path'));`,
    'package.json': { imports: { '#path': 'path', '#os': { node: 'os', default: './browser.js' } } },
  },
  "what only Node's own resolver finds": {
    'main.cjs': `console.log(require('./what?.js'), require('odd'), require('nulled/a'));`,
    'what?.js': 'module.exports = "question";',
    'node_modules/odd/package.json': { main: false, name: 'odd' },
    'node_modules/odd/index.js': 'module.exports = "odd";',
    'node_modules/nulled/package.json': { exports: null },
    'node_modules/nulled/a.js': 'module.exports = "nulled";',
  },
  'a syntax error in a required file': {
    'main.cjs': `try { require('./a' + '.scss') } catch (error) { console.log(error.name, /^\\S*a\\.scss:2/.test(error.stack)) }`,
    'a.scss': '\n@use "b";',
  },
  'modules that the program writes': {
    'main.cjs': `const fs = require('node:fs'); const at = (name) => __dirname + '/made/' + name;
      fs.mkdirSync(at(''), { recursive: true });
      fs.writeFileSync(at('package.json'), '{ "type": "module" }');
      fs.writeFileSync(at('a.js'), 'import b from "../b.cjs"; export default b + typeof module');
      import(at('a.js')).then((found) => console.log(found.default));`,
    'b.cjs': 'module.exports = "b ";',
  },
};

it.each(Object.entries(PROJECTS))('loads modules as Node does: %s', async (_, tree) => {
  const entry = join(temporaryProject(tree), Object.keys(tree)[0] ?? '');
  const simulated = await logsOf(entry);
  const real = execFileSync(process.execPath, ['--no-warnings', entry], { encoding: 'utf8', env: {} }).trim();
  expect(real).not.toBe('');
  expect(simulated.join('\n')).toBe(real);
});
