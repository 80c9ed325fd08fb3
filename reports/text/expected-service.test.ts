import { expect, it } from 'vitest';
import { formatExpectedService, formatExpectedServiceBriefly } from './expected-service.ts';

const MIXED = {
  condition: 'a quorum',
  expected: { asked: 20, served: 10, excluded: { neverArrived: 1, pending: 7 } },
  inOutages: { asked: 9, served: 1, excluded: { queueFull: 5, pending: 1 } },
};

it('requests that the system has not failed are listed apart', () => {
  expect(formatExpectedService(MIXED)).toEqual([
    '10 of 12 requests served with a quorum',
    'not counted: 7 still pending at the end, 1 timed out before reaching a server',
    '1 of 9 requests served despite an injected outage',
  ]);
});

it.each([
  [
    MIXED,
    '11 of 29 requests served; 2 failed despite a quorum, 7 still pending at the end, 1 timed out before reaching a server, 8 met an injected outage',
  ],
  [
    { ...MIXED, expected: { asked: 4, served: 4 } },
    '5 of 13 requests served; the rest met an injected outage',
  ],
  [
    { ...MIXED, expected: { asked: 4, served: 4 }, inOutages: { asked: 2, served: 2 } },
    'all 6 requests served, although 2 met an injected outage',
  ],
])('the brief form accounts for every request: %#', (service, text) => {
  expect(formatExpectedServiceBriefly(service)).toEqual([text]);
});
