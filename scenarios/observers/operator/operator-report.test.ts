import { describe, expect, it } from 'vitest';
import { passedReport, sampleViolation, violatedReport } from '../../../reports/testing/sample.ts';
import { lateMeasures, sampleMeasures, sampleOperator } from './testing/sample-operator.ts';
import type { ListMoment } from './operator-view.ts';
import { runDocument } from '../../../reports/json/run-document.ts';
import { FailureTimeline } from '../../../reports/failure/failure-timeline.ts';
import { plainVocabulary } from '../../../reports/text/vocabulary.ts';
import { failureReport } from '../../../reports/terminal/failure-report.ts';
import { operatorReport } from './operator-report.ts';
import { columns, wrapped } from '../../../reports/terminal/columns.ts';
import type { ReportText } from '../../../sim/index.ts';
import { plainPaint } from '../../../reports/terminal/paint.ts';
import { runReport } from '../../../reports/terminal/run-tables.ts';
import { patched } from '../../testing/patch.ts';

const layout = { paint: plainPaint, columns, wrapped };
const operator: ReportText = (given, measures) => operatorReport(sampleOperator, measures, given);
const lines = operatorReport(sampleOperator, sampleMeasures, layout);
const text = (told: readonly string[]): string => `${told.join('\n')}\n`;

describe('what an operator would have seen (S1.1, S1.4, S4.2, S4.5)', () => {
  it('shows the controller lists, warnings, leaderless periods, status changes, events, and measures with their bounds', async () => {
    await expect(text(lines)).toMatchFileSnapshot('golden/operator.txt');
  });

  it('fits into 110 columns, except for log lines, which match OpenZiti’s exactly', () => {
    const own = lines.filter((line) => !line.includes('WARNING raft:'));
    expect(Math.max(...own.map((line) => line.length))).toBeLessThanOrEqual(110);
    expect(lines).toContain(`    ${sampleOperator.warnings.shown[0]?.line ?? ''}`);
  });

  it('marks each measure as within its bound, beyond it, or without a bound, and omits those that were not measured', () => {
    const verdictOf = (told: readonly string[], measure: string): string | undefined =>
      told
        .find((line) => line.startsWith(`  ${measure}`))
        ?.split(/ {2,}/)
        .at(-1);
    expect(verdictOf(lines, 'status convergence')).toBe('held');
    expect(verdictOf(lines, 'status accuracy')).toBe('MISSED');
    expect(verdictOf(lines, 'failover')).toBe('reported only');
    expect(verdictOf(lines, 'join')).toBeUndefined();
    const late = operatorReport(sampleOperator, lateMeasures, layout);
    expect(verdictOf(late, 'status convergence')).toBe('MISSED');
  });

  it('says that all listed statuses are correct only if each was checked, and says so if there are no lists', () => {
    const sample = sampleOperator.moments[0];
    const titleOf = (moment: Partial<ListMoment>): string | undefined =>
      operatorReport({ ...sampleOperator, moments: [{ ...sample, ...moment } as ListMoment] }, {}, layout)
        .find((line) => line.includes('before the first fault'))
        ?.split('; ')[1];
    expect(titleOf({})).toBe('every entry is correct');
    expect(titleOf({ unjudged: 1 })).toBe('1 entry not checked (marked with ?), every other is correct');
    expect(titleOf({ unjudged: 9 })).toBe('no entry can be checked (marked with ?)');
    expect(titleOf({ wrong: 2 })).toBe('2 entries wrong (marked with !)');
    expect(titleOf({ lists: [] })).toBe('no running controller lists any other');
  });

  it('says so if the run had nothing to show to an operator', () => {
    const none = { shown: [], total: 0 };
    const view = {
      moments: [],
      warnings: none,
      audit: none,
      causes: {},
      events: {},
      episodes: none,
      bounds: [],
    };
    expect(text(operatorReport(view, {}, layout))).toMatch(
      /Warnings: none\n\n {2}Audit trail: no status was changed\n$/,
    );
  });

  it('appears in the text report of a single observed run, whether it passed or not, but not in JSON', () => {
    const heading = 'What an operator would have seen';
    expect(runReport(passedReport, plainPaint)).not.toContain(heading);
    expect(runReport({ ...passedReport, operator }, plainPaint)).toContain(heading);
    const context = new FailureTimeline(plainVocabulary).context(sampleViolation, []);
    expect(failureReport({ ...violatedReport, operator }, context, plainPaint)).toContain(heading);
    expect(runDocument({ ...passedReport, operator })).toEqual(runDocument(passedReport));
  });
});

it.each([
  [{ 'bounds.0.bound': 2_241 }, /status convergence .* held/],
  [{ 'bounds.1.bound': 8_990 / 9_000 }, /status accuracy .* held/],
  [{ 'bounds.1.bound': null }, /status accuracy [^≥\n]* reported only/],
  [
    { 'moments.0.lists': [...'abcde'].map((name) => ({ observers: [name], rows: [] })) },
    /seen from d\n.*\n {2}and 1 other list/,
  ],
  [{ 'moments.0.lists.0.rows.0.lastConnected': 0 }, /ctrl1 +0:00\.000000/],
  [{ 'audit.shown.0.evidenceAge': 0 }, /observed +0.* old/],
  [{ causes: { sync: 1, observed: 1 }, 'audit.total': 2 }, /2 changes \(observed 1, sync 1\)\n/],
  [{ 'episodes.shown.0.ending': 'stopped' }, /the longest first[^]*\(node stopped\)/],
  [{ 'episodes.shown.0.ending': 'removed' }, /\(node removed\)/],
])('shows a view with %j', (change, expected) => {
  expect(text(operatorReport(patched(sampleOperator, change), sampleMeasures, layout))).toMatch(expected);
});
