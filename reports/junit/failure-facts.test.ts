import { expect, it } from 'vitest';
import { sampleShrunk } from '../testing/sample-shrunk.ts';
import { sampleViolation } from '../testing/sample.ts';
import { shrunkFacts, violationFacts } from './failure-facts.ts';

it('names no nodes for a violation of the whole system', () => {
  expect(violationFacts({ ...sampleViolation, node: null, others: [] }).join()).not.toContain('nodes');
});

it.each([
  [60, 60],
  [61, 0],
])('quotes of a scenario with %i lines %i', (length, quoted) => {
  const lines = shrunkFacts({ ...sampleShrunk, text: 'x \n'.repeat(length) });
  expect(lines.filter((line) => line === '    x')).toHaveLength(quoted);
});
