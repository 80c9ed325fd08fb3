import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { writeClusterFiles } from '../../../extensions/live/cluster/cluster-files.ts';
import { LongCommand } from '../../../extensions/live/testing/long-command.ts';
import { availablePorts } from '../../../extensions/live/cluster/available-ports.ts';
import { WebClient } from '../../../extensions/live/testing/web-client.ts';

const LEADER = '/health-checks/controller/raft';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-live-'));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

/** Starts a command that is ended with its test, whatever the test's result. */
function started(...argv: readonly string[]): LongCommand {
  const command = new LongCommand(...argv);
  onTestFinished(async () => {
    await command.end('SIGKILL');
  });
  return command;
}

describe('lockstep controller', () => {
  it('leads a single-node cluster, and continues after kill -9', async () => {
    const [peerPort = 0, webPort = 0] = await availablePorts([0, 0]);
    const settings = ['electionTimeout: 500ms', 'heartbeatTimeout: 500ms', 'leaderLeaseTimeout: 500ms'];
    await writeClusterFiles(folder, { controllers: [{ id: 'ctrl1', peerPort, webPort }], settings });
    const client = new WebClient(folder);
    const leading = async (): Promise<unknown> => {
      for (;;) {
        const answer = await client.send(webPort, LEADER, { anonymous: true });
        if (answer?.status === 200) return answer.json;
        await sleep(100);
      }
    };
    const configuration = join(folder, 'ctrl1.yml');
    const raft = { isLeader: true, isRaftEnabled: true };
    const first = started('controller', '--config', configuration);
    expect(await leading()).toMatchObject({ data: { healthy: true }, raft });
    expect(await first.end('SIGKILL')).toBeNull();

    const second = started('controller', '--config', configuration);
    expect(await leading()).toMatchObject({ raft });
    expect(await client.send(webPort, '/elsewhere')).toMatchObject({ status: 404, json: null });
    second.signal('SIGHUP');
    await vi.waitFor(
      () => {
        expect(second.output).toContain('SIGHUP: reading the certificates');
      },
      { timeout: 60_000, interval: 10 },
    );
    expect(await second.end('SIGTERM')).toBe(0);
    // It bootstrapped only once: the second start found the cluster on its disk.
    expect(first.output.match(/"members.changed".*"index":1,/g)).toHaveLength(1);
    expect(second.output).toMatch(/^.* runs Lockstep .*\n\{.*"members.changed".*"index":1,/);
  });
});

describe('lockstep cluster', () => {
  it('runs three controllers that elect a leader, and leaves nothing behind', async () => {
    const cluster = started('cluster');
    await vi.waitFor(
      () => {
        expect(cluster.output.match(/"state.has_leader"/g)).toHaveLength(3);
      },
      { timeout: 100_000, interval: 100 },
    );
    const [, directory = '', port = ''] =
      /curl --cacert (.*)\/ca.pem https:\/\/localhost:(\d+)/.exec(cluster.output) ?? [];
    const client = new WebClient(directory);
    expect([200, 429]).toContain((await client.send(Number(port), LEADER))?.status);
    expect(await cluster.end('SIGHUP')).toBe(0);
    expect(existsSync(directory)).toBe(false);
    expect(await client.send(Number(port), LEADER)).toBeNull();
  });

  it('exits with 2 and keeps the files once all controllers have stopped', async () => {
    const cluster = started('cluster');
    await vi.waitFor(
      () => {
        expect(cluster.output).toContain('controller --config');
      },
      { timeout: 100_000, interval: 20 },
    );
    const [, directory = ''] = /curl --cacert (.*?)\/ca.pem/.exec(cluster.output) ?? [];
    onTestFinished(() => {
      rmSync(directory, { recursive: true, force: true });
    });
    for (const [, pid] of cluster.output.matchAll(/kill -9 ([1-9]\d*)/g))
      process.kill(Number(pid), 'SIGKILL');
    expect(await cluster.exited()).toBe(2);
    expect(cluster.output).toContain('all controllers have stopped');
    expect(existsSync(join(directory, 'ctrl1.yml'))).toBe(true);
  });
});
