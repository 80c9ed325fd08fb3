import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { beforeEach, expect, it } from 'vitest';
import { recordOf } from './records.ts';
import { DamagedStateFile } from './state-file-error.ts';
import { VerifiedRanges, storedRecords } from './stored-records.ts';

let path: string;
beforeEach(() => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-records-'));
  path = join(folder, 'records');
  return () => rmSync(folder, { recursive: true });
});

const files = fc.array(fc.string({ unit: 'binary', maxLength: 30 }).map(recordOf), {
  minLength: 1,
  maxLength: 6,
});
const ranges = fc.array(fc.tuple(fc.nat(300), fc.integer({ min: 1, max: 80 })), { maxLength: 6 });
/** A mask of 0 cuts the file instead of changing a byte. */
const damages = fc.record({
  where: fc.nat(),
  mask: fc.oneof(fc.constant(0), fc.integer({ min: 1, max: 255 })),
});

/** Writes a damaged copy of the content, and returns the first byte that differs. */
function writeDamaged(content: Buffer, { where, mask }: { where: number; mask: number }): number {
  const at = where % content.length;
  writeFileSync(
    path,
    mask === 0 ? content.subarray(0, at) : content.map((byte, i) => (i === at ? byte ^ mask : byte)),
  );
  return at;
}

it('yields the records before a damaged one, and then names the byte at which that one begins', async () => {
  await fc.assert(
    fc.property(files, damages, async (records, damage) => {
      const content = Buffer.concat(records);
      const at = writeDamaged(content, damage);
      const intact = records.filter((_, index) => Buffer.concat(records.slice(0, index + 1)).length <= at);
      const found: Buffer[] = [];
      const read = async () => {
        for await (const record of storedRecords(path, 0, content.length)) found.push(record);
      };
      await expect(read()).rejects.toThrow(new RegExp(`is damaged at byte ${Buffer.concat(intact).length}$`));
      expect(found).toEqual(intact);
    }),
    { seed: 1, numRuns: 60 },
  );
});

it('returns any ranges of an intact file, in any order and at the same time', async () => {
  await fc.assert(
    fc.property(files, ranges, async (records, wanted) => {
      const content = Buffer.concat(records);
      writeFileSync(path, content);
      const reader = new VerifiedRanges(path, content.length);
      const expected = wanted.map(([offset, length]) => content.subarray(offset, offset + length));
      expect(await Promise.all(wanted.map((range) => reader.read(...range)))).toEqual(expected);
      for (const [at, range] of wanted.entries()) expect(await reader.read(...range)).toEqual(expected[at]);
    }),
    { seed: 1, numRuns: 40 },
  );
});

it('a transfer in ranges of any length fails before it has returned a damaged byte', async () => {
  await fc.assert(
    fc.property(files, damages, fc.integer({ min: 5, max: 80 }), async (records, damage, length) => {
      const content = Buffer.concat(records);
      const at = writeDamaged(content, damage);
      const reader = new VerifiedRanges(path, content.length);
      let sent = 0;
      const transfer = async () => {
        while (sent < content.length) sent += (await reader.read(sent, length)).length;
      };
      await expect(transfer()).rejects.toThrow(DamagedStateFile);
      expect(sent).toBeLessThanOrEqual(at);
    }),
    { seed: 1, numRuns: 40 },
  );
});
