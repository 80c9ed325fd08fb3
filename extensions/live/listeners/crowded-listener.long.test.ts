import { once } from 'node:events';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { expect, it, onTestFinished, vi } from 'vitest';
import { CALLERS, serverIdentity } from '../identity/testing/callers.ts';
import { WebServer } from '../web/web-server.ts';

const host = '127.0.0.1';
const identity = serverIdentity();
const credentialsOf = (name: string) => CALLERS.find((each) => each.name === name).credentials;

/** Starts a listener that never responds to `/wait`, and responds to `/large` with more than a connection buffers. */
async function listener() {
  const reasons: string[] = [];
  const waiting = { count: 0 };
  const server = await WebServer.listen(
    { host, port: 0 },
    identity,
    ({ url }, closed) => {
      if (url === '/large') {
        closed.addEventListener('abort', () => reasons.push('unread'));
        return Promise.resolve({ status: 200, plain: { type: 'text/plain', text: Buffer.alloc(2 ** 26) } });
      }
      if (url !== '/wait') return Promise.resolve({ status: 200 });
      waiting.count += 1;
      return new Promise(() => {});
    },
    { refused: (reason) => reasons.push(reason), log() {} },
  );
  onTestFinished(() => server.close());
  const { port } = server;
  const plain = () => connect(port, host).on('error', () => {});
  const secure = (credentials = {}) =>
    connectTls({ host, port, rejectUnauthorized: false, ...credentials }).on('error', () => {});
  return { plain, secure, reasons, waiting };
}

async function get(socket: Socket, path = '/'): Promise<string> {
  socket.write(`GET ${path} HTTP/1.1\r\nhost: a\r\n\r\n`);
  return String(await once(socket, 'data'));
}

/** Sends the beginning of a message, and then one more byte each second. */
function drip(socket: Socket, beginning: string | Buffer): Socket {
  socket.write(beginning);
  const timer = setInterval(() => socket.write('a'), 1000);
  return socket.on('close', () => clearInterval(timer));
}

const closed = (socket: Socket) => new Promise((done) => socket.resume().on('close', done));

it('serves a health check at once, although 1,100 connections are silent', async () => {
  const { plain, secure, reasons } = await listener();
  for (let count = 0; count < 1100; count += 50)
    await Promise.all(Array.from({ length: 50 }, () => once(plain().resume(), 'connect')));
  expect(await get(secure())).toContain('200 OK');
  expect(reasons.length).toBeGreaterThanOrEqual(101);
});

it('serves operators and health checks while clients have all their 1,000 connections', async () => {
  const { secure, waiting } = await listener();
  for (let count = 50; count <= 1000; count += 50) {
    for (let each = 0; each < 50; each += 1)
      secure(credentialsOf('a client')).write('GET /wait HTTP/1.1\r\nhost: a\r\n\r\n');
    await vi.waitFor(() => expect(waiting.count).toBe(count), { timeout: 60_000 });
  }
  expect(await get(secure(credentialsOf('an operator')))).toMatch(/200 OK[^]*keep-alive/);
  expect(await get(secure())).toContain('200 OK');
  expect(await get(secure(credentialsOf('a client')))).toMatch(/200 OK[^]*connection: close/);
});

it('closes a connection that stalls in any phase, even if it keeps sending', async () => {
  const { plain, secure, reasons } = await listener();
  const tlsRecordHeader = Buffer.from([22, 3, 1, 16, 0]);
  const client = credentialsOf('a client');
  secure(client).write('GET /large HTTP/1.1\r\nhost: a\r\n\r\n');
  const startedAt = performance.now();
  await Promise.all(
    [
      plain(),
      drip(plain(), tlsRecordHeader),
      secure(),
      drip(secure(), 'GET /'),
      drip(secure(), 'PUT /wait HTTP/1.1\r\nhost: a\r\ncontent-length: 900\r\n\r\n'),
      drip(secure(client), 'PUT /wait HTTP/1.1\r\nhost: a\r\ncontent-length: 900\r\n\r\n'),
    ].map(closed),
  );
  await vi.waitFor(() => expect(reasons).toContain('unread'), { timeout: 60_000 });
  // Node's own limit for a handshake is 120 s.
  expect(performance.now() - startedAt).toBeLessThan(100_000);
  expect(reasons).toContain('timeout');
});
