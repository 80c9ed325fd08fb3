import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { Server } from 'node:https';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text as textOf } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { certificateFiles } from '../../../../extensions/programs/testing/certificates.ts';
import { HAPROXY } from '../../../nodes/balancer/testing/haproxy.ts';
import { ENVIRONMENT } from './generated-files.ts';

/** What the real HAProxy does with one server. */
export interface ObservedServer {
  readonly passes: boolean;
  /** The shortest time from the end of a check to the next, rounded to even seconds. */
  readonly interval: number;
  readonly fall: number;
  readonly rise: number;
}

/** What the real HAProxy does with the backend of a generated file. */
export interface ObservedBackend {
  readonly mode: string;
  readonly balance: string;
  readonly leader: ObservedServer;
  readonly follower: ObservedServer;
}

const identity = certificateFiles['certificates/server.pem'];

/** The number of intervals between checks that are awaited for each server. */
const INTERVALS = 2;

/** Runs one HAProxy with all these generated files, in front of mock controllers, and returns its view of each. */
export async function observeBackends(texts: readonly string[]): Promise<readonly ObservedBackend[]> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-haproxy-'));
  const checks = new Map<string, number[]>();
  const mocks = texts.flatMap((_, at) =>
    ['leader', 'follower'].map((role) => {
      const intervals: number[] = [];
      checks.set(`b${at},${role}`, intervals);
      return mockController(role === 'leader', intervals).listen(join(folder, `b${at}-${role}`));
    }),
  );
  const files = [
    `global\n stats socket ${join(folder, 'stats')}\n`,
    ...texts.map((text, at) => text.replaceAll('NAME', `b${at}`).replaceAll('FOLDER', folder)),
  ].flatMap((text, at) => {
    writeFileSync(join(folder, `${at}.cfg`), text);
    return ['-f', join(folder, `${at}.cfg`)];
  });
  const haproxy = spawn(HAPROXY, ['-db', ...files], {
    env: ENVIRONMENT,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const output = textOf(haproxy.stderr);
  try {
    while ([...checks.values()].some((intervals) => intervals.length < INTERVALS)) {
      if (haproxy.exitCode !== null)
        throw new Error(`HAProxy has ended:\n${(await output).match(/.*ALERT.*/g)?.join('\n')}`);
      await sleep(200);
    }
    const field = await statistics(join(folder, 'stats'));
    const serverOf = (row: string): ObservedServer => {
      return {
        passes: field(row, 'check_status').endsWith('OK'),
        interval: 2 * Math.round(Math.min(...(checks.get(row) ?? [])) / 2000),
        fall: Number(field(row, 'check_fall')),
        rise: Number(field(row, 'check_rise')),
      };
    };
    return texts.map((_, at) => ({
      mode: field(`b${at},BACKEND`, 'mode'),
      balance: field(`b${at},BACKEND`, 'algo'),
      leader: serverOf(`b${at},leader`),
      follower: serverOf(`b${at},follower`),
    }));
  } finally {
    haproxy.kill('SIGKILL');
    for (const mock of mocks) mock.close();
    rmSync(folder, { recursive: true });
  }
}

/** Returns a server with OpenZiti's health checks, which appends the milliseconds between its connections to `intervals`. */
function mockController(isLeader: boolean, intervals: number[]): Server {
  let closedAt: number | undefined;
  return createServer({ key: identity, cert: identity }, ({ url = '' }, response) => {
    const { pathname } = new URL(url, 'https://controller');
    const raft = pathname === '/health-checks/controller/raft' ? { isLeader } : undefined;
    const status = pathname.startsWith('/health-checks') ? (raft?.isLeader === false ? 429 : 200) : 404;
    response.writeHead(status).end(JSON.stringify({ data: { healthy: true }, raft }, null, 4));
  }).on('connection', (socket) => {
    if (closedAt !== undefined) intervals.push(performance.now() - closedAt);
    socket.on('close', () => (closedAt = performance.now()));
  });
}

/** Returns a function that looks up a field of `show stat`, in the row that starts with a proxy and a server. */
async function statistics(socket: string): Promise<(row: string, column: string) => string> {
  const connection = connect(socket);
  connection.write('show stat\n');
  const [head = [], ...rows] = (await textOf(connection)).split('\n').map((line) => line.split(','));
  return (row, column) =>
    rows.find(([proxy, server]) => `${proxy},${server}` === row)?.[head.indexOf(column)] ?? '';
}
