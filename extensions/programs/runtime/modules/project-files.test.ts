import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import type { TimedFault } from '../../../../sim/index.ts';
import { program } from '../program.ts';
import type { ProgramOptions } from '../program-options.ts';
import { runProgram } from '../../testing/run-program.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-project-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Runs a program with this source in the folder's `app/src`, and returns its export `seen`. */
async function observationsOf(
  text: string,
  faults: readonly TimedFault[] = [],
  options: ProgramOptions = {},
): Promise<unknown> {
  const file = join(folder, 'app/src/server.mjs');
  mkdirSync(join(folder, 'app/src/views'), { recursive: true });
  writeFileSync(join(folder, 'app/package.json'), '{ "type": "module" }');
  writeFileSync(join(folder, 'outside.txt'), 'secret');
  writeFileSync(join(folder, 'app/src/views/home.html'), 'home');
  writeFileSync(join(folder, 'app/count'), '7');
  writeFileSync(file, `import fs from 'node:fs';\n${text}`);
  const system = defineSystem({
    nodes: {
      server: program(file, { ...options, state: (exports: { seen: unknown }) => ({ seen: exports.seen }) }),
    },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
  });
  const { view } = await runProgram(system, 1, faults, 10 * SECOND);
  return (view.state(0) as { seen: unknown }).seen;
}

it("shows a machine the project's files, and nothing outside the project", async () => {
  mkdirSync(join(folder, 'app'), { recursive: true });
  symlinkSync(join(folder, 'outside.txt'), join(folder, 'app/link.txt'));
  const text = `
    const paths = ['package.json', '/views/home.html', '/src/views/home.html', '../outside.txt', 'link.txt', ${JSON.stringify(join(folder, 'outside.txt'))}];
    export const seen = paths.map((path) => fs.existsSync(path));`;
  expect(await observationsOf(text)).toEqual([true, true, true, false, false, false]);
});

it("keeps a program's file changes across a power loss, and leaves the real project unchanged", async () => {
  const text = `
    const there = ['/views/home.html', 'package.json', 'new.txt'].map((path) => fs.existsSync(path));
    if (there[0]) {
      fs.unlinkSync('/views/home.html');
      fs.writeFileSync('new.txt', 'new', { flush: true });
    }
    export const seen = [...there, fs.readdirSync('/views').length];`;
  const crash = { at: 5 * SECOND, fault: { kind: 'crash', node: 'server' } } as const;
  expect(await observationsOf(text, [crash])).toEqual([false, true, true, 0]);
  expect(existsSync(join(folder, 'app/src/views/home.html'))).toBe(true);
  expect(existsSync(join(folder, 'app/new.txt'))).toBe(false);
});

it('reads variables from an env file as --env-file does, without overriding those already set', async () => {
  mkdirSync(join(folder, 'app'), { recursive: true });
  writeFileSync(join(folder, 'app/.env'), 'SHAPE=round\n  \nCOLOUR=blue');
  const text = 'export const seen = [process.env.COLOUR, process.env.SHAPE];';
  expect(await observationsOf(text, [], { envFile: '.env', env: { SHAPE: 'square' } })).toEqual([
    'blue',
    'square',
  ]);
  const files = { 'later.env': 'SHAPE=oval' };
  expect(await observationsOf(text, [], { envFile: ['.env', 'later.env'], files })).toEqual(['blue', 'oval']);
});

it('hides files that a real run has written from a simulated run', async () => {
  const text = `
    export const seen = fs.existsSync('count') ? Number(fs.readFileSync('count', 'utf8')) : 0;
    fs.writeFileSync('count', String(seen + 1));`;
  expect(await observationsOf(text)).toBe(0);
});
