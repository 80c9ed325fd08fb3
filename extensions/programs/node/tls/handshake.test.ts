import { expect, it } from 'vitest';
import { afterHandshake, decodeHandshake, encodeHandshake, isHandshake } from './handshake.ts';

it('recognizes each prefix of a message, and decodes it once it is complete', () => {
  const message = { kind: 'server-finished', tickets: [] } as const;
  const encoded = encodeHandshake(message);
  const stream = Buffer.concat([encoded, Buffer.from('data')]);
  for (let length = 0; length <= stream.length; length += 1) {
    const [bytes, rest] = [stream.subarray(0, length), stream.subarray(encoded.length, length)];
    expect(isHandshake(bytes)).toBe(true);
    expect(decodeHandshake(bytes)).toEqual(length < encoded.length ? null : { message, rest });
    expect(afterHandshake(bytes)).toEqual(rest);
  }
});
