import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { FrameReader, encodeFrame } from './frames.ts';

it('reads the same frames wherever the stream is split', async () => {
  const frame = fc.record({
    header: fc.array(fc.string({ unit: 'grapheme' })),
    body: fc.uint8Array().map((bytes) => Buffer.from(bytes)),
  });
  await fc.assert(
    fc.property(fc.array(frame), fc.integer({ min: 1, max: 40 }), (frames, size) => {
      const stream = Buffer.concat(frames.map(({ header, body }) => encodeFrame(header, body)));
      const reader = new FrameReader();
      const chunks = Array.from({ length: Math.ceil(stream.length / size) }, (_, at) =>
        stream.subarray(at * size, (at + 1) * size),
      );
      expect(chunks.flatMap((chunk) => reader.take(chunk))).toEqual(frames);
    }),
    { seed: 1 },
  );
});
