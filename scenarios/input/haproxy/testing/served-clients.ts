import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { connect as connectHttp2, createSecureServer } from 'node:http2';
import { createServer } from 'node:net';
import type { AddressInfo, Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect, createSecureContext } from 'node:tls';
import { HAPROXY } from '../../../nodes/balancer/testing/haproxy.ts';

const CERTIFICATES = join(import.meta.dirname, '../../../../extensions/programs/testing/certificates');
const [PEM, CA] = [join(CERTIFICATES, 'server.pem'), join(CERTIFICATES, 'authority.pem')];
const identity = readFileSync(PEM);
const secureContext = createSecureContext({ ca: readFileSync(CA) });

/** The status of the leader's response to a client. HAProxy's own responses never have it. */
const SERVED = 202;

/** The number of clients in a row that a leader must serve, so that no balancing over all servers passes. */
const CLIENTS = 6;

/** HAProxy gets this many rounds to find each leader. A round is a little longer than its default `inter`. */
const ROUNDS = 4;
const ROUND_MS = 2300;

/** A longer stall of this process can make the mock controllers miss a check. */
const MAX_STALL_MS = 700;

/** What the real HAProxy does with a file, and the file with its real ports and paths. */
export interface TriedFile {
  readonly text: string;
  /** `refused` is the result of `haproxy -c`. */
  readonly outcome: 'refused' | 'works' | 'fails';
}

/** Runs HAProxy with a generated file in front of three mock controllers, and sends TLS clients as each of them leads. */
export async function tryFile(template: string): Promise<TriedFile> {
  let leader = 0;
  const mocks = [0, 1, 2].map((own) => mockController(() => leader === own));
  const reserved = createServer();
  const servers = [...mocks, createServer((socket) => socket.destroy()), reserved];
  const [PORT1, PORT2, PORT3, DEAD, FRONT = 0] = await Promise.all(servers.map(listen));
  const values: Record<string, unknown> = { PORT1, PORT2, PORT3, DEAD, FRONT, PEM, CA };
  const text = template.replaceAll(/\b(?:PORT\d|DEAD|FRONT|PEM|CA)\b/g, (name) => String(values[name]));
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-haproxy-'));
  const file = join(folder, 'haproxy.cfg');
  writeFileSync(file, text);
  let haproxy = spawn(HAPROXY, ['-c', '-f', file], { stdio: 'ignore' });
  try {
    await once(haproxy, 'exit');
    if (haproxy.exitCode !== 0) return { text, outcome: 'refused' };
    await once(reserved.close(), 'close');
    haproxy = spawn(HAPROXY, ['-db', '-f', file], { stdio: 'ignore' });
    for (; leader < mocks.length; leader += 1)
      if (!(await servesClients(FRONT))) return { text, outcome: 'fails' };
    return { text, outcome: 'works' };
  } finally {
    haproxy.kill('SIGKILL');
    for (const server of servers) server.close();
    rmSync(folder, { recursive: true });
  }
}

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

/** Returns a server with OpenZiti's health checks. Like Go's, it offers HTTP/2, and requires `Host` with HTTP/1.1. */
function mockController(isLeader: () => boolean): Server {
  return createSecureServer(
    { key: identity, cert: identity, allowHTTP1: true },
    ({ url, httpVersion, headers }, response) => {
      const statuses: Record<string, number> = {
        '/health-checks': 200,
        '/health-checks/controller/raft': isLeader() ? 200 : 429,
        '/work': isLeader() ? SERVED : 503,
      };
      const lacksHost = httpVersion === '1.1' && headers.host === undefined;
      response.writeHead(lacksHost ? 400 : (statuses[url] ?? 404)).end('{ "healthy": true }');
    },
  );
}

async function servesClients(port: number): Promise<boolean> {
  for (let round = 0; round < ROUNDS;) {
    const delay = monitorEventLoopDelay({ resolution: 100 });
    delay.enable();
    // All servers are up until their first check.
    await sleep(ROUND_MS);
    let served = 0;
    while (served < CLIENTS && (await statusOf(port, served % 2 === 0)) === SERVED) served += 1;
    delay.disable();
    if (served === CLIENTS) return true;
    if (delay.max / 1e6 < MAX_STALL_MS) round += 1;
  }
  return false;
}

/** Sends one request over a new connection, and returns the status, or undefined if there is no response. */
function statusOf(port: number, offersHttp2: boolean): Promise<number | undefined> {
  const socket = connect({
    host: '127.0.0.1',
    port,
    secureContext,
    ALPNProtocols: offersHttp2 ? ['h2', 'http/1.1'] : ['http/1.1'],
  });
  return new Promise<number | undefined>((resolve) => {
    const fail = (): void => resolve(undefined);
    setTimeout(fail, 3000).unref();
    socket.on('error', fail).on('secureConnect', () => {
      const options = { createConnection: () => socket };
      if (socket.alpnProtocol === 'h2')
        connectHttp2('https://localhost', options)
          .on('error', fail)
          .request({ ':path': '/work' })
          .on('error', fail)
          .on('response', (headers) => setImmediate(resolve, headers[':status']));
      else get({ ...options, path: '/work' }, ({ statusCode }) => resolve(statusCode)).on('error', fail);
    });
  }).finally(() => socket.destroy());
}
