import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { availablePorts } from '../../../extensions/live/cluster/available-ports.ts';
import { writeClusterFiles } from '../../../extensions/live/cluster/cluster-files.ts';
import { PrometheusMonitor, RunningController } from '../../../extensions/live/index.ts';
import { RELEASE } from '../../../extensions/live/release.ts';
import { WebClient } from '../../../extensions/live/testing/web-client.ts';
import { createBackend } from '../../../runner/create-backend.ts';
import { Sandbox } from '../../../cli/testing/sandbox.ts';
import { readLiveConfig } from './read-live-config.ts';

const settings = [
  'electionTimeout: 1s',
  'heartbeatTimeout: 1s',
  'leaderLeaseTimeout: 1s',
  'snapshotTreshold: 5',
];

const sandbox = new Sandbox();
const running: RunningController[] = [];
const lines: string[] = [];
let webPorts: readonly number[];
let peerPorts: readonly number[];

/** `ctrl1` and `ctrl2` run, and wait for an operator; `ctrl3` does not run. */
beforeAll(async () => {
  const ports = await availablePorts(new Array<number>(6).fill(0));
  webPorts = ports.slice(0, 3);
  peerPorts = ports.slice(3);
  const controllers = peerPorts.map((peerPort, at) => {
    return { id: `ctrl${at + 1}`, webPort: webPorts[at] ?? 0, peerPort };
  });
  await writeClusterFiles(sandbox.directory, { controllers, settings });
  for (const id of ['ctrl1', 'ctrl2']) {
    const place = readLiveConfig(`${id}.yml`, sandbox.host());
    const alone = { ...place, seeds: [], discovery: { ...place.discovery, bootstrapExpect: 0 } };
    running.push(await RunningController.start(alone, (line) => lines.push(line), new PrometheusMonitor()));
  }
});
afterAll(async () => {
  await Promise.all(running.map((controller) => controller.stop()));
  sandbox.remove();
});

/** Sends a `ctl` request to a controller, and returns the exit code. */
const ctl = (config: string, ...words: string[]): Promise<number> =>
  sandbox.run(createBackend(sandbox.host()), 'ctl', ...words, '--config', config);

describe('ctl', () => {
  it('bootstraps a cluster, adds a member, transfers the leadership and removes a member', async () => {
    expect(await ctl('ctrl1.yml', 'init')).toBe(0);
    expect(await ctl('ctrl1.yml', 'init')).toBe(2);
    expect(sandbox.stderr).toContain('ALREADY_INITIALIZED');
    expect(await ctl('ctrl1.yml', 'add', `tls:localhost:${peerPorts[1]}`, '--learner'), sandbox.stderr).toBe(
      0,
    );
    expect(await ctl('ctrl1.yml', 'list')).toBe(0);
    expect(sandbox.stdout).toMatch(/\n +ctrl1 .* yes +yes +yes [^]*\n +ctrl2 .* no +no /);
    expect(sandbox.stdout).toMatch(new RegExp(`Release\n +ctrl1 .* ${RELEASE}\n +ctrl2 `));
    expect(await ctl('ctrl2.yml', 'promote', 'ctrl2'), sandbox.stderr).toBe(0);
    expect(await ctl('ctrl1.yml', 'transfer-leadership', 'ctrl2'), sandbox.stderr).toBe(0);
    expect(await ctl('ctrl1.yml', 'remove', 'ctrl1')).toBe(0);
    expect(await ctl('ctrl2.yml', 'list', '--json')).toBe(0);
    const { data } = JSON.parse(sandbox.stdout) as { data: readonly { id: string; isVoter: boolean }[] };
    expect(data.filter(({ isVoter }) => isVoter).map(({ id }) => id)).toEqual(['ctrl2']);
  });

  it('lists the periods without a leader that the log has ended', async () => {
    const logged = () =>
      lines.flatMap((line) => /duration=\[(\S+)\].*leaderless episode ended/.exec(line)?.[1] ?? []);
    await expect
      .poll(async () => (await ctl('ctrl2.yml', 'leaderless'), sandbox.stdout), { timeout: 20_000 })
      .toMatch(/Start +Duration +Level\n +20\S+Z +\S+ +none/);
    expect(logged()).toContain(/Z +(\S+)/.exec(sandbox.stdout)?.[1]);
  });

  it.each([
    [['add', 'nowhere'], "UNREACHABLE: no controller of this trust domain responded at 'nowhere'"],
    [['add'], 'ctl add takes an address'],
    [['remove'], 'ctl remove takes the id of a member'],
    [['list', 'ctrl1'], 'ctl list takes no controller'],
    [['lst'], "ctl does not know 'lst': did you mean list?"],
    [['remove', 'ctrl2', '--learner'], '--learner is only valid with add'],
    [['list', '--replaces', '7'], '--replaces is only valid with recover and restore'],
  ])('explains why a request is refused: %s', async (words, message) => {
    expect(await ctl('ctrl2.yml', ...words)).toBe(2);
    expect(sandbox.stderr).toContain(message);
  });

  it('says that a controller does not run', async () => {
    expect(await ctl('ctrl3.yml', 'list')).toBe(2);
    expect(sandbox.stderr).toMatch(/the controller of ctrl3.yml does not respond: .*ECONNREFUSED/);
  });
});

it('the log and the metrics have the release of the controller and of its peer', async () => {
  const metrics = await new WebClient(sandbox.directory).send(webPorts[1] ?? 0, '/metrics');
  for (const id of ['ctrl1', 'ctrl2']) {
    expect(metrics?.text).toContain(`lockstep_release_info{member="${id}",release="${RELEASE}"} 1`);
    expect(lines.filter((line) => line.endsWith(`${id} runs Lockstep ${RELEASE}`))).toHaveLength(2);
  }
});

it('a controller logs and counts the connections that it refuses, on both of its ports', async () => {
  for (const port of [webPorts[1], peerPorts[1]]) await fetch(`http://127.0.0.1:${port}/`).catch(() => null);
  const metrics = await new WebClient(sandbox.directory).send(webPorts[1] ?? 0, '/metrics');
  for (const listener of ['web', 'ctrl'])
    expect(metrics?.text).toContain(
      `lockstep_refused_connections_total{listener="${listener}",reason="handshake"} 1`,
    );
  expect(lines.join('\n')).toMatch(/WARNING web: closed a connection from .*: the TLS handshake failed/);
});

it('a controller warns of a misspelt setting at its start, with the time of day', () => {
  expect(lines[0]).toMatch(
    /^\[\d{4}-\d\d-\d\dT[\d:.]{12}Z\] WARNING config: ctrl1.yml:\d+:\d+: .*snapshotTreshold is ignored.*snapshotThreshold/,
  );
});

it('Prometheus metrics are served only to clients with a certificate', async () => {
  const port = webPorts[1] ?? 0;
  const client = new WebClient(sandbox.directory);
  expect(await client.send(port, '/metrics', { anonymous: true })).toMatchObject({ status: 401 });
  const { text = '' } = (await client.send(port, '/metrics')) ?? {};
  expect(text).toMatch(/^lockstep_raft_term [1-9]/m);
  expect(text).toMatch(/^lockstep_save_duration_seconds_count [1-9]/m);
  expect(text).toMatch(/^lockstep_http_request_duration_seconds_count\{method="GET",status="401"\} 1$/m);
  expect(text).toMatch(/^lockstep_certificate_remaining_seconds 777\d{4}$/m);
  expect(text).toMatch(/^process_cpu_seconds_total/m);
});

it('a controller serves with renewed certificates, and rejects clients of the previous authority', async () => {
  const port = webPorts[1] ?? 0;
  const before = new WebClient(sandbox.directory);
  await writeClusterFiles(sandbox.directory, {
    controllers: [{ id: 'ctrl2', peerPort: peerPorts[1] ?? 0, webPort: port }],
  });
  await running[1]?.onSighup();
  const after = new WebClient(sandbox.directory);
  expect(await after.send(port, '/metrics')).toMatchObject({ status: 200 });
  writeFileSync(join(sandbox.directory, 'operator.pem'), before.identity.cert);
  writeFileSync(join(sandbox.directory, 'operator.key'), before.identity.key);
  expect((await new WebClient(sandbox.directory).send(port, '/metrics'))?.status).not.toBe(200);
});
