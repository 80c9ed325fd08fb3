import { afterEach, beforeEach, expect, it } from 'vitest';
import { FakeBackend, resultOf } from '../../testing/fake-backend.ts';
import { Sandbox } from '../../testing/sandbox.ts';

let sandbox: Sandbox;
const bench = new FakeBackend();

beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
});

it('a campaign with --until-failure ends at the first failed run', async () => {
  bench.outcome = (seed) => resultOf(Number(seed), Number(seed) % 4 === 0);
  expect(await sandbox.run(bench, '--seeds', '1..50', '--until-failure')).toBe(1);
  expect(sandbox.stdout).toMatch(/^VIOLATED {2}chaos: 4 runs \(seeds 1\.\.4\), 1 failure/);
  // A single failure that ended the campaign does not give a failure rate.
  expect(sandbox.stdout).not.toContain('--until-sure');
});

it('a campaign with --until-failure passes if no run fails', async () => {
  bench.outcome = (seed) => resultOf(Number(seed), false);
  expect(await sandbox.run(bench, '--seeds', '1..3', '--until-failure')).toBe(0);
  expect(sandbox.stdout).toMatch(/^PASSED {2}chaos: 3 runs/);
});
