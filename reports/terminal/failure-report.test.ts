import { describe, expect, it } from 'vitest';
import { FailureTimeline } from '../failure/failure-timeline.ts';
import { sampleEvents, sampleNodeStates, sampleViolation, violatedReport } from '../testing/sample.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { failureReport } from './failure-report.ts';
import { plainPaint } from './paint.ts';

function contextOf(
  events: typeof sampleEvents,
  violation = sampleViolation,
): ReturnType<FailureTimeline['context']> {
  const timeline = new FailureTimeline(plainVocabulary);
  for (const event of events) timeline.add(event);
  return timeline.context(violation, sampleNodeStates);
}

describe('the report of a failure', () => {
  it('shows the property, the expected and actual values, the causes, the faults and the replay command', async () => {
    const lines = failureReport(violatedReport, contextOf(sampleEvents), plainPaint);
    await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('../golden/run-violated.txt');
  });

  it('fits into 100 columns', () => {
    const lines = failureReport(violatedReport, contextOf(sampleEvents), plainPaint);
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(100);
  });

  it('says so if no fault was injected, and if there are no relevant events', () => {
    const text = failureReport(violatedReport, contextOf([]), plainPaint).join('\n');
    expect(text).toContain('No faults injected');
    expect(text).toMatch(/relevant events of ctrl3, ctrl1\n {2}none/);
  });

  it('is about the cluster when the violation names no node', () => {
    const violation = { ...sampleViolation, node: null, others: [] };
    const report = { ...violatedReport, result: { ...violatedReport.result, violation } };
    const text = failureReport(report, contextOf(sampleEvents, violation), plainPaint).join('\n');
    expect(text).toContain('Last relevant events of the cluster');
    expect(text).toContain('FAULT crash ctrl5, back after 8 s; ctrl5 goes down');
  });

  it('says what a stalled run is waiting for', () => {
    const result = {
      ...violatedReport.result,
      stalled: true,
      waitingFor: 'client1: an answer to put 5',
    } as const;
    const text = failureReport({ ...violatedReport, result }, contextOf([]), plainPaint).join('\n');
    expect(text).toMatch(/stuck +no progress: the run ended early\n +waits for +client1: an answer to put 5/);
  });

  it('throws for a run without a violation', () => {
    const report = { ...violatedReport, result: { ...violatedReport.result, violation: null } };
    expect(() => failureReport(report, contextOf([]), plainPaint)).toThrow('needs a violation');
  });
});
