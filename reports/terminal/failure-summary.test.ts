import { describe, expect, it } from 'vitest';
import type { ChainStep } from '../failure/chain-steps.ts';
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

  it('shortens a long chain to 16 lines of 80 columns, keeping its beginning and its end', () => {
    const chain = Array.from({ length: 40 }, (_, i) => ({
      n: i,
      at: i * 1_000_000,
      node: i === 0 ? null : `ctrl${i}`,
      words: `step ${i} (${'detail '.repeat(4)}); ${'word '.repeat(i)}`.trim(),
    }));
    const lines = linesOf({ ...context, chain }).slice(linesOf({ ...context, chain: [] }).indexOf('') + 1);
    const steps = lines.slice(0, lines.indexOf(''));
    expect(steps.length).toBeGreaterThan(8);
    expect(steps.length).toBeLessThanOrEqual(16);
    expect(steps[0]).toMatch(/^ {2}0:00.000000 {2}fault {3}step 0/);
    expect(steps.join('\n')).toMatch(/… \d+ more steps\n/);
    expect(steps.at(-2)).toMatch(/^ {2}0:39.000000 {2}ctrl39 {2}step 39; word/);
    expect(steps.at(-1)).toMatch(/…$/);
    expect(Math.max(...steps.map((line) => line.length))).toBeLessThanOrEqual(80);
  });

  it('keeps faults and needed steps from the middle of a long chain', () => {
    const chain = Array.from({ length: 30 }, (_, n): ChainStep => {
      const step = { n, at: n * 1_000_000, node: 'ctrl1', words: `step ${n}` };
      if (n === 9) return { ...step, node: null };
      return n === 20 ? { ...step, isNeeded: true } : step;
    });
    const lines = linesOf({ ...context, chain }).join('\n');
    expect(lines).toMatch(/\n\n +… 15 more steps\n.*step 9\n.*step 16\n.*step 17\n/);
  });
});
