import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { FailureRecord, failuresAt } from './failure-record.ts';

it('a record and its excerpts say the truth about each batch that they cover, and cover none that was skipped', async () => {
  const step = fc.record({
    skips: fc.constantFrom(0, 0, 0, 1, 5),
    failed: fc.uniqueArray(fc.nat(900), { maxLength: 3 }),
  });
  const property = fc.property(fc.array(step, { minLength: 1 }), fc.nat(20), (steps, from) => {
    const record = new FailureRecord();
    const truth: (readonly number[] | undefined)[] = [];
    for (const { skips, failed } of steps) {
      truth.length += skips;
      if (skips > 0) record.skipTo(truth.length);
      record.add(truth.length, failed);
      truth.push(failed);
    }
    for (const failures of [record, record.excerpt(from)])
      for (let key = 0; key <= truth.length; key += 1)
        expect(failuresAt(failures, key) ?? truth[key]).toEqual(truth[key]);
    expect(failuresAt(record, truth.length - 1)).toEqual(truth.at(-1));
  });
  await fc.assert(property, { seed: 1 });
});

function largeRecord() {
  const record = new FailureRecord();
  const offsets = Array.from({ length: 1000 }, (_, at) => at);
  for (let key = 0; key < 120; key += 1) record.add(key, offsets);
  return record;
}

it.each([
  { needed: 100, from: 60 },
  { needed: 7, from: 7 },
])(
  'a large record that is needed from the key $needed forgets the failures before $from',
  ({ needed, from }) => {
    const record = largeRecord();
    record.trim(needed);
    expect(failuresAt(record, from - 1)).toBeUndefined();
    expect(failuresAt(record, from)).toHaveLength(1000);
  },
);

it('an excerpt ends where a message is full', () => {
  expect(largeRecord().excerpt(60)).toMatchObject({ from: 60, to: 62 });
});

it('a record keeps the failures from before a gap, which a restart may replay', () => {
  const record = new FailureRecord();
  record.add(0, [1]);
  record.skipTo(5);
  record.add(5, []);
  expect(failuresAt(record, 0)).toEqual([1]);
  expect(failuresAt(record, 1)).toBeUndefined();
});
