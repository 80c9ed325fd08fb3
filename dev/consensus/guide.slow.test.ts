import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { block, example, timeless, transcript } from '../documents/testing/readme.ts';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

const write = (name: string, text: string) => writeFileSync(join(sandbox.directory, name), text);
const run = (...argv: string[]) => sandbox.run(createBackend(sandbox.host()), ...argv, '--jobs', '1');
const [SYSTEM, SCENARIO] = [block('raft-cluster.ts'), block('two-removals.yaml')];
write('raft-cluster.ts', SYSTEM);

it('the guide shows the example, and its output', async () => {
  const shown = transcript('raft-cluster');

  expect(SYSTEM).toBe(example('raft-cluster.ts'));
  expect(await run('--system', 'raft-cluster.ts', '--seeds', '1..20')).toBe(0);
  expect(timeless(sandbox.stdout).slice(0, shown.length)).toEqual(shown);
});

it('the scenario of the guide passes', async () => {
  write('two-removals.yaml', SCENARIO);

  expect(await run('--scenario', './two-removals.yaml', '--seeds', '1..2')).toBe(0);
  expect(sandbox.stdout).toMatch(/✓ operations succeed +2 operations/);
});

it('our Raft recovers from the plan that leaves hashicorp/raft without a leader', async () => {
  const plan = example('hashicorp-raft/scenarios/no-leader.yaml').replace(/^shrunkWith.*/m, '');
  write('no-leader.yaml', plan.replace('../system.ts', './raft-cluster.ts'));

  expect(await run('--scenario', './no-leader.yaml', '--seeds', '1..10')).toBe(0);
  expect(sandbox.stdout).toMatch(/✓ leader commits +10 times/);
});

it('a failure of the acceptance phase shows its history, and replays', async () => {
  write('broken.ts', SYSTEM.replace("as: 'staging'", "as: 'learner'"));
  write('broken.yaml', SCENARIO.replace('raft-cluster.ts', 'broken.ts'));

  expect(await run('--scenario', './broken.yaml', '--seed', '1', '--no-shrink')).toBe(1);
  expect(sandbox.stdout).toMatch(/history [^]* gets 'addVoter d'[^]*members +a, b, d: follower/);
  await sandbox.run(createBackend(sandbox.host()), 'replay', 'reports/out/two-removals-1/trace.jsonl');
  expect(sandbox.stdout).toContain('Reproduced');
});

it.each([
  ["remove: '@follower'", 'snapshot: a', 'consensus.operations.snapshot'],
  ["remove: '@follower'", 'remove: z', 'a, b, c'],
  ["remove: '@follower'", "remove: '@actor'", '@actor without a state'],
  ['addVoter', 'rejoin', 'consensus.operations.rejoin'],
])('a scenario in which %s is replaced by %s is refused', async (old, wrong, message) => {
  write('wrong.yaml', SCENARIO.replace(old, wrong));

  expect(await run('--scenario', './wrong.yaml', '--seeds', '1..1')).toBe(2);
  expect(sandbox.stderr).toContain(message);
});
