import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { changeRecord, readIntactPart, wholeFile } from './state-format.ts';

const SECTOR = 512;

/** The format of a state that is a list with one text. */
const FORMAT = {
  path: 'test.state',
  owner: 'a',
  changes: {
    between: (_before: unknown, after: unknown) => after,
    applyChange: (_before: unknown, change: unknown) => change,
  },
};

/** Returns a file with two appended records, of which the last begins `shift` bytes before the end of a sector. */
function stateFile(shift: number, text: string) {
  const [previous, last] = ['previous é', text].map((each) => changeRecord(null, [each], FORMAT));
  const start = 2 * SECTOR - shift;
  const padding = start - previous.length - wholeFile([''], FORMAT, null).length;
  const first = wholeFile(['x'.repeat(padding)], FORMAT, null);
  return { content: Buffer.concat([first, previous, last]), start, previousStart: first.length };
}

const isDamaged = (content: Buffer) => readIntactPart(content, FORMAT).isDamaged;

it.each([0, 1, 4, 5, 8, 12, 13, 22, 100])(
  'each flipped bit of the last two records is damage, with a sector boundary after %i bytes of the last',
  (shift) => {
    const { content, previousStart } = stateFile(shift, '@ last ');
    const missed: number[] = [];
    for (let bit = 8 * previousStart; bit < 8 * content.length; bit += 1) {
      const flipped = Buffer.from(content);
      flipped[bit >> 3] ^= 1 << (bit % 8);
      if (!isDamaged(flipped)) missed.push(bit);
    }
    expect(missed).toEqual([]);
  },
);

const files = fc
  .tuple(fc.oneof(fc.nat(14), fc.nat(SECTOR)), fc.string({ unit: 'binary' }), fc.nat(80))
  .map(([shift, text, times]) => stateFile(shift, text.repeat(times)));

it('every beginning of a record, with any of its sectors unwritten, is only torn', async () => {
  const lengths = fc.oneof(fc.nat(16), fc.nat(1500), fc.constant(Infinity));
  await fc.assert(
    fc.property(files, lengths, fc.subarray([1, 2, 3, 4]), ({ content, start }, length, unwritten) => {
      const torn = Buffer.from(content.subarray(0, start + length));
      for (const sector of unwritten)
        torn.subarray(Math.max(start, sector * SECTOR), (sector + 1) * SECTOR).fill(0);
      const size = torn.equals(content) ? content.length : start;
      expect(readIntactPart(torn, FORMAT)).toMatchObject({ isDamaged: false, size });
    }),
    { seed: 1, numRuns: 1500 },
  );
});

it('other bytes anywhere in the last two records are damage', async () => {
  const garbage = fc.uint8Array({ min: 1, minLength: 1, maxLength: 40 });
  await fc.assert(
    fc.property(files, fc.nat(), garbage, ({ content, previousStart }, pick, bytes) => {
      const changed = Buffer.from(content);
      Buffer.from(bytes).copy(changed, previousStart + (pick % (content.length - previousStart)));
      expect(isDamaged(changed)).toBe(!changed.equals(content));
    }),
    { seed: 1, numRuns: 1500 },
  );
});

it('a zeroed sector that reaches into the record before the last is damage', () => {
  const { content } = stateFile(-5, 'last');
  expect(isDamaged(content.fill(0, 2 * SECTOR))).toBe(true);
});
