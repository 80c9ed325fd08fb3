import { expect, it } from 'vitest';
import { listReport } from './list-report.ts';
import { plainPaint } from './paint.ts';

it('has only the columns that some entry fills', () => {
  const plain = { id: 'a', summary: 'A.', requirements: [] };
  const listings = [
    { subject: 'scenarios', entries: [plain] },
    {
      subject: 'properties',
      entries: [plain, { id: 'b', summary: 'B.', requirements: ['C4'], kind: 'always' }],
    },
    { subject: 'mutants', entries: [] },
  ] as const;
  expect(listReport(listings, plainPaint).map((line) => line.trim().replace(/ +/g, ' '))).toEqual([
    'Scenario Description',
    'a A.',
    '',
    'Property Kind Description For',
    'a A.',
    'b always B. C4',
    '',
    'Mutant',
    'none',
  ]);
});

it('lists a property whose tier has no table of its own', () => {
  const entries = [{ id: 'mine', summary: 'M.', requirements: [], tier: 'conformance' }];
  expect(listReport([{ subject: 'properties', entries }], plainPaint).join('\n')).toContain('mine');
});
