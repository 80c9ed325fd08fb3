import { existsSync, truncateSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { AgentProcess } from '../../in-place/testing/agent-process.ts';
import type { Tools } from '../../in-place/testing/agent-tools.ts';
import { stateOfFiles } from '../../in-place/testing/canary.ts';

const tests = new AgentProcess();
const TREE = { a: 'one', 'b/a': 'two', 'b/b/a': 'three', c: '-> b', 'b/c': '-> ../a' };

/** Runs operations in a folder, and returns their results or error codes, followed by the whole tree. */
async function operate(
  { require }: Pick<Tools, 'require'>,
  folder: string,
  operations: [string, boolean, string, string][],
) {
  const fs = require('node:fs');
  const outcomeOf = async (run: () => unknown): Promise<string> => {
    try {
      return String(((await run()) as string | undefined) ?? '').replaceAll(folder, '');
    } catch (error) {
      // The layer takes a loop of links for a missing file.
      return (error as { code: string }).code.replace('ELOOP', 'ENOENT');
    }
  };
  const treeOf = (path: string): unknown => {
    const entry = fs.lstatSync(path);
    if (entry.isSymbolicLink()) return `-> ${fs.readlinkSync(path).replace(folder, '')}`;
    if (entry.isFile()) return fs.readFileSync(path, 'utf8');
    return Object.fromEntries(fs.readdirSync(path).map((name) => [name, treeOf(`${path}/${name}`)]));
  };
  const results: string[] = [];
  for (const [name, isSync, first, second] of operations) {
    const [from, to] = [`${folder}/${first}`, `${folder}/${second}`];
    // A copy that fails removes its destination, which in the layer is the target of a link.
    if (name === 'copyFile' && (await outcomeOf(() => fs.readFileSync(from))) === 'EISDIR') continue;
    // The layer would create the missing target of a link on the way.
    const ancestors = first.split('/').map((_, at, parts) => [folder, ...parts.slice(0, at + 1)].join('/'));
    const isDangling = async (path: string) =>
      !fs.existsSync(path) && (await outcomeOf(() => fs.lstatSync(path).isSymbolicLink())) === 'true';
    if (name === 'mkdir' && (await Promise.all(ancestors.map(isDangling))).includes(true)) continue;
    const args = {
      writeFile: [from, second],
      appendFile: [from, second],
      rename: [from, to],
      copyFile: [from, to],
      symlink: [from, to],
      mkdir: [from, { recursive: second.length > 1 }],
      rm: [from, { recursive: true, force: true }],
      truncate: [from, 1],
    }[name] ?? [from];
    const run = Reflect.get(isSync ? fs : fs.promises, isSync ? `${name}Sync` : name) as (
      ...given: unknown[]
    ) => unknown;
    const result = await outcomeOf(() => run(...args));
    // The layer returns the first new directory without the links in its path.
    results.push(name === 'mkdir' ? result.replace(/.*\//, '') : result);
  }
  return [results, treeOf(folder)];
}

const path = fc
  .array(fc.constantFrom('a', 'b', 'c', 'd'), { minLength: 1, maxLength: 3 })
  .map((parts) => parts.join('/'));
const operation = fc.tuple(
  fc.constantFrom(
    ...'writeFile appendFile rename copyFile symlink mkdir rm rmdir unlink truncate readFile readdir realpath access'.split(
      ' ',
    ),
  ),
  fc.boolean(),
  path,
  path,
);

it('shows an experiment the same files as the real file system would, and changes none', () =>
  fc.assert(
    fc.property(fc.array(operation, { minLength: 4, maxLength: 12 }), async (operations) => {
      const [diverted, real] = [temporaryProject(TREE), temporaryProject(TREE)];
      const before = stateOfFiles(diverted);
      const expected = await operate({ require: createRequire(import.meta.url) }, real, operations);
      expect(await tests.copy(operate, diverted, operations)).toEqual(expected);
      expect(stateOfFiles(diverted)).toEqual(before);
    }),
    { seed: 1, numRuns: 150 },
  ));

it('lets an experiment use a temporary folder, and a stream that it has opened', async () => {
  const folder = temporaryProject({});
  const store = async ({ require }: Tools, parent: string) => {
    const fs = require('node:fs');
    const own = await fs.promises.mkdtemp(`${parent}/upload-`);
    await require('node:stream').promises.pipeline(['up', 'load'], fs.createWriteStream(`${own}/part`));
    fs.renameSync(`${own}/part`, `${parent}/whole`);
    fs.rmdirSync(own);
    return [own.startsWith(parent), fs.readdirSync(parent), fs.readFileSync(`${parent}/whole`, 'utf8')];
  };
  expect(await tests.copy(store, folder)).toEqual([true, ['whole'], 'upload']);
  expect(stateOfFiles(folder)).toEqual([]);
});

it('blocks a change that would need too large a copy, and names it', async () => {
  const folder = temporaryProject({ video: '' });
  truncateSync(join(folder, 'video'), 2 ** 30);
  const move = ({ require }: Tools, own: string) =>
    require('node:fs').renameSync(`${own}/video`, `${own}/moved`);
  expect(await tests.copy(move, folder)).toContain('ENOENT');
  expect(tests.reports).toEqual([`a change of ${folder}/video (it is too large to be copied)`]);
  expect(existsSync(join(folder, 'video'))).toBe(true);
});

it("keeps the files that a test runner writes during another process's experiments", async () => {
  const folder = temporaryProject({});
  const write = ({ require }: Tools, file: string, script: string[]) => {
    process.execArgv.splice(0, Infinity, ...script);
    require('node:fs').writeFileSync(file, 'new');
    process.execArgv.length = 0;
  };
  await tests.paused('neighbour', async () => {
    await tests.run(write, join(folder, 'report'), ['--test']);
    await tests.run(write, join(folder, 'job'), []);
  });
  expect(stateOfFiles(folder)).toEqual([expect.stringContaining('report')]);
});
