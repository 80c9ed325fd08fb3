import { expect, it } from 'vitest';
import { migrateProgress } from './migrate-progress.ts';

const migrated = (state: object, options = {}) =>
  migrateProgress({ options, state: { measures: [], ...state } });

it('renames the option that ends a campaign once its coverage is reached', () => {
  expect(migrated({}, { '--until-covered': 'given' }).options).toEqual({ '--until-reached': 'given' });
});

it('does not claim that no fault was injected if the faults were not counted', () => {
  expect(migrated({}).state).toMatchObject({ injected: null, attention: { refused: [] }, routineRuns: 0 });
});

it('keeps the sum of a measure, and its parts if it has them', () => {
  const measures = [
    ['a', { sum: 3 }],
    ['b', { sum: 3, sumParts: [1, 2] }],
  ];
  expect(migrated({ measures }).state.measures).toEqual([
    ['a', { sumParts: [3] }],
    ['b', { sumParts: [1, 2] }],
  ]);
});

it('gives each failed request a cause, including those that never arrived', () => {
  const expected = {
    asked: 9,
    served: 3,
    excluded: { pending: 1, neverArrived: 2 },
    failures: [{ reason: 'BUSY', times: 3 }],
  };
  const { totals } = migrated({ totals: { expectedService: { expected, inOutages: {} } } }).state;
  expect(totals.expectedService?.expected.excluded).toEqual({ pending: 1 });
  expect(totals.expectedService?.expected.causes).toEqual([
    { cause: '× BUSY', times: 3 },
    { cause: 'before reaching a server', times: 2 },
  ]);
});
