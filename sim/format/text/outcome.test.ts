import { expect, it } from 'vitest';
import { outcomeOf } from './outcome.ts';

it('tells requests that may have been executed from the others', () => {
  expect(['CLIENT_QUEUE_FULL', 'TIMEOUT', 'NO_ANSWER', 'BUSY'].map(outcomeOf)).toEqual([
    'not sent',
    'without a response',
    'without a response',
    'refused',
  ]);
});
