import { once } from 'node:events';
import { Duplex } from 'node:stream';
import { connect } from 'node:tls';
import { expect, it } from 'vitest';
import { afterHandshake, decodeHandshake, encodeHandshake, isHandshake, isRealTls } from './handshake.ts';

it('recognizes each prefix of a message, and decodes it once it is complete', () => {
  const message = { kind: 'server-finished', tickets: [] } as const;
  const encoded = encodeHandshake(message);
  const stream = Buffer.concat([encoded, Buffer.from('data')]);
  for (let length = 0; length <= stream.length; length += 1) {
    const [bytes, rest] = [stream.subarray(0, length), stream.subarray(encoded.length, length)];
    expect(isHandshake(bytes)).toBe(true);
    expect(isRealTls(bytes)).toBe(false);
    expect(decodeHandshake(bytes)).toEqual(length < encoded.length ? null : { message, rest });
    expect(afterHandshake(bytes)).toEqual(rest);
  }
});

it('recognizes the hello and an alert of a real implementation', async () => {
  const socket: Duplex = new Duplex({ read() {}, write: (data) => socket.emit('sent', data) });
  const sent = once(socket, 'sent');
  const client = connect({ socket });
  const [hello] = (await sent) as [Buffer];
  client.destroy();
  expect([hello, Buffer.from([21, 3, 1, 0, 2, 2, 10])].map(isRealTls)).toEqual([true, true]);
});
