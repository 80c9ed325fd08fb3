import { fork } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { mock } from 'node:test';
import { INTERVAL_MS, handleRequest, clientOf } from './lock.ts';

/**
 * Runs the lock service on this machine, as a test without simulation would, in the role `processes` or
 * `fake-timers`. It prints the cost of a request after warm-up, as JSON. The other roles are for its child
 * processes.
 */

const CLIENTS = ['ann', 'bob'];
const WARM_UP_REQUESTS = 1_500;
/** The number of requests per client in real time. `FAKE_TURNS` is the number with fake timers. */
const REAL_TURNS = 30;
const FAKE_TURNS = 1_500;

const cpuMicros = (): number => process.cpuUsage().user + process.cpuUsage().system;

async function startServer(): Promise<string> {
  const server = createServer(handleRequest).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function warmClient(server: string, name: string): Promise<() => Promise<string>> {
  const sendRequest = clientOf(server, name);
  for (let count = 0; count < WARM_UP_REQUESTS; count += 1) await sendRequest();
  return sendRequest;
}

/**
 * Prints the cost per request of `work`, which sends `turns` requests from each client. `cpu` returns the CPU
 * time of all processes in microseconds.
 */
async function printCost(
  turns: number,
  cpu: () => Promise<number>,
  work: () => Promise<unknown>,
): Promise<void> {
  const [before, start] = [await cpu(), performance.now()];
  await work();
  const requests = turns * CLIENTS.length;
  const realMicros = ((performance.now() - start) * 1000) / requests;
  process.stdout.write(JSON.stringify({ cpuMicros: ((await cpu()) - before) / requests, realMicros }));
}

async function withFakeTimers(): Promise<void> {
  const server = await startServer();
  const clients = await Promise.all(CLIENTS.map((name) => warmClient(server, name)));
  mock.timers.enable({ apis: ['setInterval', 'Date'] });
  const pending: Promise<string>[] = [];
  for (const sendRequest of clients) setInterval(() => void pending.push(sendRequest()), INTERVAL_MS);
  const work = async (): Promise<void> => {
    for (let turn = 0; turn < FAKE_TURNS; turn += 1) {
      mock.timers.tick(INTERVAL_MS);
      await Promise.all(pending.splice(0));
    }
  };
  await printCost(FAKE_TURNS, () => Promise.resolve(cpuMicros()), work);
}

async function withProcesses(): Promise<void> {
  const startChild = (...args: string[]): ChildProcess => fork(new URL(import.meta.url), args);
  const nextMessage = async (child: ChildProcess): Promise<unknown> =>
    ((await once(child, 'message')) as unknown[])[0];
  const sendToAll = (children: readonly ChildProcess[], command: string): Promise<unknown[]> =>
    Promise.all(children.map((child) => (child.send(command), nextMessage(child))));
  const server = startChild('server');
  const address = String(await nextMessage(server));
  const clients = CLIENTS.map((name) => startChild('client', address, name));
  await Promise.all(clients.map(nextMessage));
  const cpu = async (): Promise<number> =>
    (await sendToAll([server, ...clients], 'cpu')).reduce<number>((sum, micros) => sum + Number(micros), 0);
  await printCost(REAL_TURNS, cpu, () => sendToAll(clients, 'work'));
}

/**
 * Runs in a child process: reports that it is ready, and executes the parent's commands until the parent
 * exits.
 */
function serve(ready: string, work?: () => Promise<void>): void {
  process.on('disconnect', () => process.exit());
  process.on('message', (command) => {
    if (command === 'cpu') process.send?.(cpuMicros());
    else void work?.().then(() => process.send?.('done'));
  });
  process.send?.(ready);
}

const [, , role, address = '', name = ''] = process.argv;
if (role === 'server') serve(await startServer());
else if (role === 'client') {
  const sendRequest = await warmClient(address, name);
  serve('ready', async () => {
    for (let turn = 0; turn < REAL_TURNS; turn += 1)
      await Promise.all([sendRequest(), new Promise((resolve) => setTimeout(resolve, INTERVAL_MS))]);
  });
} else {
  await (role === 'processes' ? withProcesses() : withFakeTimers());
  process.stdout.write('\n', () => process.exit());
}
