import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { MessageReader, encodeMessage, parseStartupPacket, encodeStartupMessage } from './messages.ts';
import { REQUEST, startupPacket } from './testing/wire-messages.ts';

const message = fc.record({
  kind: fc.constantFrom('Q', 'P', 'D', 'Z'),
  body: fc.uint8Array({ maxLength: 40 }).map((bytes) => Buffer.from(bytes)),
});

it('parses messages from chunks of any size', async () => {
  await fc.assert(
    fc.property(fc.array(message), fc.integer({ min: 1, max: 50 }), (messages, size) => {
      const reader = new MessageReader();
      const found = [];
      let bytes = Buffer.concat(messages.map(encodeMessage));
      while (bytes.length > 0) {
        found.push(...reader.take(bytes.subarray(0, size)));
        bytes = bytes.subarray(size);
      }
      expect(found).toEqual(messages);
    }),
    { seed: 1 },
  );
});

it('the message parsers do not loop forever on arbitrary bytes', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 60 }), (bytes) => {
      const data = Buffer.from(bytes);
      expect(new MessageReader().take(data).length).toBeLessThanOrEqual(data.length / 5);
      const found = parseStartupPacket(data);
      if (found !== null) expect(found.rest.length).toBeLessThanOrEqual(data.length - 8);
    }),
    { seed: 1 },
  );
});

it('detects a client that uses another protocol', () => {
  expect(parseStartupPacket(Buffer.from('GET / HTTP/1.1'))?.packet).toEqual({ kind: 'unknown' });
});

it('reads the settings of a client', () => {
  const settings = { user: 'ann', database: 'shop' };
  const start = encodeStartupMessage(settings);
  expect(parseStartupPacket(start.subarray(0, 20))).toBeNull();
  const rest = Buffer.from('Q');
  expect(parseStartupPacket(Buffer.concat([start, rest]))).toEqual({
    packet: { kind: 'start', settings },
    rest,
  });
});

it.each([
  [startupPacket(REQUEST.cancel, 7), { kind: 'cancel', session: 7 }],
  [startupPacket(REQUEST.tls, 7), { kind: 'tls' }],
  [startupPacket(REQUEST.gssapi), { kind: 'gssapi' }],
  [startupPacket(0x2_0000), { kind: 'unknown' }],
  [Buffer.from('\0\0\0\x07\0\x03\0\0'), { kind: 'unknown' }],
  [Buffer.from('\0\0\0\x0d\0\x03\0\x02a\0b\0c'), { kind: 'start', settings: { a: 'b' } }],
  [encodeStartupMessage({ a: 'x'.repeat(9988) }), { kind: 'start', settings: { a: 'x'.repeat(9988) } }],
  [encodeStartupMessage({ a: 'x'.repeat(9989) }), { kind: 'unknown' }],
])(
  'reads startup packets of version 3 with 8 to 10,000 bytes, and special requests (case %#)',
  (bytes, packet) => {
    expect(parseStartupPacket(bytes)?.packet).toEqual(packet);
  },
);
