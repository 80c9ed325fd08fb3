import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { availablePorts } from '../../../extensions/live/cluster/available-ports.ts';
import { writeClusterFiles } from '../../../extensions/live/cluster/cluster-files.ts';
import { LongCommand } from '../../../extensions/live/testing/long-command.ts';
import { WebClient } from '../../../extensions/live/testing/web-client.ts';
import { command } from '../../../cli/command.ts';
import { createBackend } from '../../../runner/create-backend.ts';
import { Sandbox } from '../../../cli/testing/sandbox.ts';
import { EXTENSIONS } from '../../../cli/extension-list.ts';

const settings = ['electionTimeout: 1s', 'heartbeatTimeout: 1s', 'leaderLeaseTimeout: 1s'];
const ids = ['ctrl1', 'ctrl2', 'ctrl3'];

let sandbox: Sandbox;
const running = new Map<string, LongCommand>();
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(async () => {
  await Promise.all([...running.values()].map((controller) => controller.end('SIGKILL')));
  sandbox.remove();
});

const recordingOf = (id: string): string => `${id}.jsonl`;

function start(id: string): void {
  const file = (name: string): string => join(sandbox.directory, name);
  const options = ['--config', file(`${id}.yml`), '--record', file(recordingOf(id))];
  running.set(id, new LongCommand('controller', ...options));
}

it(
  'the recordings of controllers replay exactly, even if the leader was killed',
  { timeout: 600_000 },
  async () => {
    const ports = await availablePorts([0, 0, 0, 0, 0, 0]);
    const controllers = ids.map((id, at) => {
      return { id, peerPort: ports[2 * at] ?? 0, webPort: ports[2 * at + 1] ?? 0 };
    });
    await writeClusterFiles(sandbox.directory, { controllers, settings });
    const client = new WebClient(sandbox.directory);
    /** Retries a write until a controller accepts it, and returns that controller's id. */
    const written = async (value: number): Promise<string> => {
      for (;;) {
        for (const { id, webPort } of controllers) {
          const answer = await client.send(webPort, '/store/7', { method: 'PUT', body: String(value) });
          if (answer?.status === 200) return id;
        }
        await sleep(100);
      }
    };
    for (const id of ids) start(id);
    const leader = await written(1);
    await running.get(leader)?.end('SIGKILL');
    await written(2);
    start(leader);
    const { webPort = 0 } = controllers.find(({ id }) => id === leader) ?? {};
    while ((await client.send(webPort, '/members')) === null) await sleep(100);
    for (const controller of running.values()) await controller.end('SIGTERM');

    const host = sandbox.host();
    const files = ids.map(recordingOf);
    const replay = (...options: string[]): Promise<number> =>
      command(['replay-recording', ...files, ...options], host, createBackend(host), EXTENSIONS);
    expect(await replay('--trace')).toBe(0);
    expect(sandbox.stdout).toMatch(new RegExp(`SAME  ${leader}.jsonl: .* \\(2 starts\\)`));

    expect(
      await command(['show', 'reports/out/recording/trace.jsonl', '--text'], host, createBackend(host)),
    ).toBe(0);
    expect(sandbox.stdout).toMatch(/ctrl1 .*receives .* from ctrl2/);

    // Falsify a step, so that it differs from what the controller did.
    const file = join(sandbox.directory, recordingOf('ctrl2'));
    const lines = readFileSync(file, 'utf8').split('\n');
    const falsified = lines.findLastIndex((line) => line.includes('"setTimer"'));
    const line = lines[falsified] ?? '';
    writeFileSync(file, lines.with(falsified, line.replace(/"min":\d+/, '"min":1')).join('\n'));
    expect(await replay()).toBe(3);
    expect(sandbox.stderr).toContain(`ctrl2.jsonl:${falsified + 1}: the controller's behaviour differs`);
  },
);
