import { expect, it } from 'vitest';
import { migrateVersion1, migrateVersion2 } from './migrate-progress.ts';

const migrated = (state: object, options = {}) =>
  migrateVersion1({ options, state: { measures: [], ...state } });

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

it('converts obligations and warnings to claims, and drops those that a run has met', () => {
  const obligations = [
    { id: 'the timer', isMet: true, reason: '', isWarning: true },
    { id: 'the request', isMet: false, reason: 'because it is unsent', needsCampaign: true },
    { id: 'the build', isMet: false, reason: 'because it is old', isFinal: true },
    { id: 'the requests', isMet: false, reason: 'because none is served', isRequired: true },
    { id: 'the login', isMet: false, reason: 'because it got 200', isFailure: true },
  ];
  const remarks = [
    { kind: 'unmet-obligation', key: 'the timer', text: 'the timer is short', runs: 1, firstSeed: 3 },
    { kind: 'backlog', text: 'it has a backlog', runs: 2, firstSeed: 4 },
  ];
  const { state } = migrateVersion2({ state: { evidence: { obligations }, attention: { remarks } } });
  expect(state.claims.map(({ text, severity, scope, isMet }) => [text, severity, scope, isMet])).toEqual([
    ['', undefined, undefined, true],
    ['it has a backlog', undefined, undefined, undefined],
    ['the request, because it is unsent', 'gap', 'campaign', undefined],
    ['the build, because it is old', 'gap', undefined, undefined],
    ['the requests, because none is served', 'untested', 'seeds', undefined],
    ['the login, because it got 200', 'failure', undefined, undefined],
  ]);
});
