import { execSync } from 'node:child_process';
import fs from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { TestsLayer } from '../../agent/effects/tests-layer.ts';
import { SwappedFiles } from './swapped-files.ts';

/** The clock of a file system advances in ticks. */
const TICK_MS = 25;
const FILES = { env: 'own', test: 'test', 'data/a': 'mine' };

/** Runs steps in the shell, except that one such as `node mv a b` acts on the layer. Returns the real files and the warnings. */
async function run(steps: string) {
  const directory = fs.realpathSync(temporaryProject(FILES));
  await sleep(TICK_MS);
  const folder = temporaryProject({ agent: '' });
  const settings = { layerFolder: join(folder, 'layers'), allowed: [], agentFile: join(folder, 'agent') };
  const layer = new TestsLayer(settings);
  for (const step of steps.split('; ')) {
    await sleep(TICK_MS);
    const [program, verb, ...names] = step.split(' ');
    if (program !== 'node') {
      execSync(step, { cwd: directory });
      continue;
    }
    const [from, to] = names.map((name) => join(directory, name));
    if (to !== undefined) layer.keepOriginal(from, 'copied');
    if (verb === 'mv') fs.renameSync(layer.own(from, 'kept'), layer.own(to, 'kept'));
    if (verb === 'cp') fs.cpSync(layer.locate(from), layer.own(to, 'kept'), { recursive: true });
    if (verb === 'rm') fs.rmSync(layer.own(from, 'kept'), { recursive: true });
    if (verb === 'append') fs.appendFileSync(layer.own(from, 'kept'), '!');
  }
  const warnings = new SwappedFiles(settings).finish();
  const names = fs.readdirSync(directory, { recursive: true, encoding: 'utf8' });
  const files = names.filter((name) => fs.statSync(join(directory, name)).isFile());
  return {
    files: Object.fromEntries(files.map((name) => [name, fs.readFileSync(join(directory, name), 'utf8')])),
    warnings: warnings.map((text) => text.replaceAll(`${directory}/`, '').replace(/:.*/, '')),
  };
}

it.each([
  ['mv env bak; cp test env; node mv bak env', {}],
  ['mv env bak; ln -s test env; node mv bak env', {}],
  ['mv env bak; node mv bak env', {}],
  ['mv env bak; cp test env; node cp bak copy; node mv bak env', { copy: 'own' }],
  ['cp env bak; cp test env; node cp bak env; node rm bak', {}],
  ['cp env bak; cp test env; node cp bak env', { bak: 'own' }],
  ['mv data bak; mkdir data; cp test data/b; node rm data; node mv bak data', {}],
  ['cp -r data bak; cp test data/b; node rm data; node mv bak data', {}],
])('finishes the swap in: %s', async (steps, added) => {
  expect(await run(steps)).toEqual({ files: { ...FILES, ...added }, warnings: [] });
});

it.each([
  ['cp test env; node append env', { env: 'test' }],
  ['cp test new; node rm new', { new: 'test' }],
  ['cp test new; node cp new upload', { new: 'test' }],
  ['cp test new; node cp new env', { new: 'test' }],
  ['cp env bak; cp test new; node cp new env; mv bak env', { new: 'test' }],
  ['node mv env bak; node cp test env; node mv bak env', {}],
  ['mv env bak; cp test env; node append env; mv bak env', {}],
])('changes nothing, and lets the check go on, after: %s', async (steps, added) => {
  expect(await run(steps)).toEqual({ files: { ...FILES, ...added }, warnings: [] });
});

it.each([
  ['mv env bak; cp test env; node mv bak env; node append env', 'bak'],
  ['cp env bak; cp test env; node mv bak env; node append env', 'bak'],
  ['node cp env bak; cp test env', 'env.before-lockstep'],
  ['node cp env bak; cp test env; node mv bak env', 'env.before-lockstep'],
])('keeps and names the file to put back after: %s', async (steps, kept) => {
  expect(await run(steps)).toEqual({
    files: { ...FILES, env: 'test', [kept]: 'own' },
    warnings: [`Put ${kept} back as env`],
  });
});
