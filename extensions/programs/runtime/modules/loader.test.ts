import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { logsOf } from '../../testing/logs-of.ts';

/** Expressions whose results or errors must be those of Node. They run in this order, in one CommonJS module. */
const EXPRESSIONS = String.raw`
  ['.', '../a', 'fs'].map(require.resolve.paths).map((paths) => paths?.map((each) => each === __dirname))
  ['.a', 'a/.'].map((name) => require.resolve.paths(name)[0] === module.paths[0])
  [Module._resolveLookupPaths('./a'), Module._nodeModulePaths('/a/node_modules/b'), module.isPreloading]
  [Module._findPath('./a', [__dirname + '/lib']), Module._findPath(__filename, []), Module._findPath('./none', [__dirname])].map(Boolean)
  require.resolve(1)
  require.resolve.paths(1)
  require('./throws.js')
  [require('./marked.json'), require('./marked.json'), module.children.map(({ loaded }) => loaded)]
  [require('./lib/a.js'), require('global'), require.resolve('./a', { paths: [__dirname + '/lib'] }).endsWith('lib/a.js')]
  (require.extensions['.x.js'] = (each) => (each.exports = 'longest'), require('./a.b.x.js'))
  Object.assign(new Module('a'), { _compile(text) { console.log(text); } }).load(__dirname + '/throws.js')
  Object.assign(new Module('a'), { _compile(text) { console.log(text); } }).load(__dirname + '/a.txt')
  new Module('a').load(__dirname + '/none.json')
  import('data:text/javascript;base64,' + btoa('export default 1'))
  import('data:application/json,%5B1%5D', { with: { type: 'json' } })
  import('data:text/plain,1').catch(() => 'refused')
  import('./waits.mjs')
  import('./star.mjs')
  import('./resolves.mjs')
  import('./mixed.mjs').then((all) => [Object.keys(all).filter((key) => key !== 'module.exports').sort(), all.late])
  import('./uses-mixed.mjs').then((all) => [all, Object.isExtensible(all)])
  Promise.all(['./lib/a.js', './lib/a.js', 'os', 'node:os', '#os', './star.mjs?a', './star.mjs#a', './st%61r.mjs?b'].map((name) => import(name))).then((all) => all.map((each) => all.indexOf(each)))
  import('./rejects.mjs').catch((first) => import('./rejects.mjs').catch((second) => first === second))
  import('./a.json5')
  Promise.all(['./none.js', 'none', '.none/'].map((name) => import(name).catch(({ message }) => message.includes('find module'))))
  import('./resolves.mjs').then(({ resolve }) => resolve('assets/a.css').endsWith('/node_modules/assets/a.css'))
  import('./resolves.mjs').then(({ resolve }) => resolve('none'))
  Promise.resolve('./none').then(Module._load).catch(({ message }) => message)
  [eval(1), eval({ a: 1 }), (0, eval)(2)]
  (write('new/package.json', '{ "type": "module" }'), write('new/b/a.js', 'globalThis.seen = typeof this'), import('./new/b/a.js').then(() => seen))
  (write('old/package.json', '{ "main": "b" }'), write('old/b/index.js', 'exports.a = 1'), require('./old'))
  (fs.symlinkSync('b', 'old/link'), require('./old/link/index.js') === require('./old'))
  (fs.symlinkSync('loop', 'old/loop'), require('./old/loop'))
  (write('old/bad.js', 'import a from'), require('./old/bad.js'))
`
  .trim()
  .split('\n');

it.runIf(ON_LINUX)('finds, hooks and links modules as Node does', async () => {
  const cwd = temporaryProject({
    'package.json': { imports: { '#os': 'os' } },
    'node_modules/assets/a.css': '',
    'a.json5': '',
    'rejects.mjs': 'await 1; throw new Error();',
    'mixed.mjs': `import { children } from './lib/a.js'; export * from './lib/global.js'; export * from './waits.mjs'; export const late = 'own';`,
    'uses-mixed.mjs': `export { global } from './mixed.mjs'; export default async /* a */ function* () {}`,
    'main.cjs': `const Module = require('module'), fs = require('fs');
      const write = (file, text) => (fs.mkdirSync(require('path').dirname(file), { recursive: true }), fs.writeFileSync(file, text));
      (async () => {
        for (const [at, run] of [${EXPRESSIONS.map((each) => `async () => ${each}`).join()}].entries())
          console.log(at, await run().then(JSON.stringify, (error) => error.code ?? error.name));
      })();`,
    'throws.js': 'throw new RangeError()',
    'marked.json': '\uFEFF"\uFEFF"',
    'a.b.x.js': '',
    'a.txt': 'text',
    'lib/a.js': 'require("../marked.json"); exports.children = module.children.length;',
    'lib/global.js': 'exports.global = 1;',
    'waits.mjs':
      'export const late = await new Promise((resolve) => setImmediate(resolve, 1)); export default 2;',
    'star.mjs': `import './lib/a.js'; export * from './waits.mjs'; export { late as 'x-y' } from './waits.mjs';`,
    'resolves.mjs': `export const { resolve } = import.meta; export default ['./none.js', 'fs', 'https://a/b'].map((name) => import.meta.resolve(name).split('/').at(-1));`,
  });
  const env = { NODE_PATH: ':lib' };
  const simulated = await logsOf(join(cwd, 'main.cjs'), { cwd, env });
  const real = execFileSync(process.execPath, ['--no-warnings', 'main.cjs'], { cwd, env, encoding: 'utf8' });
  expect(simulated).toEqual(real.trimEnd().split('\n'));
});

it('awaits a preloaded module before it starts the entry', async () => {
  const cwd = temporaryProject({
    'package.json': {},
    'a.mjs': 'await new Promise(setImmediate); console.log(1);',
    'b.cjs': 'console.log(2);',
  });
  expect(await logsOf('node --import ./a.mjs b.cjs', { cwd })).toEqual(['1', '2']);
});
