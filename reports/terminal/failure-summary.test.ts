import { describe, expect, it } from 'vitest';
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
});
