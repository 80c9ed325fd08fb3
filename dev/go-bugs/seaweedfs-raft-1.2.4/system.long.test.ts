import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runSystem } from 'lockstep';
import { afterAll, expect, it } from 'vitest';
import { raftStore } from './system.ts';

const LAUNCHER = join(import.meta.dirname, '../../../cli/launch.mjs');

/** Any change of the scheduler or of the plans gives the seeds other runs, so none is fixed here. */
const MAX_SEED = 60;

const CONFLICTING_LOGS = {
  failure: 'leader-returns | all | A connected majority gets no leader. The shorter log has the later term.',
  reason: 'A voter refuses each log that is shorter than its own.',
};
const REMOVED_LEADER = 'A removed member keeps leading, and the voters get no leader.';

const out = mkdtempSync(join(tmpdir(), 'lockstep-seaweedfs-'));
afterAll(() => rmSync(out, { recursive: true }));

it.each([
  ['conflicting-logs', 'a shorter log has a later term than a longer one'],
  ['removed-leader', REMOVED_LEADER],
])('the stored scenario %s fails', (name, text) => {
  const options = ['--scenario', join(import.meta.dirname, `scenarios/${name}.yaml`), '--out', out];
  const { status, stdout } = spawnSync(process.execPath, [LAUNCHER, 'sim', '--no-shrink', ...options], {
    encoding: 'utf8',
  });

  expect(stdout.replace(/\s+/g, ' ')).toContain(text);
  expect(status).toBe(1);
});

it.each([
  ['conflicting-logs', 'two connected servers have no leader after 40 election timeouts'],
  ['removed-leader', 'the removed server still leads and commits after 40 election timeouts'],
])('the bug %s shows outside the simulation', (name, text) => {
  const { stdout } = spawnSync('go', ['run', './reproduce', name], {
    cwd: import.meta.dirname,
    encoding: 'utf8',
  });

  expect(stdout).toContain(text);
});

it(
  'default seeds find one bug that is accepted, and fail for the other',
  { timeout: 1_200_000 },
  async () => {
    const system = raftStore([CONFLICTING_LOGS]);
    const found = { accepted: false, removedLeader: false };
    for (let seed = 1; seed <= MAX_SEED && !(found.accepted && found.removedLeader); seed += 1) {
      const { violation, accepted } = await runSystem(system, seed);
      found.accepted ||= accepted[0].first !== undefined;
      found.removedLeader ||= violation?.message === REMOVED_LEADER;
    }

    expect(found).toEqual({ accepted: true, removedLeader: true });
  },
);
