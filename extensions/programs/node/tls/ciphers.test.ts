import { expect, it } from 'vitest';
import { commonCipher, parseCipherList } from './ciphers.ts';

it.each([
  ['ALL+CHACHA20', 'ECDHE-RSA-CHACHA20-POLY1305 ECDHE-ECDSA-CHACHA20-POLY1305'],
  ['kEDH+AES128', 'DHE-RSA-AES128-GCM-SHA256'],
  ['kRSA+SHA384', 'AES256-GCM-SHA384'],
  ['aRSA+AES128+SHA1', 'ECDHE-RSA-AES128-SHA AES128-SHA'],
  ['ECDSA+AESGCM+SHA256', 'ECDHE-ECDSA-AES128-GCM-SHA256'],
  ['AES128-SHA,AES256-SHA -AES128', 'AES256-SHA'],
  ['AES128-SHA:AES256-SHA:+AES128', 'AES256-SHA AES128-SHA'],
])('expands the cipher list %s', (list, names) => {
  expect(parseCipherList(list)?.join(' ')).toBe(names);
});

it.each(['HIGH', 'ECDHE', 'DHE', 'RSA', 'aRSA', 'aECDSA', 'AESGCM', 'SHA'])(
  'ignores unknown words that contain %s',
  (keyword) => {
    expect(parseCipherList(`x${keyword}:${keyword}x`)).toEqual([]);
  },
);

it.each([
  ['TLSv1.1', null, 'rsa', 'ECDHE-RSA-AES256-SHA'],
  ['TLSv1.2', null, 'rsa-pss', 'ECDHE-RSA-AES128-GCM-SHA256'],
  ['TLSv1.2', ['TLS_AES_128_GCM_SHA256'], 'rsa', null],
  ['TLSv1.2', ['AES256-SHA', 'AES128-SHA'], 'ec', null],
] as const)(
  'selects for %s, the ciphers %j and a key of type %s: %s',
  (version, ciphers, keyType, cipher) => {
    expect(
      commonCipher(version, { ciphers, honorsCipherOrder: true, primeBits: 0 }, null, [keyType], true),
    ).toBe(cipher);
  },
);
