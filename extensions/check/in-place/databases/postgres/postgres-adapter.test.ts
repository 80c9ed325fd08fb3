import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, it } from 'vitest';
import { encodeMessage, encodeStartupMessage } from '../../../../programs/api/postgres.ts';
import { OpenHub } from '../../testing/open-hub.ts';
import { recordingServer } from '../../testing/recording-server.ts';

const message = (kind: string, body: string): Buffer => encodeMessage({ kind, body: Buffer.from(body) });
const LOGIN = encodeStartupMessage({ user: 'app' });
const [TLS, GSSAPI] = ['0000000804d2162f', '0000000804d21630'].map((hex) => Buffer.from(hex, 'hex'));
const POOLER_ERROR = message('E', 'C08P01\0Mno such database\0\0');
/** Accepts a login, or ends a query without rows. */
const READY = message('Z', 'I');

it.each([
  ['a pooler that rejects the login', [LOGIN], 'N', POOLER_ERROR, false, /^a pooler such as PgBouncer/],
  ['no pooler for a disposable database', [LOGIN], 'N', POOLER_ERROR, true, /^$/],
  ['a login that reaches another database', [LOGIN], 'N', READY, false, /^a login to the copy has reached/],
  ['an unknown authentication', [LOGIN], 'N', message('R', '\0\0\0\u0007'), false, /authentication method/],
  ['a client that insists on TLS', [TLS, message('X', '')], 'S', READY, false, /uses TLS/],
  ['no client that only prefers encryption', [GSSAPI, TLS, LOGIN], 'S', POOLER_ERROR, true, /^$/],
  ['no client of a server without TLS', [TLS, Buffer.from('GET / HTTP/1.1')], 'N', READY, false, /^$/],
])('refuses %s', async (_name, packets, tlsReply, reply, isDisposable, refusal) => {
  const { port } = await recordingServer((socket) =>
    socket.on('data', (data: Buffer) => socket.write(data.equals(TLS) ? tlsReply : reply)),
  );
  const hub = new OpenHub('postgres', port, { isDisposable });
  const client = connect(await hub.port(), '127.0.0.1');
  for (const request of packets.slice(0, -1)) {
    client.write(request);
    expect(String(await once(client, 'data'))).toBe('N');
  }
  client.resume().write(packets.at(-1));
  await once(client, 'close');
  expect(hub.messages.join()).toMatch(refusal);
});
