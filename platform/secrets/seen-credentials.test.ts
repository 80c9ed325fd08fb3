import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { matchesRecorded } from '../../sim/runs/trace/withheld-bytes.ts';
import { SeenCredentials } from './seen-credentials.ts';

const UUID = '7c9e6679-d425-40de-944b-e07fc1f90ae7';

function seenIn(data) {
  const seen = new SeenCredentials();
  seen.learn(JSON.stringify(data), true);
  return seen;
}

it.each([
  ['login ann p@ss-word1.', 'login ann **********.'],
  ['/login/p%40ss-word1', '/login/************'],
  [`row ${UUID}`, `row ${'*'.repeat(36)}`],
  ['7c9e6679-d4… and …c1f90ae7', '***********… and …********'],
])('hides a credential without its name in %j', (text, hidden) => {
  expect(seenIn({ password: 'p@ss-word1', sessionId: UUID }).hide(text)).toBe(hidden);
});

it('leaves ids, idempotency keys, routing keys, longer words and markers', () => {
  const seen = seenIn({
    id: UUID,
    'idempotency-key': 'a1b2c3d4e5f6a7b8',
    routingKey: 'order.created',
    token: 'user-1',
  });
  const text = `${UUID} a1b2c3d4e5f6a7b8 order.created user-12 ((secret:KEY@user-1.json))`;
  expect(seen.hide(text)).toBe(text);
});

it('keeps the first and the latest values of a long campaign', () => {
  const seen = new SeenCredentials();
  for (let at = 0; at <= 10_000; at += 1) seen.add(`${100_000 + at}-token`);
  expect(seen.hide('100000-token 107000-token 110000-token')).toBe('************ 107000-token ************');
});

it('keeps any JSON valid, and comparable with the original in a replay', () => {
  const values = ['nab-12', 'say "a" b', 'Zoë-12'];
  const seen = new SeenCredentials();
  for (const value of values) seen.add(value);
  const text = fc.string({
    unit: fc.constantFrom(...values, 'ab-12', 'say "a', ...'"\\\n… '),
    maxLength: 12,
  });
  return fc.assert(
    fc.property(fc.array(text), (data) => {
      const json = JSON.stringify(data);
      expect(JSON.parse(seen.hide(json))).toHaveLength(data.length);
      expect(matchesRecorded(json, seen.hide(json))).toBe(true);
    }),
    { seed: 1, numRuns: 500 },
  );
});
