import { join, sep } from 'node:path';
import { compileFunction } from 'node:vm';
import { expect, it } from 'vitest';
import { LocatedError, defineSystem } from '../../../../sim/index.ts';
import { observedRun } from '../../testing/observed-run.ts';
import { program } from '../program.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { formatOrigin, recordOrigin } from '../origins.ts';
import { ProjectLayout } from './project-layout.ts';
import { ProjectModules } from './project-modules.ts';
import { SourceLocations } from './source-locations.ts';
import { logsOf } from '../../testing/logs-of.ts';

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

it("names a crash's own callers before those of packages, and keeps its whole stack", async () => {
  const folder = temporaryProject({
    'main.cjs': `const { log } = require('logger');\nfunction save() { log(); }\nsetTimeout(save, 1);`,
    'node_modules/logger/index.js': `const write = (depth) => { if (depth === 0) throw new Error('here'); write(depth - 1); };\nexports.log = () => write(4);`,
  });
  const system = defineSystem({
    nodes: { app: program(join(folder, 'main.cjs')) },
    objectives: { outage: '1s' },
  });
  const { violation } = await observedRun(system);
  expect(violation?.seen).toMatch(/^it threw at write .*, called indirectly by .*save.* \(main.cjs:2:\d+\)$/);
  expect(violation?.clues?.find(({ label }) => label === 'stack')?.lines).toHaveLength(7);
});

/** The locations of a project with one file of its own, one of a package, and one that the program has written. */
function threeModules() {
  const root = temporaryProject({ 'package.json': {}, 'a.js': '// own', 'node_modules/p.js': '' });
  const modules = new ProjectModules(new ProjectLayout(root, false), new Map());
  for (const name of ['a.js', 'node_modules/p.js']) modules.compileFile(modules.add(join(root, name)));
  modules.compileText('/tmp/new.js', '');
  return { root, locations: new SourceLocations(modules, root) };
}

const errorAt = (...frames: string[]): Error =>
  Object.assign(new Error('e'), { stack: ['Error: e', ...frames].join('\n    at ') });

it("keeps only the program's frames of a stack", () => {
  const { root, locations } = threeModules();
  expect(locations.machineLocation('/tmp/new.js', 1, 2)).toBe('file:///tmp/new.js:1:2');
  const error = errorAt(
    '/a.js:0:1',
    '/other.js:1:1',
    'file:///other.js:1:1',
    'f (/node_modules/p.js:1:1)',
    'async /a.js:12:34',
  );
  const own = (folder: string) =>
    errorAt(`f (${folder}node_modules/p.js:1:1)`, `async ${folder}a.js:12:34`).stack;
  expect(locations.firstOwnLocation(error)).toBe('a.js:12:34');
  expect(locations.mapLoggedStacks(`${error.stack} {`)).toBe(`${own('')} {`);
  const foreign = errorAt('/other.js:1:1');
  for (const each of [error, foreign, null]) locations.restore(each);
  expect(error.stack?.replaceAll(sep, '/')).toEqual(own(`${root.replaceAll(sep, '/')}/`));
  expect(foreign.stack).toEqual(errorAt('/other.js:1:1').stack);
});

it('locates an error by four frames at most, with the source of the first if that is a real file', () => {
  const { locations } = threeModules();
  const [deep, generated] = [
    errorAt('f (/a.js:10:20)', ...[2, 3, 4, 5].map((line) => `/a.js:${line}:1`)),
    errorAt('/tmp/new.js:1:1'),
  ];
  const chain = 'f (a.js:10:20), called by a.js:2:1, called by a.js:3:1, called by a.js:4:1';
  expect(locations.withLocation(deep, 'hint')).toEqual(
    new LocatedError(chain, deep, 'hint', '// own', [...chain.split(', called by '), 'a.js:5:1']),
  );
  expect(locations.withLocation(generated)).toEqual(
    new LocatedError('tmp/new.js:1:1', generated, undefined, undefined),
  );
  for (const other of [null, errorAt()]) expect(locations.withLocation(other)).toBe(other);
});

it.each([
  ['/a.js', ' (a.js:1:1)'],
  ['/node_modules/p.js', ' (p.js:1:1)'],
  ['/other.js', ''],
])('names the origin of a resource from %s', (filename, expected) => {
  const [owner, resource] = [{ sourceLocations: threeModules().locations } as never, {}];
  compileFunction('record()', ['record'], { filename }).call(null, () => recordOrigin(owner, resource));
  expect(formatOrigin(owner, resource)).toEqual(expected);
  expect(formatOrigin(owner, {})).toBe('');
});
