import { describe, expect, it } from 'vitest';
import { FailureTimeline } from '../failure/failure-timeline.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { passedReport, sampleViolation, violatedReport } from '../testing/sample.ts';
import { failureReport } from './failure-report.ts';
import { runDocument } from '../json/run-document.ts';
import { colourPaint, plainPaint } from './paint.ts';
import { runReport, verdictLine } from './run-tables.ts';

const golden = (name: string): string => `../golden/${name}.txt`;
const text = (lines: readonly string[]): string => `${lines.join('\n')}\n`;

describe('the report of a passing run', () => {
  it('shows the verdict, the properties, the event counts, the measures and the speed', async () => {
    await expect(text(runReport(passedReport, plainPaint))).toMatchFileSnapshot(golden('run-passed'));
  });

  it('fits into 100 columns', () => {
    const widest = Math.max(...runReport(passedReport, plainPaint).map((line) => line.length));
    expect(widest).toBeLessThanOrEqual(100);
  });

  it('reads the same in colours once the escapes are taken away', () => {
    const coloured = text(runReport(passedReport, colourPaint));
    const escapes = new RegExp(`${String.fromCharCode(27)}\\[\\d+m`, 'g');
    expect(coloured).not.toBe(text(runReport(passedReport, plainPaint)));
    expect(coloured.replace(escapes, '')).toBe(text(runReport(passedReport, plainPaint)));
  });

  it('says that the run stalled, and what it is waiting for', () => {
    const result = { ...passedReport.result, stalled: true, waitingFor: 'client1: an answer' } as const;
    const lines = text(runReport({ ...passedReport, result }, plainPaint));
    expect(lines).toMatch(/stuck +no progress: the run ended early\n +waits for +client1: an answer/);
  });

  it('reports the skipped parts of the scenario, in the JSON output too', () => {
    const isolation = { at: 20_000_000, fault: { kind: 'isolate', node: 'ctrl6' } } as const;
    const request = { at: 30_000_000, node: 'client9', body: {} };
    const plan = {
      ...passedReport.plan,
      skipped: [
        { what: isolation, why: 'absent' },
        { what: request, why: 'late' },
      ],
    } as const;
    const report = { ...passedReport, plan };
    const context = new FailureTimeline(plainVocabulary).context(sampleViolation, []);
    const said = [
      'isolate ctrl6 at 20 s (this run has no such node)',
      'a request to client9 at 30 s (the run has ended by then)',
    ];
    for (const lines of [
      runReport(report, plainPaint),
      failureReport({ ...violatedReport, plan }, context, plainPaint),
    ]) {
      const words = lines.join(' ').replace(/\s+/g, ' ');
      expect(words).toContain(`skipped ${said.join('; ')}`);
    }
    expect(runDocument(report).plan).toEqual({ faults: 1, skipped: 2 });
  });

  it('says so if there were no faults', () => {
    const counts = { ...passedReport.result.counts, faults: {} };
    const calm = { ...passedReport, result: { ...passedReport.result, counts, measures: {} } };
    expect(text(runReport(calm, plainPaint))).toMatch(/faults +none/);
  });
});

describe('the verdict in one line', () => {
  it('names run and hash when nothing was violated', () => {
    expect(verdictLine(passedReport, plainPaint)).toBe('passed  chaos, seed 42  hash 00c0ffee12345678');
  });

  it('names the property if one was violated', () => {
    expect(verdictLine(violatedReport, plainPaint)).toBe(
      'violated  chaos, seed two words  one-leader-per-term: Term 7 has two leaders: ctrl1 and ctrl3.',
    );
  });
});

const account = () => ({ sections: [], facts: { leader: [['a', 'b']], empty: [] } });
const attempts = [
  { kind: 'requests', tried: 1, succeeded: 0, failures: [{ reason: '500', first: '', times: 1 }] },
];

it.each<[object, RegExp, string[] | null]>([
  [{ clientNodes: 2 }, /\d nodes, \d clients/g, ['3 nodes, 6 clients']],
  [{ attempts }, /^incomplete(?= {2}chaos)/gim, ['INCOMPLETE', 'incomplete']],
  [
    { requiredOfCampaign: ['lease-sound', 'log-matching'] },
    /also exercise.*/g,
    ['also exercise lease-sound'],
  ],
  [{ account }, /a; b|All requests/g, null],
  [{ account, isRoutine: true }, /a; b|empty/g, ['a; b']],
  [{ account: () => ({ ...account(), clients: [] }) }, /All requests/g, ['All requests']],
  [{ result: { ...passedReport.result, properties: [] } }, /times checked|seen/g, null],
])('shows the optional parts of a report only where they apply (%#)', (fields, pattern, expected) => {
  const report = { ...passedReport, ...fields };
  expect(text([...runReport(report, plainPaint), verdictLine(report, plainPaint)]).match(pattern)).toEqual(
    expected,
  );
});
