import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { SECOND, defineSystem, postgres, program, runSystem } from '../../../exports/index.ts';
import { APPLICATIONS, APPLICATIONS_FOLDER } from './installed.ts';
import { descendantsCpuMs } from './tree-cpu.ts';

/*
 * `application-cost.ts NAME ROUNDS` prints pairs of CPU times in milliseconds, PostgreSQL included: a fault-free run of an installed
 * application, and its start with the same requests in plain Node.
 */

/**
 * A database node that can start a plain PostgreSQL server with its schema, as `check` does for a project's
 * tests.
 */
interface Database {
  testServer(): Promise<{ accept(client: Socket): void; close(): void }>;
}

/** The number of unmeasured runs that compile the application's modules first. */
const WARM_UP_RUNS = 2;
/** The time that a server is given to exit after its run, in milliseconds. */
const SHUTDOWN_MS = 500;
const PORT = 8080;
const NO_TELEMETRY = { NEXT_TELEMETRY_DISABLED: '1', VENDURE_DISABLE_TELEMETRY: 'true' };

const [name = '', rounds = '1'] = process.argv.slice(2);
const cwd = resolve(APPLICATIONS_FOLDER, name, name);
const schema = join(cwd, 'schema.sql');
const db: ReturnType<typeof postgres> & Partial<Database> = postgres(existsSync(schema) ? { schema } : {});
const system = defineSystem({
  nodes: {
    db,
    app: program('npm start', { cwd, env: { ...NO_TELEMETRY, DATABASE_URL: 'postgres://app@db/app' } }),
    client: program(join(cwd, 'client.mjs'), { env: { BASE_URL: `http://app:${PORT}` } }),
  },
  faults: [],
  duration: 20 * SECOND,
});

function totalCpuMs(): number {
  const { user, system: kernel } = process.cpuUsage();
  return (user + kernel) / 1000 + descendantsCpuMs();
}

async function simulatedMs(seed: number): Promise<number> {
  const before = totalCpuMs();
  const { violation } = await runSystem(system, seed);
  if (violation !== null) throw new Error(`${name} fails with seed ${seed}: ${violation.message}`);
  await sleep(SHUTDOWN_MS);
  return totalCpuMs() - before;
}

/**
 * Returns the CPU time of the application and its client in plain Node, in milliseconds. PostgreSQL's
 * start-up and this process, which only forwards connections, are not counted.
 */
async function plainMs(): Promise<number> {
  const database = await db.testServer?.();
  if (database === undefined) throw new Error('PostgreSQL has no test server');
  const proxy = createServer({ noDelay: true }, (client) => database.accept(client.on('error', () => {})));
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const env = {
    BASE_URL: `http://127.0.0.1:${PORT}`,
    DATABASE_URL: `postgres://postgres@127.0.0.1:${(proxy.address() as AddressInfo).port}/postgres`,
    DEADLINE_MS: '300000',
    HOST: '127.0.0.1',
    ...NO_TELEMETRY,
  };
  const node = (args: readonly string[]) =>
    spawn(process.execPath, args, { cwd, env, stdio: ['ignore', 'ignore', 'inherit'] });
  const before = descendantsCpuMs();
  const application = node(APPLICATIONS[name] ?? []);
  const exited = once(application, 'exit');
  try {
    const [code] = (await once(node(['client.mjs']), 'exit')) as [number | null];
    if (code !== 0) throw new Error(`the client of ${name} fails in plain Node`);
    return descendantsCpuMs() - before;
  } finally {
    application.kill('SIGKILL');
    await exited;
    proxy.close();
    database.close();
    await sleep(SHUTDOWN_MS);
  }
}

/** Rejects if the port is in use, because the other server would receive the client's requests. */
async function expectFreePort(): Promise<void> {
  const server = createServer().listen(PORT, '127.0.0.1');
  await once(server, 'listening');
  await once(server.close(), 'close');
}

await expectFreePort();
for (let seed = 1; seed <= WARM_UP_RUNS; seed += 1) await simulatedMs(seed);
const pairs: [number, number][] = [];
for (let round = 1; round <= Number(rounds); round += 1)
  pairs.push([await simulatedMs(WARM_UP_RUNS + round), await plainMs()]);
console.log(JSON.stringify(pairs));
