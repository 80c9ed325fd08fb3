import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { RunDocument } from '../../../reports/json/run-document.ts';
import { createBackend } from '../../../runner/create-backend.ts';
import { Sandbox } from '../../testing/sandbox.ts';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

/** Runs a scenario of controllers that passes, and returns its summary as one line. */
async function summaryOf(keys: string, ...options: string[]): Promise<string> {
  const scenario = `name: shown\nsummary: a test\nsystem: controllers\nrecovery: 0s\n${keys}`;
  writeFileSync(join(sandbox.directory, 'shown.yaml'), scenario);
  expect(await sandbox.run(createBackend(sandbox.host()), '--scenario', './shown.yaml', ...options)).toBe(0);
  return sandbox.stdout.replace(/\s+/g, ' ');
}

describe.each(['--seed=1', '--seeds=1..1'])('the summary of the cluster with %s', (seeds) => {
  it.each([
    [
      '10s',
      /✓ status convergence .* ≤ 9\.\d+ s \(limit 10\.7 s\).* cannot meet the documented 3 s: .*base_timeout 10 s/,
    ],
    ['1500ms', /✓ status convergence .* \(limit 3 s\)(?!.*cannot meet)/],
  ])('shows the status convergence with a timeout of %s', async (timeout, line) => {
    const keys = `cluster: { nodes: 3, config: { controller: { heartbeat: { base_timeout: ${timeout} } } } }
workload: { clients: 0 }
duration: 30s
faults: [{ at: 15s, crash: '@follower', for: 12s }]`;
    expect(await summaryOf(keys, seeds)).toMatch(line);
  });

  it('counts transfers and snapshots, and gives no tick for membership changes without one', async () => {
    const keys = `cluster: { nodes: 3, config: { raft: { snapshotThreshold: 10, trailingLogs: 2 } } }
workload: { clients: 2, rate: 5/s }
duration: 40s
faults: [{ at: 12s, transfer: {} }, { at: 15s, crash: '@follower', for: 15s }]`;
    const summary = await summaryOf(keys, seeds);
    expect(summary).toContain('happened 1 transfer request, 1 snapshot installed');
    expect(summary).toContain('– membership changes not exercised');
  });

  it("has the balancer's failover time", async () => {
    const keys = `cluster: { nodes: 3 }
balancer: { profile: standard, check: http }
workload: { clients: 0 }
duration: 40s
faults: [{ at: 20s, crash: '@leader', for: 19s }]`;
    expect(await summaryOf(keys, seeds)).toMatch(
      /durations 1 failover: [\d.]+ s.* 1 balancer failover: [\d.]+ s/,
    );
  });

  it('shows the time without a majority apart from the failover', async () => {
    const keys = `cluster: { nodes: 3 }
workload: { clients: 0 }
duration: 100s
faults: [{ at: 20s, partition: [[ctrl1], [ctrl2], [ctrl3]], for: 1m }]`;
    expect(await summaryOf(keys, seeds)).toMatch(
      /1 failover: [\d.]+ m?s.* 1 outage without a majority: 1 min/,
    );
  });

  it('is incomplete, and says why, if no key of the configuration applies', async () => {
    writeFileSync(join(sandbox.directory, 'flat.yaml'), 'raft:\nelectionTimeout: 8s\n');
    const keys = 'cluster: { nodes: 1 }\nworkload: { clients: 0 }\nduration: 10s';
    expect(await summaryOf(keys, seeds, '--config', 'flat.yaml')).toMatch(
      /INCOMPLETE .* undecided your configuration, because .* electionTimeout is outside its section/,
    );
  });

  it('separates deliberate outages', async () => {
    const keys = `cluster: { nodes: 3 }
workload: { clients: 1, rate: 1/s, patience: 3s }
duration: 30s
faults: [{ at: 20s, partition: [[ctrl1], [ctrl2], [ctrl3]], for: 9s }]`;
    expect(await summaryOf(keys, seeds)).toMatch(
      /of \d+ requests served.* exempt: \d+ for lack of a majority/,
    );
  });
});

it('spare nodes are not counted as controllers', async () => {
  const keys = 'cluster: { nodes: 3, spares: 2 }\nworkload: { clients: 0 }\nduration: 1s';
  expect(await summaryOf(keys, '--seed=1')).toContain('3 controllers, 2 spares, 0 clients');
});

describe('a deployment', () => {
  /** ctrl2 returns from its isolation just after ctrl3 has crashed, and believes its leader for a moment. */
  const RETURNS = `cluster: { nodes: 5 }
network: { latency: 50ms }
workload: { clients: 0 }
duration: 50s
faults:
  - { at: 10s, transfer: { to: ctrl1 } }
  - { at: 15s, isolate: ctrl2, for: 20s }
  - { at: 34.7s, crash: ctrl3, for: 10s }`;

  it('has each exemption as an event, whose own duration the summary gives', async () => {
    const summary = await summaryOf(RETURNS, '--seed=1', '--verbose');
    expect(summary).toMatch(/1 exempt after one cut had replaced another \(for (\d+ ms|1\.\d+ s)\)/);
    expect(summary).toMatch(
      /Exemptions 0:35\.\d+ ctrl2 lists ctrl3 as online for .* required: the row is right by 0:37\.7/,
    );
    const { properties } = JSON.parse(await summaryOf(RETURNS, '--seed=1', '--json')) as RunDocument;
    const { excused, exemptions } = properties.find(({ id }) => id === 'converges-in-3s') ?? {};
    expect(exemptions).toEqual([
      expect.objectContaining({
        nodes: ['ctrl2', 'ctrl3'],
        durationMs: excused?.[0]?.longestMs,
        deadlineMs: 37_700,
      }),
    ]);
  });

  it('sends its default workload during a crash on a slow network', async () => {
    const keys = `cluster: { nodes: 3 }
network: { latency: 50ms..250ms }
duration: 1m
faults: [{ at: 20s, crash: '@leader', for: 20s }]`;
    const summary = await summaryOf(
      keys,
      '--seeds=1..3',
      '--set=recovery=20s',
      '--objective=requestsSent.share=100%',
    );
    expect(summary).toMatch(/^PASSED/);
  });

  it('fails its objective if the load does not leave the clients', async () => {
    const keys = 'network: { latency: 200ms }\nworkload: { clients: 1, rate: 30/s }\nduration: 20s';
    expect(await summaryOf(keys, '--seed=1')).toMatch(/\d+ never sent/);
    const strict = [
      '--scenario',
      './shown.yaml',
      '--seed=1',
      '--no-shrink',
      '--objective=requestsSent.share=99%',
    ];
    expect(await sandbox.run(createBackend(sandbox.host()), ...strict)).toBe(1);
  });

  it('is replayed from its file', async () => {
    const replay = () => sandbox.run(createBackend(sandbox.host()), 'replay', './shown.yaml', '--out', 'own');
    await summaryOf('duration: 8s', '--seed=1', '--out=own');
    expect(await replay()).toBe(2);
    expect(sandbox.stderr).toContain('own has no trace of the scenario shown');
    await summaryOf('duration: 8s', '--seed=1', '--out=own', '--trace');
    await summaryOf('duration: 8s', '--seed=2', '--out=own', '--trace');
    expect(await replay()).toBe(0);
    expect(sandbox.stdout).toMatch(/shown-2.trace\.jsonl[^]*every event matches/);
  });

  it('says which promises a run of Raft alone has not tested', async () => {
    writeFileSync(
      join(sandbox.directory, 'raft.yaml'),
      'name: raft\nsummary: a test\nduration: 10s\nrecovery: 0s',
    );
    await sandbox.run(createBackend(sandbox.host()), '--scenario', './raft.yaml', '--seed=1');
    expect(sandbox.stdout.replace(/\s+/g, ' ')).toContain(
      'join validation were not tested, and need system: controllers',
    );
  });
});
