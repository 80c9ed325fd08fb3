import { expect, it } from 'vitest';
import { responseLines } from './response-lines.ts';

it('counts responses by status, the most frequent first and unsent requests last, and ignores other measures', () => {
  const times = (n: number): { n: number; right: number; share: number } => ({ n, right: n, share: 1 });
  const answers = { 'answers with 200': times(12), 'answers with 404': times(3_000) };
  const measures = { ...answers, 'answers with not made': times(4_000), accuracy: times(7) };
  expect(responseLines(measures)).toEqual(['3,000 × 404, 12 × 200, 4,000 × skipped without being sent']);
  expect(responseLines({ accuracy: times(7) })).toEqual([]);
});

it('says that a request without a response was interrupted, if its program has ended', () => {
  const measures = { 'answers with an ended client': { n: 4, right: 4, share: 1 } };
  expect(responseLines(measures)).toEqual(['4 × interrupted by the end of the program']);
});
