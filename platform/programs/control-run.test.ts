import { expect, it } from 'vitest';
import { failure, suspected } from '../../sim/checks/property/claim.ts';
import type { Claim } from '../../sim/checks/property/claim.ts';
import { SECOND } from '../../sim/index.ts';
import { withTestedSuspicions } from './control-run.ts';

const refusalFor = (seconds?: number): Claim =>
  suspected(failure('the 401', 'which lasted'), 'answers', {
    kind: 'without-faults',
    series: [{ group: 'get', refusal: 'x', since: 4 * SECOND, seconds }],
  });
const REFUSAL = refusalFor(6);
const OUTAGE = suspected(failure('the outage', 'which lasted'), 'answers', {
  kind: 'prolonged',
  cause: 'The request is a.',
});

async function statusAfter(claim: Claim, ...controls: readonly (object | undefined)[]): Promise<string> {
  const next = controls.values();
  const { claims } = await withTestedSuspicions({ claims: [claim] }, () => {
    const control = next.next().value;
    return control && Promise.resolve(control);
  });
  return claims.length === 0 ? 'refuted' : claims[0].severity === 'failure' ? 'confirmed' : 'open';
}

/** Each character is a request: `.` is granted, and `x` gets the suspect refusal. `^` is an upgrade, and `!` a violation. */
const runOf = (outcomes: string) => ({
  result: { violation: outcomes.endsWith('!') ? {} : null },
  exchanges: Array.from(outcomes.replace(/[!^]/, ''), (refusal, at) => ({
    at: at * SECOND,
    groups: ['get'],
    refusal: refusal === '.' ? null : refusal,
    faultsEndAt: outcomes.slice(0, at + 1).includes('^') ? outcomes.indexOf('^') * SECOND : -Infinity,
  })),
});

it.each([
  ['serve it', '..........', '..........', 'confirmed'],
  ['serve it once it has been created', 'xx........', 'xxxxxx....', 'confirmed'],
  ['serve it, or refuse it in another way', '..........', 'yyyyyyyyyy', 'confirmed'],
  ['sell out', '......xxxx', '..........', 'refuted'],
  ['refuse it if the failed requests are omitted', '..........', 'xxxxxxxxxx', 'refuted'],
  ['never serve it', 'yyyyyyyyyy', '..........', 'refuted'],
  ['refuse it for about as long now and then', '.xxx......', '..........', 'refuted'],
  ['refuse it only briefly', '.x...x....', '..........', 'open'],
  ['end before the refusals began, as if before a token expires', '....', '....', 'open'],
  ['refuse it since an upgrade', '....^xxxxxx', '....^xxxxxx', 'open'],
  ['fail at that refusal', '..........', 'xxxxx!', 'open'],
  ['fail before it', '..........', '..!', 'open'],
])('judges a lasting refusal whose runs without faults %s', async (_name, all, granted, expected) => {
  expect(await statusAfter(REFUSAL, runOf(all), runOf(granted))).toBe(expected);
});

it.each([
  [19, 'open'],
  [20, 'confirmed'],
  [undefined, 'confirmed'],
])('judges a refusal for %s seconds that comes for two without faults', async (seconds, expected) => {
  expect(await statusAfter(refusalFor(seconds), runOf('.xx.......'), runOf('..........'))).toBe(expected);
});

it.each([REFUSAL, OUTAGE])('a suspicion stays open without control runs', async (claim) => {
  expect(await statusAfter(claim)).toBe('open');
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
