import { existsSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { program } from '../runtime/program.ts';
import { simulate } from '../script/simulate.ts';
import { command } from '../../../cli/command.ts';
import { createBackend } from '../../../runner/create-backend.ts';
import { Sandbox } from '../../../cli/testing/sandbox.ts';

const sandbox = new Sandbox();
const host = { ...sandbox.host(), directory: process.cwd() };
let trace = '';

beforeAll(async () => {
  const failed = simulate(7, async (world) => {
    await world.start('server', program('../testing/echo-server.ts'));
    throw new Error('enough');
  });
  const { message } = (await failed.catch((error: unknown) => error)) as Error;
  trace = /All events: (.*)$/.exec(message)?.[1] ?? '';
});

afterAll(() => {
  rmSync(dirname(trace), { recursive: true });
  sandbox.remove();
});

it("replaying a script's trace names the test that repeats the run", async () => {
  expect(await command(['replay', trace], host, createBackend(host))).toBe(2);
  expect(sandbox.stderr).toContain(
    'this run comes from a script, which reproduces it\n' +
      'Run the script again, its seed is 7: npx vitest run extensions/programs/commands/replay-script.test.ts\n',
  );
});

it("a script's trace can be shown as text and as HTML without the script", async () => {
  expect(await command(['show', trace, '--text'], host, createBackend(host))).toBe(0);
  expect(sandbox.stdout).toContain('logs "listening on 8080"');
  expect(await command(['show', trace], host, createBackend(host))).toBe(0);
  expect(sandbox.stdout).toContain('Only a script can reproduce this run');
  expect(existsSync(trace.replace('.jsonl', '.html'))).toBe(true);
});
