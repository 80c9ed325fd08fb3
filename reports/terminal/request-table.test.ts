import { expect, it } from 'vitest';
import { AttemptCounter } from '../../sim/index.ts';
import { evidenceOf } from '../campaign/evidence.ts';
import { plainPaint } from './paint.ts';
import { requestTable } from './request-table.ts';

it('lists each request with its count and outcomes, the most frequent first', () => {
  const counter = new AttemptCounter('requests');
  counter.succeed();
  counter.of('GET /').succeed();
  counter.fail('409', 'sold', 6);
  counter.of('POST /loans').fail('409', 'sold', 2);
  counter.of('POST /loans').fail('no answer', 'no answer within 5000 ms', 4);
  const attempts = counter.attempts === null ? [] : [counter.attempts];
  expect(requestTable(evidenceOf({ attempts }), plainPaint).map((line) => line.trim())).toEqual([
    '',
    'Request      Sent  Succeeded  Failures',
    'POST /loans     6          0  4 × no answer, 2 × 409',
    'GET /           1          1',
  ]);
  expect(requestTable(evidenceOf({}), plainPaint)).toEqual([]);
});
