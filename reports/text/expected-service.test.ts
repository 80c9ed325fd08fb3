import { expect, it } from 'vitest';
import { formatExpectedService, formatExpectedServiceBriefly } from './expected-service.ts';

const MIXED = {
  condition: 'a quorum',
  expected: {
    asked: 20,
    served: 10,
    excluded: { queueFull: 1, pending: 7 },
    failures: [{ reason: 'BUSY', times: 2, firstSeed: 4 }],
    causes: [{ cause: '× BUSY', times: 2, firstSeed: 4 }],
  },
  inOutages: { asked: 9, served: 1, excluded: { queueFull: 5, pending: 1 } },
};

function withCauses(times: Record<string, number>) {
  const causes = Object.entries(times).map(([cause, number]) => ({ cause, times: number }));
  return { ...MIXED, expected: { ...MIXED.expected, causes } };
}

it('the first figure counts all requests, and the others explain the unserved ones', () => {
  expect(formatExpectedService(MIXED)).toEqual([
    '11 of 29 requests served',
    '2 failed: 2 × BUSY (seed 4)',
    'exempt: 8 for lack of a majority, 7 as still pending at the end, 1 at a full queue behind those',
  ]);
});

it.each([
  [MIXED, '11 of 29 requests served, 16 exempt, 2 failed (2 × BUSY)'],
  [
    withCauses({ 'in changes of leader': 2 }),
    '11 of 29 requests served, 16 exempt, 2 failed (in changes of leader)',
  ],
  [
    withCauses({ 'without a cluster': 1, 'in search of the leader': 1 }),
    '11 of 29 requests served, 16 exempt, 2 failed (1 without a cluster)',
  ],
  [{ ...MIXED, expected: { asked: 4, served: 4 } }, '5 of 13 requests served, 8 exempt'],
  [
    { ...MIXED, expected: { asked: 4, served: 4 }, inOutages: { asked: 2, served: 2 } },
    'all 6 requests served, 2 despite a temporary loss of the majority',
  ],
])('the brief form accounts for every request: %#', (service, text) => {
  expect(formatExpectedServiceBriefly(service)).toEqual([text]);
});
