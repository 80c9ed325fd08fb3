import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../create-backend.ts';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

const run = (...argv: string[]) => sandbox.run(createBackend(sandbox.host()), ...argv);
const write = (name: string, text: string) => writeFileSync(join(sandbox.directory, name), text);
const BRIEF =
  'name: brief\nsummary: brief\nsystem: controllers\ncluster: { nodes: 3 }\nduration: 15s\nrecovery: 5s\n';

it('a single run that does not exercise a required property is incomplete, and says which', async () => {
  write('brief.yaml', `${BRIEF}exercise: [warns-when-leaderless]`);
  expect(await run('--scenario', './brief.yaml', '--seed', '1')).toBe(0);
  expect(sandbox.stdout).toMatch(/^INCOMPLETE[^]*warns-when-leaderless was never exercised/);
  expect(sandbox.stdout).toMatch(/is required: A\s+controller without a leader/);
});

it.each([
  ['10%', true],
  ['1%', false],
])('a required property that a loss of %s rules out is reported first: %s', async (loss, isNoted) => {
  write('brief.yaml', `${BRIEF}network: { loss: ${loss} }\nexercise: [leader-returns]`);
  expect(await run('--scenario', './brief.yaml', '--seed', '1')).toBe(0);
  expect(sandbox.stdout.includes('leader-returns is required, but does not apply with')).toBe(isNoted);
});

it('a stated fault of the cluster that has no target is undecided, without a second warning', async () => {
  write('brief.yaml', `${BRIEF}faults: [{ at: 1ms, crash: '@leader' }, { at: 9s, isolate: ctrl1, for: 1s }]`);
  expect(await run('--scenario', './brief.yaml', '--seed', '1', '--require-complete')).toBe(4);
  expect(sandbox.stdout).toMatch(/^INCOMPLETE[^]*undecided +the fault at 1ms/);
  expect(sandbox.stdout).not.toMatch(/at 9s|planned faults/);
});

it('a documented property that no run with the configuration exercises is undecided', async () => {
  write('ctrl.yaml', 'raft: { warnWhenLeaderlessFor: 4m }');
  expect(await run('--config', './ctrl.yaml', '--seed', '1', '--duration', '2m', '--json')).toBe(0);
  expect(JSON.parse(sandbox.stdout)).toHaveProperty('undecided', [
    expect.stringMatching(/warns-when-leaderless, because no run exercised it/),
  ]);
});

it.each([
  ['join', 4],
  ['serve', 0],
])(
  'a cluster without a spare whose scenario lists the acceptance step %s exits with %i',
  async (step, code) => {
    write('brief.yaml', `${BRIEF}acceptance: [${step}]`);
    expect(await run('--scenario', './brief.yaml', '--seed', '1', '--require-complete')).toBe(code);
    expect(sandbox.stdout.includes(`the step ${step} of the acceptance phase`)).toBe(code === 4);
  },
);
