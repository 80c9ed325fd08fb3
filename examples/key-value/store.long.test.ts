import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';

const NAMES = ['a', 'b', 'c'];
const FIRST_PORT = 21_000 + (process.pid % 5_000);

let folder: string;
const running = new Map<string, ChildProcess>();

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'lockstep-store-'));
});
afterEach(async () => {
  await Promise.all([...running.keys()].map((name) => end(name, 'SIGTERM')));
  await rm(folder, { recursive: true });
});

/** Runs a file of the example, as `npx tsx FILE` does. */
function run(file: string, ...argv: readonly string[]): ChildProcess {
  const env = {
    ...process.env,
    MEMBERS: NAMES.map((name, at) => `${name}=localhost:${FIRST_PORT + at}`).join(' '),
    TSX_TSCONFIG_PATH: fileURLToPath(new URL('../../tsconfig.json', import.meta.url)),
  };
  const path = fileURLToPath(new URL(file, import.meta.url));
  const command = ['--import', import.meta.resolve('tsx'), path, ...argv];
  return spawn(process.execPath, command, { cwd: folder, env, stdio: ['ignore', 'pipe', 'inherit'] });
}

async function end(name: string, signal: NodeJS.Signals): Promise<void> {
  const child = running.get(name);
  running.delete(name);
  if (child?.kill(signal) === true) await once(child, 'exit');
}

/** Sends a request to a running member. */
async function ask(name: string, key: string, value?: string): Promise<Response> {
  const url = `http://localhost:${FIRST_PORT + 1000 + NAMES.indexOf(name)}/${key}`;
  return fetch(url, value === undefined ? {} : { method: 'PUT', body: value });
}

it('loses no acknowledged write when the leader is killed and then restarted', async () => {
  expect(await once(run('keys.ts'), 'exit')).toEqual([0, null]);
  let leader = '';
  const start = (name: string, ...flags: string[]): void => {
    const child = run('store.ts', name, ...flags);
    child.stdout?.on('data', (text) => {
      leader = /(\w) leads/.exec(String(text))?.[1] ?? leader;
    });
    running.set(name, child);
  };
  for (const name of NAMES) start(name, '--bootstrap');
  const soon = { timeout: 60_000, interval: 50 };
  await vi.waitFor(async () => {
    expect((await ask('c', 'first', 'one')).status).toBe(204);
  }, soon);

  const written: string[] = [];
  const writers = NAMES.map(async (name) => {
    for (let count = 1; count <= 200; count += 1) {
      const key = `${name}${count}`;
      const answer = await ask(running.has(name) ? name : 'c', key, key).catch(() => null);
      if (answer?.status === 204) written.push(key);
    }
  });
  const killed = leader;
  expect(NAMES).toContain(killed);
  await end(killed, 'SIGKILL');
  await Promise.all(writers);
  expect(written.length).toBeGreaterThan(200);

  start(killed);
  await vi.waitFor(async () => {
    expect((await ask(killed, 'last', 'one')).status).toBe(204);
  }, soon);
  for (const key of written) expect(await (await ask(killed, key)).text()).toBe(key);
  expect(await (await ask(killed, '')).json()).toMatchObject({ voters: NAMES });
});
