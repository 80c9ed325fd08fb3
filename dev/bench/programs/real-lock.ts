import { fork } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { mock } from 'node:test';
import { INTERVAL_MS, answer, clientOf } from './lock.ts';

/**
 * The lock service on this machine, as a test would run it without a simulation: `processes` or `fake-timers`. Prints what a request
 * costs once the code is compiled, in JSON. The other roles are those of the processes that it starts.
 */

const CLIENTS = ['ann', 'bob'];
const WARM_UP_REQUESTS = 1_500;
/** So often each client asks: in real time, and with fake timers. */
const REAL_TURNS = 30;
const FAKE_TURNS = 1_500;

const cpuMicros = (): number => process.cpuUsage().user + process.cpuUsage().system;

async function listening(): Promise<string> {
  const server = createServer(answer).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function warmClient(server: string, name: string): Promise<() => Promise<string>> {
  const ask = clientOf(server, name);
  for (let count = 0; count < WARM_UP_REQUESTS; count += 1) await ask();
  return ask;
}

/** `work` makes so many requests of each client. `cpu`: the microseconds that all processes have used. */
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
  const server = await listening();
  const clients = await Promise.all(CLIENTS.map((name) => warmClient(server, name)));
  mock.timers.enable({ apis: ['setInterval', 'Date'] });
  const asked: Promise<string>[] = [];
  for (const ask of clients) setInterval(() => void asked.push(ask()), INTERVAL_MS);
  const work = async (): Promise<void> => {
    for (let turn = 0; turn < FAKE_TURNS; turn += 1) {
      mock.timers.tick(INTERVAL_MS);
      await Promise.all(asked.splice(0));
    }
  };
  await printCost(FAKE_TURNS, () => Promise.resolve(cpuMicros()), work);
}

async function withProcesses(): Promise<void> {
  const started = (...args: string[]): ChildProcess => fork(new URL(import.meta.url), args);
  const said = async (child: ChildProcess): Promise<unknown> =>
    ((await once(child, 'message')) as unknown[])[0];
  const told = (children: readonly ChildProcess[], order: string): Promise<unknown[]> =>
    Promise.all(children.map((child) => (child.send(order), said(child))));
  const server = started('server');
  const address = String(await said(server));
  const clients = CLIENTS.map((name) => started('client', address, name));
  await Promise.all(clients.map(said));
  const cpu = async (): Promise<number> =>
    (await told([server, ...clients], 'cpu')).reduce<number>((sum, micros) => sum + Number(micros), 0);
  await printCost(REAL_TURNS, cpu, () => told(clients, 'work'));
}

/** In a process that was started: says that it is ready, and follows orders until the one that has started it ends. */
function serve(ready: string, work?: () => Promise<void>): void {
  process.on('disconnect', () => process.exit());
  process.on('message', (order) => {
    if (order === 'cpu') process.send?.(cpuMicros());
    else void work?.().then(() => process.send?.('done'));
  });
  process.send?.(ready);
}

const [, , role, address = '', name = ''] = process.argv;
if (role === 'server') serve(await listening());
else if (role === 'client') {
  const ask = await warmClient(address, name);
  serve('ready', async () => {
    for (let turn = 0; turn < REAL_TURNS; turn += 1)
      await Promise.all([ask(), new Promise((resolve) => setTimeout(resolve, INTERVAL_MS))]);
  });
} else {
  await (role === 'processes' ? withProcesses() : withFakeTimers());
  process.stdout.write('\n', () => process.exit());
}
