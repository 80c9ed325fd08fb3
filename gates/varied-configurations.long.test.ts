import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { run } from '../sim/index.ts';
import { documentedProperties } from './documented-properties.ts';
import * as fc from 'fast-check';

/** Valid configurations, each of which takes some settings far from their defaults. */
const CONFIGURATIONS = [
  ['the defaults', 'raft: { dataDir: /var/lib/raft }'],
  ['short timeouts', 'raft: { electionTimeout: 2100ms, heartbeatTimeout: 700ms, leaderLeaseTimeout: 700ms }'],
  ['long timeouts', 'raft: { electionTimeout: 20s, heartbeatTimeout: 12s, leaderLeaseTimeout: 10s }'],
  ['a tight lease', 'raft: { leaderLeaseTimeout: 750ms, clockDriftBound: 20000ppm }'],
  ['rare heartbeats', 'raft: { heartbeatInterval: 2s }'],
  ['frequent heartbeats', 'raft: { heartbeatInterval: 50ms, voteGuard: timeout }'],
  ['reads by index', 'raft: { reads: read-index, maxPending: 2 }'],
  ['one entry at a time', 'raft: { maxAppendEntries: 1, maxInflight: 1 }'],
  ['large batches', 'raft: { maxAppendEntries: 1024, maxInflight: 1000, snapshotThreshold: 1000000 }'],
  ['a snapshot after each entry', 'raft: { snapshotThreshold: 1, trailingLogs: 0 }'],
  ['one pending request', 'raft: { maxPending: 1 }'],
  ['few sessions', 'raft: { maxSessions: 4 }'],
  ['slow applying', 'raft: { maxApplyBatch: 1, applyDelay: 100ms }'],
  ['a preferred leader', 'raft: { preferredLeader: true, warnWhenLeaderlessFor: 10s }'],
  ['no forwarding', 'controller: { forwarding: false }'],
  [
    'a slow status',
    'controller: { heartbeat: { base_timeout: 15s, interval: 5s }, state_sync_interval: 1m }',
  ],
  [
    'hasty joins',
    'controller: { join: { timeout: 5s, stepTimeout: 700ms, bindTimeout: 1s, reservationTime: 6s } }',
  ],
  [
    'patient joins',
    'controller: { join: { timeout: 2m, stepTimeout: 30s, bindTimeout: 1m, reservationTime: 10m } }',
  ],
  ['early eviction', 'eviction: { after: 4s, minVoters: 1 }'],
  [
    'late eviction',
    'eviction: { after: 30s }\nraft: { reads: read-index }\ncontroller: { forwarding: false }',
  ],
] as const;

const SEEDS = 5;
const LAUNCHER = join(import.meta.dirname, '../cli/launch.mjs');
const directory = mkdtempSync(join(tmpdir(), 'lockstep-configurations-'));
afterAll(() => rmSync(directory, { recursive: true }));

describe.each(CONFIGURATIONS.map(([name, text], index) => ({ name, text, index })))(
  'with $name',
  ({ text, index }) => {
    const config = join(directory, `ctrl-${index}.yaml`);
    writeFileSync(config, text);

    it('default seeds pass their acceptance phase', () => {
      const seeds = `${index * SEEDS + 1}..${(index + 1) * SEEDS}`;
      const options = [
        '--config',
        config,
        '--seeds',
        seeds,
        '--jobs',
        '1',
        '--no-shrink',
        '--out',
        join(directory, 'out'),
      ];
      const { stdout, stderr } = spawnSync(process.execPath, [LAUNCHER, 'sim', ...options], {
        encoding: 'utf8',
      });
      expect(stdout + stderr).toContain('✓ works after faults');
      expect(stdout).not.toContain('FAILED');
    });

    it('the runs of documentedProperties pass theirs', async () => {
      const documented = documentedProperties({ config, nodes: 3 + (index % 3) });
      for (const input of await fc.sample(documented.of, { seed: index, numRuns: 2 })) {
        const { violation, properties } = run(documented.spec(input));
        expect(violation).toBeNull();
        expect(properties.find(({ id }) => id === 'accepts-work')?.status).toBe('held');
      }
    });
  },
);
