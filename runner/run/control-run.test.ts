import { expect, it } from 'vitest';
import type { ObligationResult } from '../../sim/index.ts';
import { withTestedSuspicions } from './control-run.ts';

const REFUSAL: ObligationResult = {
  id: 'the 401',
  isMet: false,
  reason: 'which lasted',
  suspicion: { kind: 'without-faults', contrary: 'the success', since: 50 },
};
const OUTAGE: ObligationResult = {
  id: 'the outage',
  isMet: false,
  reason: 'which lasted',
  property: 'answers',
  suspicion: { kind: 'prolonged', cause: 'The request is a.' },
};

async function statusAfter(obligation: ObligationResult, control: object | undefined): Promise<string> {
  const { obligations } = await withTestedSuspicions(
    { obligations: [obligation] },
    () => control && Promise.resolve(control),
  );
  const [open] = obligations.filter(({ isMet }) => !isMet);
  return open === undefined ? 'refuted' : open.isFailure === true ? 'confirmed' : 'open';
}

const seen = (times: Record<string, number>) => ({ lastSeen: new Map(Object.entries(times)) });

it.each([
  ['still succeeds when the refusals began', seen({ 'the success': 50 }), 'confirmed'],
  ['ends before they began, as if before a token expires', seen({ 'the success': 49 }), 'open'],
  ['has that refusal now and then', seen({ 'the success': 60, 'the 401': 10 }), 'open'],
  [
    'ends in that refusal too',
    { ...seen({ 'the 401': 60 }), obligations: [{ id: 'the 401', isMet: true }] },
    'refuted',
  ],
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
