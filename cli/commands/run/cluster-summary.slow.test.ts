import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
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
      /– status convergence up to 9\.\d+ s measured; the limit of 3 s does not apply with base_timeout 10 s/,
    ],
    // The follower returns before any list has shown its crash.
    ['1m', /– status convergence up to 12 s measured/],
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
      /of \d+ requests served.* excused: \d+ for lack of a majority/,
    );
  });
});

it('spare nodes are not counted as controllers', async () => {
  const keys = 'cluster: { nodes: 3, spares: 2 }\nworkload: { clients: 0 }\nduration: 1s';
  expect(await summaryOf(keys, '--seed=1')).toContain('3 controllers, 2 spares, 0 clients');
});
