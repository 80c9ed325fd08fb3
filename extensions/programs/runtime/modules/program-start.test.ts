import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { SECOND, always, createWorld, defineSystem } from '../../../../sim/index.ts';
import type { ProgramRecord } from '../../../../sim/index.ts';
import { loadPrograms } from '../load-programs.ts';
import { program } from '../program.ts';
import type { ProgramOptions } from '../program-options.ts';
import { programObserver } from '../../properties/program-observer.ts';
import { runToEnd } from '../settle.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-start-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

/** Runs a program with this source for one second without faults, and returns its exports and its outcome. */
async function outcomeOf(
  name: string,
  text: string,
  options: ProgramOptions = {},
): Promise<{ state: unknown; record: ProgramRecord | undefined; remark: string | undefined }> {
  writeFileSync(join(folder, name), text);
  return outcomeOfProgram(join(folder, name), options);
}

async function outcomeOfProgram(file: string, options: ProgramOptions = {}): ReturnType<typeof outcomeOf> {
  const state = (exports: object): object => ({ ...exports });
  const system = defineSystem({
    nodes: { app: program(file, { state, ...options }) },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
  });
  await loadPrograms(system);
  const observer = programObserver();
  const input = system.generate(1, SECOND);
  const spec = system.build({
    ...input,
    plan: { faults: [], requests: [] },
    span: { chaos: SECOND, recovery: 0 },
  });
  const world = createWorld({ ...spec, watch: observer.watches });
  await runToEnd(world);
  const { programs, findings } = observer.findings(world.result());
  return { state: world.view.state(0), record: programs?.[0], remark: findings?.[0]?.text };
}

describe('a program', () => {
  it.each(['\n', '\r\n', '\uFEFF'])('may start with a hashbang line (%j)', async (kind) => {
    const end = kind === '\uFEFF' ? '\n' : kind;
    const first = `${kind === end ? '' : kind}#!/usr/bin/env -S node --flag${end}`;
    for (const [name, line] of [
      ['app.cjs', 'exports.seen = 1;'],
      ['app.mjs', 'export const seen = 1;'],
      ['app.ts', 'export const seen: number = 1;'],
    ] as const)
      expect((await outcomeOf(name, first + line)).state).toEqual({ seen: 1 });
  });

  it('passes log lines to a transport thread as pino does, including its last lines', async () => {
    writeFileSync(
      join(folder, 'forward.cjs'),
      `module.exports = async ({ path }) => require('node:fs').createWriteStream(path, { flags: 'a' });`,
    );
    const text = `
      import { existsSync, readFileSync } from 'node:fs';
      import ThreadStream from 'thread-stream';
      const path = '/log';
      export const before = existsSync(path) ? String(readFileSync(path)) : null;
      const stream = new ThreadStream({ filename: '/forward.cjs', workerData: { path } });
      stream.write('begins\\n');
      process.on('exit', () => { stream.write('ends\\n'); stream.end(); });
      stream.on('ready', () => stream.flush(() => { if (before === null) process.exit(1); }));`;
    const { state } = await outcomeOf('forwards.mjs', text, { restart: '300ms' });
    expect(state).toEqual({ before: 'begins\nends\n' });
  });

  it('may require missing packages, and gets the error when it does', async () => {
    const text = `
      import { createRequire } from 'node:module';
      const codeOf = (asked) => asked.then(() => 'there', ({ code }) => code);
      const named = 'missing';
      export const later = () => [import('missing'), require('missing')];
      export const codes = [
        await codeOf(import('missing')),
        await codeOf(import(named)),
        await codeOf(import('./missing.js')),
        await codeOf((async () => require('missing'))()),
        await codeOf((async () => createRequire(import.meta.url)(named))()),
        await codeOf(import('node:' + 'fs')),
      ];`;
    const [imported, required] = ['ERR_MODULE_NOT_FOUND', 'MODULE_NOT_FOUND'];
    expect((await outcomeOf('optional.mjs', text)).state).toEqual({
      codes: [imported, imported, imported, required, required, 'there'],
    });
    await expect(outcomeOf('needed.mjs', "import 'missing';")).rejects.toThrow('Could not resolve "missing"');
  });

  it('gets an error for a file that is not a module, without running it, as in Node', async () => {
    const module = 'export const isRun = true;';
    for (const file of ['data.txt', 'data.yaml', 'users.service.mjs'])
      writeFileSync(join(folder, file), module);
    const text = `
      const found = (asked) => asked.then(({ isRun }) => isRun, ({ name, code, message }) => [name, code, message]);
      const named = (ending) => './data.' + ending;
      export const all = [
        await found(import('./data.txt')),
        await found(import('./data.yaml')),
        await found(import(named('txt'))),
        await found(import('./users.service.mjs')),
      ];`;
    const { state } = await outcomeOf('imports.mjs', text);
    const refused = ['txt', 'yaml', 'txt'].map((ending) => [
      'TypeError',
      'ERR_UNKNOWN_FILE_EXTENSION',
      `Unknown file extension ".${ending}" for /data.${ending}`,
    ]);
    expect(state).toEqual({ all: [...refused, true] });
  });
});

describe("the report of a program's exit", () => {
  const restart = '300ms';

  it('names the error with which the program exits on every start', async () => {
    const text = 'const named = "missing";\nawait import(named);';
    const { record, remark } = await outcomeOf('ends.mjs', text, { restart });
    expect(record).toMatchObject({ node: 'app', starts: 4, ends: 4, lastError: { place: 'ends.mjs:2:7' } });
    expect(remark).toMatch(
      /^app exited 4 times with an uncaught error, last: Error \[ERR_MODULE_NOT_FOUND\]: Cannot find package 'missing'/,
    );
  });

  it('quotes the last log line if the program exits by itself', async () => {
    const text = 'try { null.x } catch (error) { console.error("fatal", error); process.exit(3); }';
    const { record } = await outcomeOf('exits.mjs', text, { restart: false });
    expect(record).toMatchObject({ starts: 1, ends: 1, lastError: { place: 'exits.mjs:1:12' } });
    expect(record?.lastError?.message).toMatch(/^fatal TypeError: Cannot read properties of null/);
  });

  it('quotes the message and error of a JSON log line', async () => {
    const entry = '{ level: 60, msg: "no start", err: { stack: new Error("no key").stack } }';
    const text = `import { write } from 'node:fs';\nwrite(1, JSON.stringify(${entry}), () => {}); process.exit(1);`;
    const { record } = await outcomeOf('logger.mjs', text, { restart: false });
    expect(record?.lastError?.message).toBe('fatal: no start: Error: no key');
  });

  it('is empty if the program finishes normally', async () => {
    const { record, remark } = await outcomeOf('done.mjs', 'console.error("a warning"); process.exit();');
    expect(record).toEqual({ node: 'app', starts: 1, ends: 1, lastError: null });
    expect(remark).toBeUndefined();
  });
});

it('resolves a program that is named without its extension, or by its folder, as Node does', async () => {
  writeFileSync(join(folder, 'bare.js'), 'exports.name = "bare"');
  mkdirSync(join(folder, 'whole'));
  writeFileSync(join(folder, 'whole/package.json'), '{ "main": "start.js" }');
  writeFileSync(join(folder, 'whole/start.js'), 'exports.name = "whole"');
  for (const name of ['bare', 'whole'])
    expect((await outcomeOfProgram(join(folder, name))).state).toEqual({ name });
});
