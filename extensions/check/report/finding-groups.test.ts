import { expect, it } from 'vitest';
import { selectReportedCalls } from '../experiments/verdict/calls/reported-calls.ts';
import { call } from '../experiments/verdict/testing/outcomes.ts';
import { plainPaint } from '../../../reports/index.ts';
import type { MajorFinding } from '../check-report.ts';
import { findingOf } from '../search/testing/scripted-search.ts';
import { groupFindings } from './finding-groups.ts';
import { findingLines } from './finding-lines.ts';

/** A finding whose cause is named after its route. It writes each table at a line. */
function findingAt(
  route: string,
  lines: Record<string, number>,
  { mechanism = 'race', createdAt = undefined } = {},
) {
  const calls = Object.entries(lines).map(([table, line]) =>
    call('A', `update ${table} set n = ${route.length}`, {
      stack: line === 0 ? [] : [`a.js:${line}`],
      createdAt,
    }),
  );
  return {
    ...findingOf(`race ${route}`, 60, { defect: { mechanism, tables: [], calls: [] } }),
    calls: selectReportedCalls(calls, () => true),
    subjects: [],
    origin: { name: route, file: '', location: null },
    causeIds: [`${mechanism} in ${route}`],
  } as MajorFinding;
}

it.each([
  ['the same lines', { a: 1, b: 2 }, { c: 1, d: 2 }, {}, 1],
  ['one line and statement', { a: 1 }, { a: 1 }, {}, 1],
  ['only the line of a wrapper', { a: 1 }, { b: 1 }, {}, 2],
  ['one other line', { a: 1, b: 2 }, { a: 1, b: 3 }, {}, 2],
  ['unknown lines', { a: 0, b: 0 }, { a: 0, b: 0 }, {}, 2],
  ['approximate lines', { a: 1, b: 2 }, { a: 1, b: 2 }, { createdAt: null }, 2],
  ['another mechanism', { a: 1, b: 2 }, { a: 1, b: 2 }, { mechanism: 'half-done' }, 2],
])('groups two findings with %s', (_name, first, second, options, groups) => {
  expect(groupFindings([findingAt('PUT /a', first), findingAt('PUT /bb', second, options)])).toHaveLength(
    groups,
  );
});

it('shows the id and the cause of each finding of a group', () => {
  const text = findingLines(findingAt('PUT /a', { a: 1 }), plainPaint, false, [
    findingAt('PUT /b', { a: 1 }),
  ]).join('\n');

  expect(text).toMatch(/other cause +race in PUT \/b\n[^]*id +race PUT \/a\n +other ids +race PUT \/b\n/);
});
