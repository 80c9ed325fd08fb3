import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { RunningController, availablePorts, writeClusterFiles } from '../../../extensions/live/index.ts';
import type { LocalController } from '../../../extensions/live/index.ts';
import { WebClient } from '../../../extensions/live/testing/web-client.ts';
import { Sandbox } from '../../../cli/testing/sandbox.ts';
import { readLiveConfig } from './read-live-config.ts';

const settings = ['electionTimeout: 1s', 'heartbeatTimeout: 1s', 'leaderLeaseTimeout: 1s'];
const POLL = { timeout: 60_000, interval: 100 };

const sandbox = new Sandbox();
const running: RunningController[] = [];
const lines: string[] = [];
let controllers: LocalController[];

async function start(at: number) {
  const config = readLiveConfig(`${controllers[at].id}.yml`, sandbox.host());
  const alone = { ...config, seeds: [], discovery: { ...config.discovery, bootstrapExpect: 0 } };
  running.push(await RunningController.start(alone, (line) => lines.push(line)));
}
const stopAll = () => Promise.all(running.splice(0).map((controller) => controller.stop()));
const addressOf = (at: number) => `tls:localhost:${controllers[at].peerPort}`;
const send = (at: number, method: string, path: string, body?: string) =>
  new WebClient(sandbox.directory).send(controllers[at].webPort, path, { method, body });

// ctrl1 adds ctrl2, and refuses ctrl3, which has a cluster of its own.
beforeAll(async () => {
  const ports = await availablePorts([0, 0, 0, 0, 0, 0]);
  controllers = [0, 1, 2].map((at) => ({ id: `ctrl${at + 1}`, webPort: ports[at], peerPort: ports[at + 3] }));
  await writeClusterFiles(sandbox.directory, { controllers, settings });
  for (const at of [0, 1, 2]) await start(at);
  for (const at of [0, 2]) await vi.waitUntil(() => send(at, 'POST', '/init'), POLL);
  const responds = (text: string, ...request: Parameters<typeof send>) =>
    vi.waitUntil(async () => (await send(...request))?.text.includes(text), POLL);
  await responds('"data"', 0, 'POST', `/members?address=${addressOf(1)}`);
  await responds('ALREADY_INITIALIZED', 0, 'POST', `/members?address=${addressOf(2)}`);
  await responds('"data"', 0, 'PATCH', '/members/ctrl2?as=voter');
  await responds('"data"', 1, 'PUT', '/store/7', '5');
}, 120_000);
afterAll(async () => {
  await stopAll();
  sandbox.remove();
});

it.each([
  ['terms and leaders', /INFO raft: \{leader=\[ctrl1\] term=\[\d+\]\} leader known$/],
  [
    'the audit of a status change (S1.4)',
    /INFO status: \{after=\[online\] before=\[\w+\] cause=\[\w+\] controller=\[ctrl2\] .*\} status changed$/,
  ],
  [
    'a passed check of a join',
    /INFO join: \{check=\[network\] controller=\[ctrl2\] .*result=\[passed\]\} join checked$/,
  ],
  [
    'a failed check with its action (S2.6)',
    /WARNING join: \{action=\[.*rename the directory.*\] check=\[state\] controller=\[ctrl3\] .*result=\[refused\]\} join checked$/,
  ],
])('the log has %s', async (_what, pattern) => {
  await expect.poll(() => lines, POLL).toContainEqual(expect.stringMatching(pattern));
});

it('after a full restart, the members know each other from their logs alone', async () => {
  await stopAll();
  for (const id of ['ctrl1', 'ctrl2']) rmSync(join(sandbox.directory, id, 'addresses.json'));
  await start(0);
  const data = [{ addr: addressOf(0) }, { addr: addressOf(1) }];
  await expect.poll(() => send(0, 'GET', '/members'), POLL).toMatchObject({ json: { data } });
  await start(1);
  await expect.poll(() => send(1, 'GET', '/store/7'), POLL).toMatchObject({ json: { data: { value: 5 } } });
});
