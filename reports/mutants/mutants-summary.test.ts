import { expect, it } from 'vitest';
import { mutantsDocument } from '../json/mutants-document.ts';
import { mutantsReport } from '../terminal/mutants-report.ts';
import { plainPaint } from '../terminal/paint.ts';
import { titledReports } from '../testing/titled-reports.ts';
import type { MutantsSummary } from './mutants-summary.ts';

const first = { seed: 3, events: 1200, property: 'safe' };
const found = { id: 'found', scenario: 'chaos', summary: 'Votes twice.', share: 0.125, first };
const missed = { ...found, share: 0, first: null };
const SUMMARY: MutantsSummary = {
  seeds: { from: 1, to: 8 },
  realMs: 2000,
  findings: [
    found,
    { ...found, id: 'shrunk', first: { ...first, shrunk: { faults: 1, nodes: 3 } } },
    { ...missed, id: 'open' },
    { ...missed, id: 'unreached', miss: { kind: 'not-reached' } },
    { ...missed, id: 'other', miss: { kind: 'other-property', property: 'no-crash', seed: 2 } },
  ],
};

it('shows found and missed bugs in the terminal', async () => {
  const text = titledReports<[MutantsSummary, boolean]>(
    {
      'Some are missed': [SUMMARY, false],
      'Interrupted, without shrinking': [{ ...SUMMARY, findings: [found], interrupted: true }, false],
      Quiet: [{ ...SUMMARY, findings: [found] }, true],
    },
    ([summary, quiet]) => mutantsReport(summary, quiet, plainPaint),
  );
  await expect(text).toMatchFileSnapshot('../golden/mutants.txt');
});

it('lists found and missed bugs as JSON', () => {
  const caught = {
    scenario: 'chaos',
    found: true,
    property: 'safe',
    firstSeed: 3,
    events: 1200,
    share: 0.125,
  };
  const escaped = { scenario: 'chaos', found: false, share: 0 };
  expect(mutantsDocument(SUMMARY)).toStrictEqual({
    schema: 1,
    seeds: { from: 1, to: 8 },
    mutants: [
      { id: 'found', ...caught },
      { id: 'shrunk', ...caught, shrunkFaults: 1, shrunkNodes: 3 },
      { id: 'open', ...escaped },
      { id: 'unreached', ...escaped, missedBecause: 'not-reached' },
      { id: 'other', ...escaped, missedBecause: 'other-property', otherProperty: 'no-crash' },
    ],
  });
  expect(mutantsDocument({ ...SUMMARY, interrupted: true }).interrupted).toBe(true);
});
