import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { stringify } from 'yaml';
import { isSettingsFile, parseSettings } from './settings-files.ts';

const parse = (path: string, text: string) => parseSettings(path, Buffer.from(text));

it.each([
  ['a.json', '{ "payments": { "secretKey": "k-1" } }'],
  ['a.json', '\uFEFF{\r\n\t"payments": { "secretKey": "k-1" }\r\n}'],
  ['a.jsonc', '{ // The key.\n  "payments_secret_key": "k-1", }'],
  ['a.yml', 'payments:\n  secret-key: k-1'],
  ['a.toml', '[payments]\nsecret_key = "k-1"'],
  ['a.ini', '[payments]\r\nSecret_Key = k-1\r\n'],
  ['a.ini', '[payments]\rsecret_key\u00a0= k-1 ; The key.'],
  ['a.yml', 'shop:\n\tpayments_secret_key: k-1'],
  ['a.js', "export default { paymentsSecretKey: 'k-1', port: process.env.PORT };"],
  ['a.csv', 'Payments secret key\nk-1'],
  ['a.CSV', 'Export\r\n\r\nnote;"Payments, secret key"\r\n;"k-1"\r\n'],
  ['payments/secret-key', 'k-1\n'],
])('reads a setting from %s: %j', (path, text) => {
  expect(parse(path, text)).toEqual({ PAYMENTS_SECRET_KEY: 'k-1' });
});

it('gives settings with the same name, and the items of a list, names of their own', () => {
  expect(parse('a.json', '{ "tokens": ["a", "b"] }')).toEqual({ '0_TOKENS': 'a', '1_TOKENS': 'b' });
  expect(parse('a.js', "[{ token: 'a' }, { token: 'b' }]")).toEqual({ TOKEN: 'a', '1_TOKEN': 'b' });
});

it.each([
  ['config/local.json', true],
  ['secrets/stripe', true],
  ['appsettings.Development.json', true],
  ['src/config.ts', true],
  ['serviceAccountKey.json', true],
  ['config/package.json', false],
  ['docker-compose.local.yml', false],
  ['src/orders.ts', false],
])('takes %s for a configuration file: %s', (path, isSettings) => {
  expect(isSettingsFile(path)).toBe(isSettings);
});

it('finds each string of any JSON or YAML, and fails on no text', () =>
  fc.assert(
    fc.property(fc.dictionary(fc.string(), fc.string(), { minKeys: 2 }), fc.string(), (data, text) => {
      for (const [path, written] of [
        ['a.json', JSON.stringify({ data })],
        ['a.yaml', `${stringify({ data })}end: 1`],
      ])
        expect(Object.values(parse(path, written))).toEqual(expect.arrayContaining(Object.values(data)));
      for (const path of ['a.json', 'a.ini', 'a.js', 'a.csv']) expect(() => parse(path, text)).not.toThrow();
    }),
    { seed: 1 },
  ));
