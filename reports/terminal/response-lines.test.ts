import { expect, it } from 'vitest';
import { evidenceOf } from '../campaign/evidence.ts';
import { answerLines } from './response-lines.ts';

it('counts the answers to requests, the most frequent first, then requests that were not made, and no other measure', () => {
  const times = (n: number): { n: number; right: number; share: number } => ({ n, right: n, share: 1 });
  const answers = { 'answers with 200': times(12), 'answers with 404': times(3_000) };
  const measures = { ...answers, 'answers with not made': times(4_000), accuracy: times(7) };
  expect(answerLines(measures, evidenceOf({}))).toEqual(['3,000 × 404, 12 × 200, 4,000 × not made']);
  expect(answerLines({ accuracy: times(7) }, evidenceOf({}))).toEqual([]);
});
