import { expect, it } from 'vitest';
import { failure, met, seen as seenAt, suspected } from '../../sim/checks/property/claim.ts';
import type { Claim } from '../../sim/checks/property/claim.ts';
import { withTestedSuspicions } from './control-run.ts';

const REFUSAL = suspected(failure('the 401', 'which lasted'), 'answers', {
  kind: 'without-faults',
  contrary: 'the success',
  since: 50,
});
const OUTAGE = suspected(failure('the outage', 'which lasted'), 'answers', {
  kind: 'prolonged',
  cause: 'The request is a.',
});

async function statusAfter(claim: Claim, control: object | undefined): Promise<string> {
  const { claims } = await withTestedSuspicions(
    { claims: [claim] },
    () => control && Promise.resolve(control),
  );
  const [open] = claims.filter(({ isMet }) => !isMet);
  return open === undefined ? 'refuted' : open.severity === 'failure' ? 'confirmed' : 'open';
}

const seen = (times: Record<string, number>, ...more: Claim[]) => ({
  result: { violation: null },
  claims: [...Object.entries(times).map(([subject, at]) => seenAt(subject, at)), ...more],
});

it.each([
  ['still succeeds when the refusals began', seen({ 'the success': 50 }), 'confirmed'],
  ['ends before they began, as if before a token expires', seen({ 'the success': 49 }), 'open'],
  ['has that refusal now and then', seen({ 'the success': 60, 'the 401': 10 }), 'open'],
  ['ends in that refusal too', seen({ 'the 401': 60 }, met('the 401')), 'refuted'],
  ['never succeeds either', seen({ 'the 401': 60 }), 'refuted'],
  ['fails before any success', { result: { violation: {} } }, 'open'],
  ['cannot be made', undefined, 'open'],
])('judges a lasting refusal whose run without faults %s', async (_name, control, expected) => {
  expect(await statusAfter(REFUSAL, control)).toBe(expected);
});

const violating = (cause: string) => ({ violation: { property: 'answers', cause }, properties: [] });

it.each([
  ['never serves that request', violating('The request is a.'), 'confirmed'],
  ['never serves another request', violating('The request is b.'), 'open'],
  ['recovers', { violation: null, properties: [{ id: 'answers', status: 'held' }] }, 'refuted'],
  ['is undecided', { violation: null, properties: [{ id: 'answers', status: 'not-exercised' }] }, 'open'],
])('judges an outage whose prolonged run %s', async (_name, result, expected) => {
  expect(await statusAfter(OUTAGE, { result })).toBe(expected);
});
