import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { LAUNCHER } from '../../cli/process-host.ts';
import { failingSeeds, scenarioNamed } from './testing/first-failure.ts';
import { BUGS, clusterWith, storedText, whyStale } from './testing/stored-scenario.ts';

/** One known bug for replication, and one for each of the four documented properties. */
const SAMPLE = [
  'no-truncate-on-conflict',
  'vote-twice-same-term',
  'static-heartbeat-15s',
  'warning-without-repair',
  'join-not-reserved',
];

const bugNamed = (id: string) => BUGS.find((bug) => bug.id === id) ?? expect.unreachable(id);

it.each(SAMPLE)('the stored scenario of %s fails with the bug, and passes without it', async (id) => {
  const reason = whyStale(bugNamed(id), await clusterWith(id), storedText(id));

  expect(reason, `npm run renew:bugs -- ${id}`).toBeNull();
});

it('a scenario is stale if it passes with the bug, or violates a property that the bug does not name', async () => {
  const bug = bugNamed('vote-twice-same-term');
  const patched = await clusterWith(bug.id);

  expect(whyStale(bug, patched, storedText('static-heartbeat-15s'))).toBe('it passes with the bug');
  expect(whyStale({ ...bug, family: ['record-converges'] }, patched, storedText(bug.id))).toMatch(
    /^the bug does not name /,
  );
});

it('a search does not count the failure of a property that it has not selected', () => {
  const patched = {
    violatedProperty: (_: unknown, seed: number) => (seed === 2 ? 'vote-guard' : 'no-crash'),
  };

  const found = failingSeeds(patched, {
    scenario: scenarioNamed('calm'),
    lastSeed: 3,
    properties: ['vote-guard'],
  });

  expect([...found]).toEqual([{ seed: 2, property: 'vote-guard' }]);
});

it('the command mutants finds a known bug', () => {
  using out = mkdtempDisposableSync(join(tmpdir(), 'lockstep-mutants-'));
  const options = ['--only', 'no-noop', '--seeds', '1..200', '--jobs', '1', '--json'];

  const { stdout } = spawnSync(process.execPath, [LAUNCHER, 'sim', 'mutants', ...options], {
    cwd: out.path,
    encoding: 'utf8',
  });

  expect(JSON.parse(stdout)).toMatchObject({ mutants: [{ id: 'no-noop', found: true }] });
});
