import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { FrameReader, encodeFrame, headerFrames } from './frames.ts';
import { encodeFields } from './header-block.ts';
import { HeaderDecoder } from './header-decoder.ts';

const MAX_BYTES = 50;
const text = fc.string({ maxLength: 300 }).map((value) => value.replace(/[^ -~]/g, '.'));
const fields = fc.array(fc.record({ name: text, value: text, isSensitive: fc.boolean() }), { maxLength: 5 });

it('decodes headers as they were sent, however the byte stream is split', async () => {
  await fc.assert(
    fc.property(fields, fc.integer({ min: 1, max: 100 }), (sent, size) => {
      const frames = headerFrames({ type: 1, flags: 0, stream: 1, payload: encodeFields(sent) }, MAX_BYTES);
      const bytes = Buffer.concat(frames.map(encodeFrame));
      const reader = new FrameReader();
      const read = [];
      for (let at = 0; at < bytes.length; at += size)
        read.push(...(reader.read(bytes.subarray(at, at + size), MAX_BYTES) ?? []));
      expect(read.map(({ payload }) => new HeaderDecoder().decode(payload))).toEqual([sent]);
    }),
    { seed: 1 },
  );
});

it('reads arbitrary bytes without throwing', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 60 }), (bytes) => {
      const block = Buffer.from(bytes);
      expect(() => new FrameReader().read(block, MAX_BYTES)).not.toThrow();
    }),
    { seed: 1 },
  );
});

it('sets the given flags on the first frame of a header block, and END_HEADERS on the last', () => {
  expect(
    headerFrames({ type: 1, flags: 1, stream: 1, payload: Buffer.alloc(2 * MAX_BYTES) }, MAX_BYTES),
  ).toMatchObject([
    { type: 1, flags: 1 },
    { type: 9, flags: 4 },
  ]);
});

it.each([
  [126, '7e'],
  [127, '7f00'],
  [254, '7f7f'],
  [255, '7f8001'],
])('encodes the string length %i as in RFC 7541', (length, prefix) => {
  const sent = [{ name: '', value: 'a'.repeat(length), isSensitive: false }];
  expect(encodeFields(sent).toString('hex')).toBe(`0000${prefix}${'61'.repeat(length)}`);
  expect(new HeaderDecoder().decode(encodeFields(sent))).toEqual(sent);
});
