import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../create-backend.ts';

/** Returns a counter whose rule fails at its first request, and whose promise fails at this count. */
const systemWith = (limit: number): string => `import { always, defineSystem } from 'lockstep';
const rule = always('rule', (world) => (world.state('a') ?? 0) < 1);
export default defineSystem({
  nodes: { a: { timers: [], start: () => 0, step: (count) => count + 1 } },
  requests: { a: ['add'] },
  faults: [],
  properties: [
    { ...rule, properties: rule.properties.map((info) => ({ ...info, tier: 'conformance' })) },
    always('promise', (world) => (world.state('a') ?? 0) < ${limit}),
  ],
});`;

it.each([
  ['promise', 'it breaks later', 2, []],
  ['rule', 'no promise breaks', Infinity, []],
  ['rule', 'the user has selected it', 2, ['--properties', 'rule,promise']],
])('a seed, a campaign and a replay report the %s if %s', async (property, _when, limit, options) => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  writeFileSync(join(sandbox.directory, 'counter.ts'), systemWith(limit));
  const system = ['--system', './counter.ts', '--no-shrink', ...options];
  const replay = ['replay', 'reports/out/counter-1/trace.jsonl'];
  for (const argv of [
    [...system, '--seed', '1', '--trace'],
    replay,
    [...system, '--seeds', '1..1'],
    replay,
  ]) {
    expect(await sandbox.run(createBackend(sandbox.host()), ...argv, '--json')).toBe(1);
    expect(sandbox.stdout).toContain(`"violation":{"property":"${property}"`);
  }
});
