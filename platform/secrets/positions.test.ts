import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { matchesRecorded } from '../../sim/runs/trace/withheld-bytes.ts';
import { abbreviateGenerated, credentialsIn, hideCredentials } from './positions.ts';

const GENERATED = 'made4up7key1for3a9test';
const POSITIONS = [
  'GET / HTTP/1.1\r\nAuthorization: Bearer VALUE\r\n',
  'GET / HTTP/1.1\r\nx-api-key: VALUE\r\n',
  'GET /hooks?page=2&access_token=VALUE HTTP/1.1',
  '{"user":"ann","password":"VALUE"}',
  "{ headers: { 'X-Auth-Token': 'VALUE' } }",
  "{ clientSecret: 'VALUE' }",
  'STRIPE_API_KEY=VALUE\n',
  "select * from users where api_key = 'VALUE'",
  `insert into users ("name", "api_key") values ('a, b', 'VALUE')`,
  "users.password_hash is 'VALUE'",
  '{"token":"VALUE…',
];
const ESCAPES = [
  (text: string) => text,
  JSON.stringify,
  (text: string) => JSON.stringify(JSON.stringify(text)),
];

it.each(POSITIONS)('hides a generated or a readable value in %j, however often that is escaped', (text) => {
  for (const value of [GENERATED, 'open-sesame'])
    for (const escape of ESCAPES)
      expect(hideCredentials(escape(text.replace('VALUE', value)))).toBe(
        escape(text.replace('VALUE', '*'.repeat(value.length))),
      );
});

it.each([
  'set-cookie: sid=VALUE; Path=/',
  'the header was Bearer VALUE',
  'connecting to amqp://shop:VALUE@broker:5672',
  'fetching http://rates/latest?app_id=VALUE&base=USD',
  '["x-api-key","VALUE"]',
  '&quot;secret&quot;:&quot;VALUE&quot;',
])('hides a generated value in %j', (text) => {
  expect(hideCredentials(text.replace('VALUE', GENERATED))).not.toContain('up7key');
});

it.each([
  `idempotency-key: ${GENERATED}\r\n`,
  `{"nextPageToken":"${GENERATED}","lockToken":"${GENERATED}","key":"${GENERATED}"}`,
  '{"password":"must be longer","token":"expired","secret":"((secret:API_KEY))","fencingToken":"17"}',
  'update users set password = $1, token_expires = now()',
  'update users set password=$1,name=$2',
  '["password","created_at"]',
  `/items?cursor=${GENERATED}&of=65a1b2c3d4e5f6a7b8c9d0e1&since=2026-01-02T03:04:05Z`,
  'the Basic settings…',
  'authorization: Bearer ((secret:API_KEY))\r\n',
])('leaves %j as it is', (text) => {
  expect(hideCredentials(text)).toBe(text);
});

it.each([
  [`authorization: Bearer ${GENERATED}\r\n`, [GENERATED]],
  ['user=ann&password=p%40ss-word', ['p@ss-word']],
  [`the login Basic ${btoa('ann:sunshine')}`, [btoa('ann:sunshine'), 'sunshine']],
  ['{"password":"a long phrase","token":"expired"}', ['a long phrase']],
  [`{"token":"${GENERATED}…","credentials":"keys/shop.json","password":"wrong"}`, []],
])('finds the whole credentials of the request %j', (text, values) => {
  expect(credentialsIn(text, true)).toEqual(values);
});

it('finds any password in a form, in JSON and in a multipart body, however the request is held', () => {
  const bodiesOf = (password: string) => [
    new URLSearchParams({ user: 'ann', 'user[password]': password }).toString(),
    JSON.stringify({ user: { password } }, null, 2),
    `--b\r\nContent-Disposition: form-data; name="password"\r\n\r\n${password}\r\n--b--\r\n`,
  ];
  const examples = [
    '84629173550',
    '7 blue horses run',
    '{x9Kq2mLp!7}',
    '<x9Kq2mLp7',
    'ab"Cd9!xyz77',
    'пароль-дня',
  ];
  return fc.assert(
    fc.property(fc.string({ minLength: 8 }), (password) => {
      for (const body of bodiesOf(password).map((each) => Buffer.from(each).toString('latin1')))
        for (const text of [JSON.stringify({ body }), `POST /login HTTP/1.1\r\nhost: shop\r\n\r\n${body}`])
          expect(credentialsIn(text, true)).toContain(password);
    }),
    { seed: 1, examples: examples.map((each) => [each]) },
  );
});

it.each([
  ['Tr0ub4dor%21xyz', ['Tr0ub4dor!xyz']],
  ['open+sesame+42', ['open sesame 42']],
  ['open%2fsesame', ['open/sesame', 'open%2fsesame']],
])('decodes the password %s of a form, and adds only an unusual spelling', (spelling, values) => {
  expect(credentialsIn(`user=ann&password=${spelling}`, true)).toEqual(values);
});

it('keeps any JSON valid, and comparable with the original in a replay', () => {
  const words = [
    'token',
    'password',
    'cookie',
    'authorization',
    'Bearer ',
    GENERATED,
    'a-b-c-1',
    ') values (',
  ];
  const text = fc.string({ unit: fc.constantFrom(...words, ...'"\'\\:=&?;, \n\r(é\u0001'), maxLength: 20 });
  return fc.assert(
    fc.property(fc.dictionary(text, fc.oneof(text, fc.integer(), fc.array(text))), (data) => {
      const json = JSON.stringify(data);
      const hidden = hideCredentials(json);
      expect(() => JSON.parse(hidden) as unknown).not.toThrow();
      expect(matchesRecorded(json, hidden)).toBe(true);
    }),
    { seed: 1, numRuns: 1000 },
  );
});

it.each([...POSITIONS, 'it sent Bearer VALUE', 'cookie: sid=VALUE'])(
  'leaves at most five characters of a value that is cut in %j',
  (text) => {
    const [before] = text.split('VALUE');
    for (let length = 6; length <= GENERATED.length; length += 1)
      expect(hideCredentials(`${before}${GENERATED.slice(0, length)}…`)).toBe(
        `${before}${'*'.repeat(length)}…`,
      );
  },
);

it('abbreviates generated words, but no name, id, time or marker', () => {
  const rest =
    'oauth2_s3_v2_tokens 65a1b2c3d4e5f6a7b8c9d0e1 2026-01-02T03:04:05Z ((secret:A1B2C3D4E5F6G7H8I9))';
  expect(abbreviateGenerated(`SISMEMBER ${GENERATED} ${rest}`)).toBe(`SISMEMBER …st ${rest}`);
});

it('takes a key with few digits for generated, but not a long name', () => {
  expect(abbreviateGenerated('kTbQx7RmWzaLPdYhNvcEsJuG customerShippingAddressLine')).toBe(
    '…uG customerShippingAddressLine',
  );
});
