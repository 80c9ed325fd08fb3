import { expect, it } from 'vitest';
import { formatSkipped } from './skipped.ts';

it('lists four skipped items with their reasons, and counts the others', () => {
  const request = { what: { at: 1000, node: 'a', body: null }, why: 'late' } as const;
  const fault = { what: { at: 2000, fault: { kind: 'crash', node: 'b' } }, why: 'absent' } as const;
  const items = [request, fault, request, fault, request];
  const pair =
    'a request to a at 1 ms (the run has ended by then); crash b at 2 ms (this run has no such node)';
  expect(
    [0, 4, 5].map((n) => formatSkipped({ faults: [], requests: [], skipped: items.slice(0, n) })),
  ).toEqual([null, `${pair}; ${pair}`, `${pair}; ${pair}; and 1 more`]);
});
