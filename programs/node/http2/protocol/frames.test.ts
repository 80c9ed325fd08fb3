import fc from 'fast-check';
import { expect, it } from 'vitest';
import { FrameReader, encodeFrame, headerFrames } from './frames.ts';
import { encodeFields } from './header-block.ts';
import { HeaderDecoder } from './header-decoder.ts';

const MAX_BYTES = 50;
const text = fc.string({ maxLength: 300 }).map((value) => value.replace(/[^ -~]/g, '.'));
const fields = fc.array(fc.record({ name: text, value: text, isSensitive: fc.boolean() }), { maxLength: 5 });

it('decodes headers as they were sent, however the byte stream is split', () => {
  fc.assert(
    fc.property(fields, fc.integer({ min: 1, max: 100 }), (sent, size) => {
      const frames = headerFrames(1, 0, encodeFields(sent), MAX_BYTES);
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

it('reads arbitrary bytes without throwing', () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 60 }), (bytes) => {
      const block = Buffer.from(bytes);
      expect(() => new FrameReader().read(block, MAX_BYTES)).not.toThrow();
    }),
    { seed: 1 },
  );
});
