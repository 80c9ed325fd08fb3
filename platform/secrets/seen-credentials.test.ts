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

it.each([
  [
    'GET /items?orderId=01ARZ3NDEKTSV4RRFFQ69G5FAV HTTP/1.1',
    true,
    'POST /orders/01ARZ3NDEKTSV4RRFFQ69G5FAV/pay',
  ],
  ['{"errors":{"password":"too_short"}}', false, 'name: too_short'],
  ['{"password":"incorrect"}', true, 'the balance is incorrect'],
  ['{"password":"newPassword"}', true, '{"newPassword":1}'],
])('does not spread the id or word of %s', (text, isRequest, other) => {
  const seen = new SeenCredentials();
  seen.learn(text, isRequest);
  expect(seen.hide(other)).toBe(other);
});

it('hides a password that is a word, and the key of a query, anywhere', () => {
  const seen = seenIn({ password: 'sunshine', path: '/maps?key=a1b2c3d4e5f6a7b8' });
  expect(seen.hide('ann uses sunshine a1b2c3d4e5f6a7b8')).toBe('ann uses ******** ****************');
});

it('hides the password of an XML element anywhere', () => {
  const seen = new SeenCredentials();
  seen.learn('<user>ann-1234</user><wsse:Password Type="text">p@ss-word1</wsse:Password>', true);
  expect(seen.hide('ann-1234 p@ss-word1')).toBe('ann-1234 **********');
});

it('hides the longest of the values that begin alike, as a search of all would', () => {
  const value = fc.string({ unit: fc.constantFrom(...'ab-'), maxLength: 5 }).map((end) => `head-1${end}`);
  return fc.assert(
    fc.property(fc.array(value), value, fc.constantFrom('', '…', ' x'), (values, word, rest) => {
      const seen = new SeenCredentials();
      for (const each of values) seen.add(each);
      const lengths = values.map((each) => {
        if (rest === '…' && each.startsWith(word)) return word.length;
        return word.startsWith(each) && !/[ab]/.test(word.charAt(each.length)) ? each.length : 0;
      });
      const length = Math.max(0, ...lengths);
      expect(seen.hide(word + rest)).toBe('*'.repeat(length) + word.slice(length) + rest);
    }),
    { seed: 1, numRuns: 1000 },
  );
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
