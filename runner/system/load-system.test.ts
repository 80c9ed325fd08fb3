import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ProgramError } from '../../platform/programs/program-error.ts';
import { temporaryProject } from '../../platform/testing/temporary-project.ts';
import { loadSystem } from './load-system.ts';
import { mutantsOf, scenariosOf } from './own-files.ts';
import { plainForm } from './plain-form.ts';

const systemWith = (keys = ''): string => `import { always, defineSystem } from 'lockstep';
  const a = { timers: [], start: () => 0, step: () => 0 };
  export default defineSystem({ nodes: { a }, properties: [always('holds', () => true)], ${keys} });`;

it('gives each module its own import.meta, and has the same digest in any checkout', async () => {
  const tree = {
    'own.ts': `#!/usr/bin/env node\n${systemWith()} export { flow } from './lib/flow.mjs'; import 'package';`,
    'lib/flow.mjs': 'export const flow = () => [import.meta.dirname, import.meta.filename, process.env.OWN];',
    'node_modules/package/index.js': 'exports.value = process.env.FOREIGN;',
  };
  const directory = temporaryProject(tree);
  const { flow, digest, inputs } = await loadSystem('own.ts', directory);
  expect(flow?.(expect.unreachable)).toEqual([
    join(directory, 'lib'),
    join(directory, 'lib/flow.mjs'),
    undefined,
  ]);
  expect(Object.keys(inputs?.() ?? {})).toEqual(['the variable OWN']);
  expect((await loadSystem('own.ts', temporaryProject(tree))).digest).toBe(digest);
});

it.each([
  [`import 'lockstep/vitest';`, /and not lockstep\/vitest$/, { file: 'own.ts', line: 1 }],
  ['\n  await 1;', /top-level await$/, { file: 'own.ts', line: 2, column: 3 }],
  [
    `import './syntax.ts';`,
    /^Unexpected/,
    { file: expect.stringMatching(/^(?:\/|[A-Z]:).*syntax\.ts$/) as unknown, line: 1, column: 9 },
  ],
  [
    `import './throws.ts';`,
    /when it is loaded: a bug$/,
    { file: expect.stringMatching(/^(?:\/|[A-Z]:).*throws\.ts$/) as unknown, line: 12, column: 7 },
  ],
  ['export default 1;', /^its default export is not a system/, { file: 'own.ts' }],
  ['', /^it has no default export/, { file: 'own.ts' }],
])('locates the mistake in %j', async (text, message, position) => {
  const directory = temporaryProject({
    'own.ts': text,
    'syntax.ts': 'let a = ;',
    'throws.ts': `${'void String();\n'.repeat(11)}throw new Error('a bug');`,
  });
  await expect(loadSystem('own.ts', directory)).rejects.toMatchObject({
    kind: 'system',
    message: expect.stringMatching(message) as unknown,
    position,
  });
});

it('applies the patches of a mutant in turn, if each matches once', async () => {
  const bug = (id: string, ...pairs: string[][]) => ({
    id,
    patches: pairs.map(([find, replace]) => ({ file: 'flow.ts', find, replace })),
  });
  const directory = temporaryProject({
    'own.ts': `${systemWith(`knownBugs: 'bugs', scenarios: 'runs'`)} export { flow } from './flow.ts';`,
    'flow.ts': 'export const flow = () => [1, 2, 2];',
    'bugs/a.json': { ...bug('a', ['1', '3'], ['3', '4']), scenario: 'runs/a.yml' },
    'bugs/b.json': bug('b', ['2', '5']),
    'bugs/README.md': '',
    'runs/a.yml': { name: 'a', summary: 'a run', system: '../own.ts' },
    'runs/a.yml.bak': '',
  });
  const loaded = await loadSystem('own.ts', directory, 'a');
  expect(loaded.flow?.(expect.unreachable)).toEqual([4, 2, 2]);
  await expect(loadSystem('own.ts', directory, 'b')).rejects.toThrow('2 matches of 2');
  expect(mutantsOf(loaded, directory).map(({ scenario }) => scenario)).toEqual(['runs/a.yml', 'own.ts']);
  expect(scenariosOf(loaded, plainForm(loaded, directory), directory)).toMatchObject([
    { id: 'runs/a.yml', summary: 'a run' },
  ]);
  for (const [scenario, message] of [
    [1, '1 is not a path'],
    ['gone.yml', 'cannot be read'],
    ['raft.yml', 'names no module'],
  ])
    expect(() =>
      mutantsOf(
        loaded,
        temporaryProject({ 'bugs/a.json': { id: 'a', scenario }, 'raft.yml': 'system: raft' }),
      ),
    ).toThrow(message);
  const bare = { ...loaded, system: {} } as never;
  expect(mutantsOf(bare, directory)).toEqual([]);
  expect(scenariosOf(bare, plainForm(loaded, directory), directory)).toEqual([]);
});

it.each([
  ['null', 'must be an object with the string id'],
  ['{ "summary": "no id" }', 'must be an object with the string id'],
  ['{ "id": "a", "patches": 3 }', 'patches must be a list'],
  ['{ "id": "a", "patches": [{ "file": "own.ts", "find": "x" }] }', 'patches must be a list'],
  ['{ "id": "a", "family": 3 }', 'family must be a list'],
  ['{ "id": "a", "patches": [{ "file": "gone.ts", "find": "x", "replace": "" }] }', 'gone.ts: no such file'],
  ['{ "id": "a", "patches": [{ "file": "main.go", "find": "x", "replace": "" }] }', 'only JavaScript'],
  // A list may be null, so this file gets as far as its patch.
  [
    '{ "id": "a", "family": null, "patches": [{ "file": "own.ts", "find": "§", "replace": "" }] }',
    '0 matches of §',
  ],
  // A byte order mark is no mistake, so this file gets as far as its patch.
  ['\ufeff{ "id": "a", "patches": [{ "file": "own.ts", "find": "§", "replace": "" }] }', '0 matches of §'],
])("reports the mutant %s as the user's mistake", async (text, message) => {
  const directory = temporaryProject({ 'own.ts': systemWith(`knownBugs: 'bugs'`), 'bugs/a.json': text });
  await expect(loadSystem('own.ts', directory, 'a')).rejects.toMatchObject({
    kind: 'system',
    message: expect.stringContaining(message) as string,
  });
});

it('loads a built-in system by its name', async () => {
  expect(await loadSystem('lockstep:raft', '.')).toMatchObject({ name: 'raft', path: 'lockstep:raft' });
  await expect(loadSystem('lockstep:none', '.')).rejects.toThrow(/available: .*lockstep:raft/);
});

it('locates the error of a program in its file, or else in the system', async () => {
  const directory = temporaryProject({ 'own.ts': systemWith() });
  const failWith = (error: Error) =>
    loadSystem('own.ts', directory, null, undefined, (_system, folderOf) => {
      expect(folderOf?.(error)).toBeUndefined();
      return Promise.reject(error);
    });
  await expect(failWith(new ProgramError('bad', null))).rejects.toHaveProperty('position', {
    file: 'own.ts',
  });
  const located = new ProgramError('bad', { file: join(directory, 'app.ts'), line: 2 });
  await expect(failWith(located)).rejects.toHaveProperty('position', { file: 'app.ts', line: 2 });
  const bug = new Error('a bug');
  await expect(failWith(bug)).rejects.toBe(bug);
});
