import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createBackend } from '../../../runner/create-backend.ts';
import { Sandbox } from '../../testing/sandbox.ts';

let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
  sandbox.tickMs = 0;
});
afterEach(() => {
  sandbox.remove();
});

/**
 * Returns the faults that cause the longest wait, if clients send two requests a second and these faults are
 * injected.
 */
async function causeIn(
  example: string,
  requests: readonly object[],
  faults: readonly object[],
): Promise<unknown> {
  const system = fileURLToPath(new URL(`../../../examples/${example}/system.ts`, import.meta.url));
  const asked = Array.from({ length: 40 }, (_, n) => ({
    at: `${n * 500}ms`,
    ...requests[n % requests.length],
  }));
  const scenario = { name: 'mine', summary: 'stated', system, duration: '20s', requests: asked, faults };
  writeFileSync(join(sandbox.directory, 'mine.yaml'), JSON.stringify(scenario));
  const argv = ['explain', './mine.yaml', '--seed', '1', '--json'];
  expect(await sandbox.run(createBackend(sandbox.host()), ...argv)).toBe(0);
  const [longest] = (JSON.parse(sandbox.stdout) as { waits: { parts: { words: string }[] }[] }).waits;
  return longest?.parts.map(({ words }) => words);
}

it('explains why clients of ordinary programs waited', async () => {
  const requests = [
    { node: 'ann', body: { call: 'increment' } },
    { node: 'bob', body: { call: 'increment' } },
  ];
  const faults = [
    { at: '3s', isolate: 'ann', for: '1s' },
    { at: '8s', isolate: 'store', for: '6s' },
    { at: '9s', isolate: 'bob', for: '1s' },
  ];
  expect(await causeIn('counter', requests, faults)).toEqual(['isolate store for 6 s']);
});

it('explains why clients of a service with a database waited', async () => {
  const order = { url: 'http://shop:8080/orders', json: { item: 'chair', customer: 'ann' } };
  const requests = [
    { node: 'ann', body: order },
    { node: 'bob', body: order },
  ];
  const faults = [
    { at: '3s', isolate: 'cem', for: '5s' },
    { at: '8s', isolate: 'db', for: '6s' },
  ];
  expect(await causeIn('shop', requests, faults)).toEqual(['isolate db for 6 s']);
});
