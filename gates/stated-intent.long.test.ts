import { utimesSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Sandbox } from '../cli/testing/sandbox.ts';
import { always, defineSystem, inTheEnd, runSystem, simulate } from '../exports/index.ts';
import { programWith } from '../extensions/programs/testing/observed-run.ts';
import { writeTree } from '../platform/testing/temporary-project.ts';
import { createBackend } from '../runner/create-backend.ts';
import { PRELUDE, campaignIn, server } from './testing/small-campaigns.ts';
import type { Case } from './testing/small-campaigns.ts';
import type { ScriptWorld } from '../exports/index.ts';

/* Whatever a definition asks for takes effect. `dev/reasons/` has the results that say that something has not. */

let sandbox: Sandbox;
let logged: string[];
beforeEach(() => {
  sandbox = new Sandbox();
  logged = [];
  vi.spyOn(console, 'warn').mockImplementation((line: string) => logged.push(line));
});
afterEach(() => {
  sandbox.remove();
  vi.restoreAllMocks();
});

const campaignOf = (parts: string, options: Partial<Case>, scenario?: string) =>
  campaignIn(sandbox, parts, options, scenario);

it('the default properties that a system asks for also check the requests of a ready-made workload', async () => {
  const parts =
    "nodes: service.nodes, faults: [], duration: '5s', properties: [answersInTheEnd({ ask: get })], defaultProperties: true";
  const outcomeWith = async (handler: string) =>
    (await campaignOf(parts, { files: { 'app.mjs': server(handler) } })).outcome;
  expect(await outcomeWith('')).toBe('passed');
  expect(await outcomeWith('if (count === 2) status = 500')).toBe('violated');
});

it.each([
  ["...serviceOf(program('./app.mjs', { restartAfter: '1s' }))", 'if (count === 4) null.field'],
  ['...service, defaultProperties: true', 'if (count === 2) status = 500'],
])('fails with the spelling that a warning suggests: %s', async (parts, handler) => {
  const { outcome } = await campaignOf(parts, { files: { 'app.mjs': server(handler) } });
  expect(outcome).toBe('violated');
});

it.each([
  ["'none'", 'passed'],
  ['[]', 'violated'],
])('with faults: %s, a check that mocks never fail is %s', async (faults, expected) => {
  const mock = "httpService({ routes: { 'GET /': () => ({ status: 200 }) } })";
  const check = "always('p', ({ responses }) => responses.every(({ response }) => response.status === 200))";
  const { outcome } = await campaignOf(`...serviceOf(${mock}), faults: ${faults}, properties: [${check}]`, {
    seeds: 6,
  });
  expect(outcome).toBe(expected);
});

it('imposes nothing on a kept scenario', async () => {
  const kept = 'seed: 1\nduration: 1s\nshrunkWith: { simulator: 0123456789abcdef, property: p }';
  const check = "always('p', (world) => world.state('a')?.cuont !== -1)";
  const result = await campaignOf(`...machines, faults: ['restart'], properties: [${check}]`, {}, kept);
  expect(result).toMatchObject({ outcome: 'passed', undecided: '', warnings: '', observed: '' });
});

it.each([
  [-60, 'incomplete', 'tsc && '],
  [-60, 'incomplete', ''],
  [60, 'passed', 'tsc && '],
])('a build whose output is %i s newer than its source is %s after "%s"', async (seconds, expected, step) => {
  const manifest = { scripts: { start: `${step}node built/app.mjs` } };
  const text = "(await import('node:http')).createServer((_, response) => response.end()).listen(80);";
  writeTree(sandbox.directory, { 'package.json': manifest, 'src/app.mts': text, 'built/app.mjs': text });
  const time = Date.now() / 1000 + seconds;
  utimesSync(join(sandbox.directory, 'built/app.mjs'), time, time);
  expect(await campaignOf("...serviceOf(program('npm start'))", {})).toMatchObject({
    outcome: expected,
    warnings: '',
  });
});

it.each([
  [[], 'incomplete'],
  [['--properties', 'it-is-fine'], 'passed'],
])('a search that skips a property, with the options %j, is %s', async (options, expected) => {
  const parts = "...machines, properties: [fine, inTheEnd('it ends', () => false)]";
  writeTree(sandbox.directory, { 'system.ts': `${PRELUDE}\nexport default defineSystem({ ${parts} });` });
  const search = ['explore', '--system', './system.ts', '--jobs', '1', '--json', ...options];
  await sandbox.run(createBackend(sandbox.host()), ...search);
  expect(JSON.parse(sandbox.stdout)).toMatchObject({ verdict: 'complete', outcome: expected });
});

it('a scenario that generates everything has the runs of its system', async () => {
  const parts = "...machines, duration: '5s', recovery: '2s'";
  const hashOf = async (scenario?: string) => {
    await campaignOf(parts, {}, scenario);
    return (JSON.parse(sandbox.stdout) as { readonly hash: string }).hash;
  };
  const alone = await hashOf();
  expect(alone).toHaveLength(16);
  expect(await hashOf('generate: [all]')).toBe(alone);
});

it("a search obeys the system's duplicates", async () => {
  const check = "always('p', (world) => world.state('a')?.count !== 1)";
  const parts = `...machines, network: { duplicate: 0 }, properties: [${check}]`;
  writeTree(sandbox.directory, { 'system.ts': `${PRELUDE}\nexport default defineSystem({ ${parts} });` });
  await sandbox.run(createBackend(sandbox.host()), 'explore', '--system', './system.ts', '--jobs', '1');
  expect(sandbox.stdout).toMatch(/bounds .*(?:0|no) duplicates/);
});

describe('simulate', () => {
  const script = (world: ScriptWorld) => world.sleep('1m');

  it('makes the final checks when the script ends', async () => {
    const properties = [inTheEnd('it ends well', () => false)];
    await expect(simulate(1, script, { properties })).rejects.toThrow('it-ends-well');
  });

  it('rejects an unknown option', async () => {
    await expect(simulate(1, script, { property: [] })).rejects.toThrow("no option 'property'");
  });

  it('logs that it is incomplete, and rejects if that is required', async () => {
    const [options, message] = [{ properties: [always('p', () => null)] }, 'p was never exercised'];
    expect(await simulate(1, script, options)).toMatchObject({ verdict: 'passed', complete: false });
    expect(logged.join()).toContain(message);
    await expect(simulate(1, script, { ...options, requireComplete: true })).rejects.toThrow(message);
  });

  it('takes every duration as text, and then logs nothing', async () => {
    const { virtualMicros, complete } = await simulate(
      1,
      async (world) => {
        await world.start('app', programWith('setInterval(() => {}, 60_000);'));
        await world.inject({ kind: 'slow', target: 'app', latency: ['1ms', '1s'], for: '1m' });
        await world.sleep('0s');
        await world.sleep('1h');
      },
      { timeout: '1h30m' },
    );
    expect({ minutes: Math.floor(virtualMicros / 60e6), complete, logged }).toEqual({
      minutes: 60,
      complete: true,
      logged: [],
    });
  });

  it('warns of a sleep in microseconds', async () => {
    await simulate(1, (world) => world.sleep(500_000));
    expect(logged.join()).toContain("Did you mean '500ms'?");
  });
});

describe('runSystem', () => {
  const fine = always('it is fine', ({ now }) => now >= 0);

  it('says that a program never started', async () => {
    const app = programWith("throw new Error('no settings');", { tolerate: ['settings'] });
    const result = await runSystem(defineSystem({ nodes: { app }, properties: [fine], faults: [] }), 1);
    expect(result).toMatchObject({ verdict: 'passed', complete: false });
    expect(result.undecided.join()).toContain('app');
  });

  it('refuses a process that mutates its state', async () => {
    const a = {
      timers: [],
      start: () => ({ n: 0 }),
      step: (state: object) => Object.assign(state, { n: 1 }),
    };
    const system = defineSystem({ nodes: { a }, requests: { a: ['add'] }, properties: [fine], faults: [] });
    await expect(runSystem(system, 1)).rejects.toThrow('changes a value in place');
  });
});
