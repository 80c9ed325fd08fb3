import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../../cli/testing/sandbox.ts';
import { BalancedCluster, CONTROLLERS } from '../../../extensions/live/testing/balanced-cluster.ts';
import { createBackend } from '../../../runner/create-backend.ts';
import { delayingOptions } from '../overload/delay-syncs.ts';
import { distantPort } from './distant-port.ts';

/** Three controllers behind HAProxy in tcp mode, and their load. */
interface Deployment {
  /** Further lines of the backend. */
  readonly lines?: readonly string[];
  /** The one-way latency between HAProxy and the controllers. */
  readonly latencyMs?: number;
  readonly saveMs?: number;
  /** The value of `controller.forwarding`. Default: the file lacks the key. */
  readonly forwarding?: boolean;
  /** Whether the leader hands over after each client's first write. */
  readonly handsOver?: true;
  /** Each client keeps its connection, and begins a write every second. */
  readonly clients: number;
}

const WRITES = 30;
const PAUSE_MS = 1000;
const TIMEOUT_MS = 5000;

/** The time at which the simulated load begins. HAProxy has found the first leader by then. */
const START_MS = 30_000;

/** Returns the times of a client's writes, from the start of the load. */
const timesOf = (client: number, { clients }: Deployment): number[] =>
  Array.from({ length: WRITES }, (_, write) => Math.round(PAUSE_MS * (write + client / clients)));

/** Returns the number of writes that the real cluster serves. A client retries each one until its timeout. */
async function reallyServed(cluster: BalancedCluster, deployment: Deployment): Promise<number> {
  const start = performance.now();
  const elapsed = (): number => performance.now() - start;
  let served = 0;
  const clients = Array.from({ length: deployment.clients }, async (_, client) => {
    const connection = cluster.connect('tcp', TIMEOUT_MS);
    for (const at of timesOf(client, deployment)) {
      await sleep(Math.max(0, at - elapsed()));
      let status = 0;
      for (; status !== 200 && elapsed() < at + TIMEOUT_MS; await sleep(100))
        ({ status } = await connection.send('PUT', '/store/1', '1'));
      if (status === 200) served += 1;
      // Like a simulated client, this one reconnects after it has given up.
      else connection.close();
    }
    connection.close();
  });
  if (deployment.handsOver) await sleep(PAUSE_MS).then(async () => cluster.handOver(await cluster.leader()));
  await Promise.all(clients);
  return served;
}

function scenarioOf(deployment: Deployment): string {
  const { latencyMs = 1, saveMs = 1, clients, handsOver } = deployment;
  const requests = Array.from({ length: clients }, (_, client) =>
    timesOf(client, deployment).map(
      (at) => `{ at: ${START_MS + at}ms, client: client${client + 1}, put: { key: 1, value: ${at + 1} } }`,
    ),
  );
  return `name: deployment
summary: the same load as on the real cluster
system: controllers
network: { latency: 100us..1ms, clientLatency: ${latencyMs}ms }
disk: { latency: ${saveMs}ms }
workload: { clients: ${clients}, rate: 0/s, patience: ${TIMEOUT_MS}ms, attemptTimeout: ${TIMEOUT_MS}ms, backoff: 100ms }
duration: ${START_MS + WRITES * PAUSE_MS + 2 * TIMEOUT_MS}ms
recovery: 0s
properties: [one-leader-per-term]
faults: [${handsOver ? `{ at: ${START_MS + PAUSE_MS}ms, transfer: {} }` : ''}]
requests: [${requests.flat().join(', ')}]`;
}

/** Runs a deployment, and simulates it with the same files. Returns the shares of served writes, and the run's notes. */
async function compare(deployment: Deployment) {
  const { lines = [], latencyMs, saveMs = 0, forwarding, clients } = deployment;
  const sandbox = new Sandbox();
  const ended = new AbortController();
  const path = (name: string): string => join(sandbox.directory, name);
  const cluster = await BalancedCluster.start({
    settings: [],
    lines,
    nodeOptions: (id) => delayingOptions(path(id)),
    edit: (text) =>
      text.replace(
        'controller:\n  forwarding: true',
        forwarding === undefined ? '' : `controller: { forwarding: ${forwarding} }`,
      ),
    ...(latencyMs !== undefined && { relay: (port) => distantPort(port, latencyMs, ended.signal) }),
  });
  onTestFinished(async () => {
    await cluster.stop();
    ended.abort();
    sandbox.remove();
  });
  for (const id of CONTROLLERS) writeFileSync(path(id), String(saveMs));
  // HAProxy needs two checks to mark the leader up.
  await sleep(10_000);
  const real = await reallyServed(cluster, deployment);
  writeFileSync(path('deployment.yaml'), scenarioOf(deployment));
  const files = ['ctrl1.yml', 'tcp.cfg'].flatMap((name) => ['--config', join(cluster.folder, name)]);
  await sandbox.run(
    createBackend(sandbox.host()),
    '--scenario',
    './deployment.yaml',
    '--seed',
    '1',
    '--json',
    ...files,
  );
  const { service } = JSON.parse(sandbox.stdout) as { service: { asked: number; served: number } };
  const total = clients * WRITES;
  expect(service, sandbox.stdout).toMatchObject({ asked: total });
  // Vitest can hide the console of a test that passes.
  process.stdout.write(
    `${JSON.stringify(deployment)}: of ${total} writes, ${real} served, ${service.served} in the simulation\n`,
  );
  return { real: real / total, simulated: service.served / total, notes: sandbox.stderr };
}

describe('real controllers behind the real HAProxy, and the simulation with the same files (S3.3)', () => {
  it.each<[string, boolean, Deployment]>([
    [
      'checks of 1 s at a distance',
      false,
      { clients: 2, latencyMs: 200, lines: ['default-server inter 1s'] },
    ],
    ['checks of 2 s at a distance', true, { clients: 2, latencyMs: 200 }],
    ['slow saves and 40 writes a second', true, { clients: 40, saveMs: 100 }],
    ['a handover with forwarding', true, { clients: 4, handsOver: true, forwarding: true }],
    ['a handover without forwarding', true, { clients: 4, handsOver: true, forwarding: false }],
  ])('serve the same share within 10 points, with %s', async (_name, serves, deployment) => {
    const { real, simulated } = await compare(deployment);
    expect({ real: real > 0.5, simulated: simulated > 0.5 }).toEqual({ real: serves, simulated: serves });
    expect(Math.abs(real - simulated)).toBeLessThanOrEqual(0.1);
  });

  it('differ in a handover if the file omits the key, and the run says why', async () => {
    const { real, simulated, notes } = await compare({ clients: 4, handsOver: true });
    expect(real).toBeLessThan(simulated);
    expect(notes).toContain('forwarding');
  });
});
