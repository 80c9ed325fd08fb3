import { describe, expect, it } from 'vitest';
import { withHeadlines } from '../../sim/index.ts';
import { FailureTimeline } from '../failure/failure-timeline.ts';
import type { FailureContext } from '../failure/failure-timeline.ts';
import { sampleEvents, sampleNodeStates, sampleViolation, violatedReport } from '../testing/sample.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { failureSummary } from './failure-summary.ts';
import { plainPaint } from './paint.ts';

const timeline = new FailureTimeline(plainVocabulary);
for (const event of sampleEvents) timeline.add(event);
const context = timeline.context(sampleViolation, sampleNodeStates);

const linesOf = (context: FailureContext): string[] => failureSummary(violatedReport, context, plainPaint);

describe('the summary of a failed run', () => {
  it('shows the property, the expected and actual values, the causal chain and the replay command', async () => {
    await expect(`${linesOf(context).join('\n')}\n`).toMatchFileSnapshot('../golden/failure-summary.txt');
  });

  it.each([
    ['one-leader-per-term', '  ✗ single leader'],
    ['votes-count-once', '  ✗ votes-count-once  supports "single leader"'],
    ['catches-up', '  ✗ catches-up'],
  ])('crosses out a promise only for its own property (violated: %s)', (property, cross) => {
    const infos = ['one-leader-per-term', 'votes-count-once', 'catches-up'].map(
      (id) => ({ id, sentence: '', requirements: [], kind: 'always' }) as const,
    );
    const properties = withHeadlines(infos, [
      { title: 'single leader', property: 'one-leader-per-term', related: ['votes-count-once'] },
    ]);
    const result = { ...violatedReport.result, violation: { ...sampleViolation, property } };
    const lines = failureSummary({ ...violatedReport, properties, result }, context, plainPaint);
    expect(lines.filter((line) => line.includes('✗'))).toEqual([cross]);
  });
});
