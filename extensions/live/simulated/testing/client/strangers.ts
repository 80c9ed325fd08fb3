import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { Agent } from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect as connectTls } from 'node:tls';
import { send } from '../api-client.ts';
import { AUTHORITY, CERTIFICATES } from '../certificates.generated.ts';
import { check } from '../observations.ts';

/** Connections without a certificate that never complete a request. */
export interface Crowd {
  readonly host: string;
  readonly port: number;
  readonly size: number;
  /** Whether they send nothing, or complete the TLS handshake and then send a request one byte a second. */
  readonly behaviour: 'silent' | 'slow';
}

/** More than the manual's deadlines for a handshake and for a request's headers together. */
const CLOSED_MS = 17_000;
/** The time after which the connections have arrived, and before any deadline has passed. */
const ARRIVED_MS = 2_000;

/** Sends `data` every second for as long as a connection is open. */
function repeat(socket: Socket, data: string): Socket {
  const timer = setInterval(() => socket.write(data), 1000);
  return socket.on('close', () => clearInterval(timer));
}

/** Fills a port with strangers, and checks that others are still served, and that the strangers are disconnected. */
export async function crowd({ host, port, size, behaviour }: Crowd): Promise<void> {
  const open = (): Socket =>
    behaviour === 'silent' ? connect(port, host) : repeat(connectTls({ host, port, ca: AUTHORITY }), 'A');
  const sockets = Array.from({ length: size }, () =>
    open()
      .on('error', () => {})
      .resume(),
  );
  const late = sleep(CLOSED_MS);
  await sleep(ARRIVED_MS);
  const strangers = `${size} ${behaviour} connections to ${host}:${port}`;
  for (const [route, identity] of [
    ['GET /raft-checks', {}],
    ['GET /members', CERTIFICATES['operator']],
  ] as const) {
    const { status, text } = await send(host, route, { agent: new Agent({ ca: AUTHORITY, ...identity }) });
    check('strangers-keep-nobody-out', status !== 0, `${route} fails beside ${strangers}: ${text}`);
  }
  await late;
  const left = sockets.filter(({ destroyed }) => !destroyed);
  check(
    'strangers-are-disconnected',
    left.length === 0,
    `${left.length} of ${strangers} are open after ${CLOSED_MS} ms`,
  );
  for (const socket of left) socket.destroy();
}
