import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';
import { discardMail } from '../../../programs/services/smtp/mail-sink.ts';

/** A server on a free loopback port for one test, which keeps what it receives. By default, it accepts mail. */
export async function recordingServer(
  serve = discardMail,
): Promise<{ readonly port: number; count(this: void, text: string): number }> {
  let received = '';
  const server = createServer((socket) => {
    socket.on('error', () => undefined).on('data', (data) => (received += String(data)));
    serve(socket);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { port: (server.address() as AddressInfo).port, count: (text) => received.split(text).length - 1 };
}
