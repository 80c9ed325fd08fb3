import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Receiver } from './receiver.ts';

const TEXT = 'abcdef';
const steps = fc.array(
  fc.oneof(fc.constantFrom('fin', 'pause', 'resume'), {
    weight: 2,
    arbitrary: fc.tuple(fc.nat(5), fc.integer({ min: 1, max: 4 })),
  }),
  { minLength: 15 },
);

it('delivers the gapless start of the stream and then its end, unless it is paused', async () => {
  await fc.assert(
    fc.property(steps, (all) => {
      const receiver = new Receiver();
      const chunks: string[] = [];
      receiver.reader = { received: (data) => chunks.push(String(data)) > 0, ended: () => chunks.push('.') };
      const arrived = Array.from({ length: TEXT.length + 1 }, () => false);
      let [hasFin, isPaused, read] = [false, false, ''];
      for (const step of all) {
        if (step === 'fin') {
          receiver.acceptFin(TEXT.length);
          hasFin = true;
        } else if (typeof step === 'string') {
          receiver[step]();
          isPaused = step === 'pause';
        } else {
          const [from, to] = [step[0], Math.min(step[0] + step[1], TEXT.length)];
          receiver.accept(from, TEXT.slice(from, to));
          arrived.fill(true, from, to);
        }
        const next = arrived.indexOf(false);
        if (!isPaused) read = hasFin && next === TEXT.length ? `${TEXT}.` : TEXT.slice(0, next);
        expect(chunks.join('')).toEqual(read);
        expect(receiver.nextSequence).toEqual(next);
        expect(receiver.isInOrder(next)).toEqual(!hasFin && !arrived.includes(true, next));
        expect(receiver.isInOrder(next + 1)).toBe(false);
      }
      expect(chunks).not.toContain('');
    }),
    { seed: 1, numRuns: 60 },
  );
});

it.each([
  [32_767, { window: 32_768, accepted: 32_768, announcesRoom: false }],
  [32_768, { window: 32_767, accepted: 32_769, announcesRoom: true }],
  [2 ** 22 - 1, { window: 0, accepted: 2 ** 22, announcesRoom: true }],
  [2 ** 22, { window: 0, accepted: 2 ** 22, announcesRoom: true }],
])('handles one more byte after %i unread ones: %j', (unread, expected) => {
  const receiver = new Receiver();
  expect(receiver.resume()).toBe(false);
  receiver.pause();
  receiver.accept(0, 'x'.repeat(unread));
  receiver.accept(unread, 'x');
  expect({
    window: receiver.window,
    accepted: receiver.nextSequence,
    announcesRoom: receiver.resume(),
  }).toEqual(expected);
});

function withReader() {
  const [receiver, reads] = [new Receiver(), [] as number[]];
  receiver.reader = { received: (data) => reads.push(data.length) > 0, ended() {} };
  return { receiver, reads };
}

it('delivers a segment that fills a gap in one read with those behind it', () => {
  const { receiver, reads } = withReader();

  receiver.accept(2, 'cde');
  receiver.accept(0, 'ab');

  expect(reads).toEqual([5]);
});

it('delivers the segments that have waited in reads of 64 KiB', () => {
  const { receiver, reads } = withReader();

  receiver.pause();
  for (const at of [0, 30_000, 60_000]) receiver.accept(at, 'x'.repeat(30_000));
  receiver.resume();

  expect(reads).toEqual([65_536, 24_464]);
});
