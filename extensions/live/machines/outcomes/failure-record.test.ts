import fc from 'fast-check';
import { expect, it } from 'vitest';
import { FailureRecord, failuresAt } from './failure-record.ts';

it('a record and its excerpts say the truth about each batch that they cover, and cover none that was skipped', () => {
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
  fc.assert(property, { seed: 1 });
});

it('a record forgets its oldest failures, and an excerpt ends where a message is full', () => {
  const record = new FailureRecord();
  const offsets = Array.from({ length: 1000 }, (_, at) => at);
  for (let key = 0; key < 120; key += 1) record.add(key, offsets);
  expect({ from: record.from, to: record.to }).toEqual({ from: 50, to: 120 });
  expect(record.excerpt(60)).toMatchObject({ from: 60, to: 62 });
});
