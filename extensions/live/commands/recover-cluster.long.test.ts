import { readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { RunningController, availablePorts, writeClusterFiles } from '../../../extensions/live/index.ts';
import { WebClient } from '../../../extensions/live/testing/web-client.ts';
import { command } from '../../../cli/command.ts';
import { createBackend } from '../../../runner/create-backend.ts';
import { Sandbox } from '../../../cli/testing/sandbox.ts';
import { readLiveConfig } from './read-live-config.ts';
import { EXTENSIONS } from '../../../cli/extension-list.ts';

const settings = ['electionTimeout: 500ms', 'heartbeatTimeout: 500ms', 'leaderLeaseTimeout: 500ms'];
const IDS = ['ctrl1', 'ctrl2', 'ctrl3'];

const sandbox = new Sandbox();
const running = new Map<string, RunningController>();
afterEach(async () => {
  await stop(...running.keys());
  sandbox.remove();
});

const soon = <T>(check: () => Promise<T>): Promise<T> => vi.waitFor(check, { timeout: 60_000, interval: 50 });
const file = (name: string): string => join(sandbox.directory, name);
const ctl = (id: string, ...words: string[]): Promise<number> =>
  sandbox.run(createBackend(sandbox.host()), 'ctl', ...words, '--config', `${id}.yml`);

async function start(...ids: readonly string[]): Promise<void> {
  for (const id of ids)
    running.set(id, await RunningController.start(readLiveConfig(`${id}.yml`, sandbox.host()), () => {}));
}

async function stop(...ids: readonly string[]): Promise<void> {
  for (const id of ids) {
    await running.get(id)?.stop();
    running.delete(id);
  }
}

it('controllers are recovered and restored as the manual says', async () => {
  const ports = await availablePorts(IDS.flatMap(() => [0, 0]));
  const controllers = IDS.map((id, at) => ({
    id,
    peerPort: ports[2 * at] ?? 0,
    webPort: ports[2 * at + 1] ?? 0,
  }));
  await writeClusterFiles(sandbox.directory, { controllers, settings });
  const client = new WebClient(sandbox.directory);
  /** Returns the leader's response. */
  const served = (method: string, path: string, body = ''): Promise<Record<string, unknown>> =>
    soon(async () => {
      for (const { webPort } of controllers.filter(({ id }) => running.has(id))) {
        const answer = await client.send(webPort, path, { method, body });
        if (answer?.status === 200) return (answer.json as { data: Record<string, unknown> }).data;
      }
      throw new Error('no leader yet');
    });
  const values = async (): Promise<unknown> => [
    (await served('GET', '/store/1'))['value'],
    (await served('GET', '/store/2'))['value'],
  ];

  await start(...IDS);
  await served('PUT', '/store/1', '11');
  // The leader and both followers.
  for (const id of IDS) expect(await ctl(id, 'backup', `${id}.backup`), sandbox.stderr).toBe(0);
  const backup = readFileSync(file('ctrl1.backup'));
  for (const taken of ['ctrl1.backup', 'ctrl1.yml']) expect(await ctl('ctrl1', 'backup', taken)).toBe(2);
  expect(readFileSync(file('ctrl1.backup'))).toEqual(backup);
  expect(await ctl('ctrl1', 'recover', '--yes')).toBe(2);
  expect(sandbox.stderr).toContain('is in use by process');
  expect(await ctl('ctrl1', 'init')).toBe(2);
  expect(sandbox.stderr).toMatch(/ALREADY_INITIALIZED: .*Keep its data directory/);

  // Two disks are lost. One machine is started empty before the recovery, and the other one comes back after it.
  await stop('ctrl1');
  const { session: lost } = await served('POST', '/sessions');
  await stop('ctrl2', 'ctrl3');
  renameSync(file('ctrl2'), file('ctrl2.old'));
  await start('ctrl1', 'ctrl2');
  await soon(async () => {
    await ctl('ctrl2', 'list');
    expect(sandbox.stdout).toContain('ctrl1');
  });
  await stop('ctrl1');
  expect(await ctl('ctrl1', 'recover')).toBe(2);
  expect(sandbox.stdout).toMatch(
    /term \d+, entry \d+[^]*are lost, even if they were acknowledged[^]*\(ctrl2, ctrl3\)/,
  );
  expect(sandbox.stderr).toContain('nothing was changed');
  for (const [typed, code] of [
    ['no', 2],
    ['yes', 0],
  ] as const) {
    const host = { ...sandbox.host(), prompt: () => Promise.resolve(typed) };
    expect(
      await command(['ctl', 'recover', '--config', 'ctrl1.yml'], host, createBackend(host), EXTENSIONS),
    ).toBe(code);
  }
  await start('ctrl1', 'ctrl3');
  expect(await running.get('ctrl3')?.halted).toMatch(/the recovery of ctrl1 at .* has replaced/);
  await stop('ctrl3');
  await expect(start('ctrl3')).rejects.toThrow(/has replaced/);
  renameSync(file('ctrl3'), file('ctrl3.old'));
  await start('ctrl3');
  await served('PUT', '/store/2', '22');
  expect((await served('POST', '/sessions'))['session']).toBeGreaterThan(Number(lost) + 1_000_000);
  await soon(async () => {
    await ctl('ctrl3', 'list', '--json');
    expect(JSON.parse(sandbox.stdout)).toMatchObject({ data: IDS.map((id) => ({ id, isVoter: true })) });
  });
  expect(await values()).toEqual([11, 22]);

  await stop(...IDS);
  expect(await ctl('ctrl2', 'restore', 'ctrl3.backup', '--yes', '--json'), sandbox.stdout).toBe(0);
  expect(JSON.parse(sandbox.stdout)).toMatchObject({ data: { dropped: ['ctrl1', 'ctrl3'] } });
  expect(sandbox.stderr).toContain('Every write since that backup is lost.');
  await start('ctrl2');
  expect(await values()).toEqual([11, null]);
});
