import { expect, it } from 'vitest';
import { AttemptCounter } from '../../sim/index.ts';
import type { Attempts } from '../../sim/index.ts';
import { EvidenceTally, evidenceOf } from './evidence.ts';
import { neverSucceeded } from './never-succeeded.ts';

/** `succeeded` and `refused` map each request to its count. */
function requests(succeeded: Record<string, number>, refused: Record<string, number>): readonly Attempts[] {
  const counter = new AttemptCounter('requests');
  for (const [what, times] of Object.entries(succeeded)) {
    counter.succeed(times);
    counter.of(what).succeed(times);
  }
  for (const [what, times] of Object.entries(refused)) {
    counter.fail('409', what, times);
    counter.of(what).fail('409', 'sold', times);
  }
  return counter.attempts === null ? [] : [counter.attempts];
}

const describeNeverSucceeded = (evidence: Parameters<typeof neverSucceeded>[0]) =>
  neverSucceeded(evidence).map(({ text }) => text);
const inVain = (attempts: readonly Attempts[]): readonly string[] =>
  describeNeverSucceeded(evidenceOf({ attempts }));

it('names a request that always failed while other requests succeeded', () => {
  expect(inVain(requests({ 'GET /': 9, 'POST /a': 1 }, { 'POST /a': 30, 'POST /b': 30 }))).toEqual([
    'POST /b, which never succeeded: 30 × 409 (first: sold)',
  ]);
});

it('names no request as never succeeding if there were few attempts, or if no request succeeded at all', () => {
  expect(inVain(requests({ 'GET /': 9 }, { 'POST /a': 2 }))).toEqual([]);
  expect(inVain(requests({}, { 'POST /a': 30 }))).toEqual([]);
});

it('names the most frequent request that never succeeded first', () => {
  const refused = { 'POST /a': 3, 'POST /b': 6, 'POST /c': 5, 'POST /d': 4, 'POST /e': 3 };
  const [first] = inVain(requests({ 'GET /': 1 }, refused));
  expect(first).toBe('POST /b, which never succeeded: 6 × 409 (first: sold)');
});

it('combines the requests that never succeeded over all runs, provided that each run has a count for each request', () => {
  const tally = new EvidenceTally();
  tally.add({ attempts: requests({ 'GET /': 1 }, { 'POST /a': 3, 'POST /b': 3 }) });
  tally.add({ attempts: requests({ 'POST /a': 1 }, {}) });
  expect(describeNeverSucceeded(tally.evidence)).toEqual([
    'POST /b, which never succeeded: 3 × 409 (first: sold)',
  ]);
  // This run counts them all together: POST /b may have succeeded there.
  tally.add({ attempts: [{ kind: 'requests', tried: 1, succeeded: 1, failures: [] }] });
  expect(describeNeverSucceeded(tally.evidence)).toEqual([]);
});

it.each([
  ['sold', ' (sold)'],
  ['{}', ''],
  ['409', ''],
])('names the reasons, and the first body %j only if it adds something', (first, detail) => {
  const failures = ['409', '404', '500'].map((reason) => ({ reason, first, times: 1 }));
  const alike = [...'abc'].map((what) => ({ what, tried: 3, succeeded: 0, failures }));
  expect(inVain([{ kind: 'requests', tried: 10, succeeded: 1, failures, alike }])).toEqual(
    alike.map(({ what }) => `${what}, which never succeeded: 1 × 409${detail}, 1 × 404, 1 × 500`),
  );
});
