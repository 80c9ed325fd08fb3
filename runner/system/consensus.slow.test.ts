import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../create-backend.ts';

const RAFT = JSON.stringify(join(import.meta.dirname, '../testing/raft-system.ts'));

const scenarioOf = (system: string): string => `name: deposed
summary: a client stays with a leader that is cut off
system: ./${system}.ts
seed: 1
duration: 8s
recovery: 0s
faults:
  - { at: 3s, after: leader-serving, isolate: '@actor' }
requests:
  - { at: 2.5s, node: '@leader', body: { call: set, with: [key1001, value1] } }
  - { at: 6s, node: '@leader', body: { call: set, with: [key1001, value2] } }
  - { at: 7s, node: '@deposed', body: { call: get, with: [key1001] } }
`;

const FILES = {
  'correct.ts': `import { raftSystem } from ${RAFT};\nexport default raftSystem([]);\n`,
  'stale.ts': `import { raftSystem } from ${RAFT};\nexport default raftSystem(['--local-reads']);\n`,
  'correct.yaml': scenarioOf('correct'),
  'stale.yaml': scenarioOf('stale'),
  'searched.ts': `import { always, defineSystem } from 'lockstep';
const a = { timers: [], start: () => ({ role: 'leader', term: 1 }), step: (state) => state };
const consensus = { role: ({ role }) => role, term: ({ term }) => term };
export default defineSystem({ nodes: { a }, consensus, properties: [always('fine', () => true)] });
`,
  'mistaken.ts': `import { defineSystem } from 'lockstep';
const a = { timers: [], start: () => ({ role: 2, term: 1 }), step: (state) => state };
export default defineSystem({ nodes: { a }, consensus: { role: ({ role }) => role, term: ({ term }) => term } });
`,
};

const sandbox = new Sandbox();
for (const [name, text] of Object.entries(FILES)) writeFileSync(join(sandbox.directory, name), text);
afterAll(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);

it.each([
  ['@follower', false],
  ['@learner', true],
])('reports whether the listed removal of %s was never sent', async (member, isUnsent) => {
  const system = JSON.stringify(join(import.meta.dirname, '../../examples/raft-cluster.ts'));
  const text = `name: listed\nsummary: one removal\nsystem: ${system}\nduration: 15s\noperations: [{ at: 12s, remove: '${member}' }]\n`;
  writeFileSync(join(sandbox.directory, 'listed.yaml'), text);
  expect(await run('--scenario', './listed.yaml', '--seed', '1', '--json')).toBe(0);
  expect(sandbox.stdout.includes(`the operation at 12s (remove ${member})`)).toBe(isUnsent);
});

it('passes correct programs whose voters restart before they have saved', async () => {
  expect(await run('--system', './correct.ts', '--seed', '2', '--duration', '8s')).toBe(0);
  expect(sandbox.stdout).toMatch(/✓ leader returns +\d+ failovers? in ≤/);
});

it("finds a deposed leader's local read, and shrinks it to a scenario that fails again", async () => {
  expect(await run('--scenario', './correct.yaml')).toBe(0);
  expect(await run('--scenario', './stale.yaml', '--shrink-for', '1s', '--jobs', '1')).toBe(1);

  const shrunk = 'reports/out/deposed-1/scenario.yaml';
  expect(readFileSync(join(sandbox.directory, shrunk), 'utf8')).toContain('@actor');
  expect(await run('--scenario', shrunk, '--no-shrink')).toBe(1);
  expect(sandbox.stdout).toContain('get("key1001") returns "value1"');
});

it('begins the screen of a stale read with the operations and the leaders, and omits the use of files', async () => {
  expect(await run('--scenario', './stale.yaml', '--no-shrink')).toBe(1);

  const screen = sandbox.stdout.slice(sandbox.stdout.lastIndexOf('VIOLATED')).trimEnd();
  const labels = Array.from(screen.matchAll(/^ {2}([a-z]+) {2,}/gm), ([, label]) => label);
  expect(labels.slice(3, 8)).toEqual(['conflict', 'votes', 'commit', 'history', 'members']);
  expect(screen).toMatch(
    /"value1"\) returns \d+\n.+"value2"\) returns \d+\n.+get\("key1001"\) returns "value1"/,
  );
  expect(screen).not.toMatch(/next\.json|syncs|syncing/);
  expect(screen.split('\n').length).toBeLessThanOrEqual(40);
});

it.each([
  ['--seed', '1'],
  ['--seeds', '1..2'],
])('reports a mistake in the declaration as a usage error, with %s', async (...seeds) => {
  expect(await run('--system', './mistaken.ts', ...seeds, '--jobs', '1')).toBe(2);
  expect(sandbox.stderr).toContain('consensus.role: returns 2 for a');
});

it('names the declared properties that a search skips', async () => {
  await run('explore', '--system', './searched.ts', '--jobs', '1');

  expect(sandbox.stdout).toContain('only seeds check one-leader-per-term, leader-returns');
});
