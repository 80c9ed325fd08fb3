import { createHmac, hash } from 'node:crypto';
import { inspect } from 'node:util';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Masker, unmask, variablesNamedIn } from './markers.ts';

const KEY = 'q7Zk+2/Wx"9 \\é<Lm&\'4?Rt>>>';
const TOKEN = 'tok-4f9Kq2Zx7Lm1Wb8Rt3';
const masker = new Masker([
  { name: 'KEY', value: KEY },
  { name: 'TOKEN', value: TOKEN },
]);
const valuesOf = (values: Record<string, string>) => (name: string) => values[name];
const CURRENT = valuesOf({ KEY, TOKEN });
const ROTATED = valuesOf({ KEY: 'new "key"', TOKEN: 'a-new-token-of-another-length' });
const base64 = (text: string, alphabet: BufferEncoding = 'base64') => Buffer.from(text).toString(alphabet);

const ENTITIES: Record<string, string> = { '&': 'amp', '<': 'lt', '>': 'gt', '"': 'quot', "'": 'apos' };

const ENCODINGS: Record<string, (secret: string) => string> = {
  'plain text': (secret: string) => `Bearer ${secret}.`,
  'a path': (secret: string) => `/hooks/${encodeURIComponent(secret)}/x`,
  'a form': (secret: string) => String(new URLSearchParams({ a: secret, b: '1' })),
  JSON: (secret: string) => JSON.stringify({ secret }),
  'JSON in JSON': (secret: string) => JSON.stringify(JSON.stringify({ secret })),
  'an inspected object': (secret) => inspect({ secret }).slice(11, -3),
  'JSON in XML': (secret) => JSON.stringify(secret).replace(/[&<>"']/g, (sign) => `&${ENTITIES[sign]};`),
  SQL: (secret: string) => `select '${secret.replaceAll("'", "''")}'`,
  'the bytes of a TCP segment': (secret: string) => Buffer.from(secret).toString('latin1'),
  bytea: (secret: string) => `\\x${Buffer.from(secret).toString('hex')}`,
  'an inspected Buffer': (secret: string) => inspect(Buffer.from(secret)),
  'a Uint8Array in JSON': (secret: string) => JSON.stringify(new TextEncoder().encode(secret)),
  'a Buffer in JSON': (secret: string) => JSON.stringify(Buffer.from(secret)),
  ...Object.fromEntries(
    ['', 'a:', 'an:', 'ann:'].flatMap((user) =>
      (['base64', 'base64url'] as const).map(
        (alphabet) =>
          [
            `${alphabet} after '${user}'`,
            (secret: string) => `Basic ${base64(`${user}${secret}:é`, alphabet)}`,
          ] as const,
      ),
    ),
  ),
};

it.each(Object.entries(ENCODINGS))(
  'replaces a secret in %s, and gives a rotated one back in it',
  (_, encode) => {
    const masked = masker.mask(encode(KEY), 'ellipses');
    expect(variablesNamedIn(masked)).toEqual(['KEY']);
    expect(unmask(masked, CURRENT)).toBe(encode(KEY));
    expect(unmask(masked, ROTATED)).toBe(encode(ROTATED('KEY')));
  },
);

it('replaces two secrets in one login', () => {
  const masked = masker.mask(`Basic ${base64(`${TOKEN}:${KEY}`)}`, 'ellipses');
  expect(masked).toBe('Basic ((base64:((secret:TOKEN))%3A((secret:KEY:latin1))))');
  expect(unmask(masked, ROTATED)).toBe(`Basic ${base64(`${ROTATED('TOKEN')}:${ROTATED('KEY')}`)}`);
});

it.each([
  [
    'a JSON Web Token',
    (secret: string) => {
      const signed = `${base64('{"alg":"HS256"}', 'base64url')}.${base64('{"sub":7}', 'base64url')}`;
      return `Bearer ${signed}.${createHmac('sha256', secret).update(signed).digest('base64url')}`;
    },
  ],
  [
    'a signed cookie',
    (secret: string) => {
      const signature = createHmac('sha256', secret).update('session-7').digest('base64').replace(/=$/, '');
      return `sid=${encodeURIComponent(`s:session-7.${signature}`)}; a=1`;
    },
  ],
])('removes the signature of %s, and signs it again with the rotated secret', (_, sign) => {
  const masked = masker.mask(sign(TOKEN), 'ellipses');
  expect(masked).not.toContain(sign(TOKEN).slice(-25, -10));
  expect(unmask(masked, ROTATED)).toBe(sign(ROTATED('TOKEN')));
  expect(masker.mask(sign('of somebody else'), 'ellipses')).toBe(sign('of somebody else'));
});

it('leaves at most 5 characters of a secret that is cut anywhere', () => {
  const text = `x-api-key: ${TOKEN}\r\n`;
  for (let at = 0; at <= text.length; at += 1)
    for (const piece of [
      text.slice(0, at),
      text.slice(at),
      `sends ${text.slice(0, at)}… to shop`,
      `a …${text.slice(at)}`,
    ])
      for (let start = 0; start + 6 <= TOKEN.length; start += 1)
        expect(masker.mask(piece, 'edges')).not.toContain(TOKEN.slice(start, start + 6));
});

it.each([
  ['text', (text: string) => text],
  ['hexadecimal', (text: string) => Buffer.from(text).toString('hex')],
  ['Base64', (text: string) => base64(text).replace(/.=+$/, '')],
  ['an inspected Buffer', (text: string) => inspect(Buffer.from(text)).slice(8, -1)],
  ['a list', (text: string) => [...Buffer.from(text)].join(', ')],
])('replaces three or more characters of a secret in %s at an ellipsis', (name, encode) => {
  for (let length = 3; length < TOKEN.length; length += 1)
    for (const dots of ['…', '...']) {
      const texts = [`bot${encode(TOKEN.slice(0, length))}${dots}`.replace(/bot(?=\d)/, '')];
      if (name !== 'Base64' && dots === '…') texts.push(`a ${dots}${encode(TOKEN.slice(-length))} x`);
      for (const text of texts) {
        const masked = masker.mask(text, 'edges');
        expect(masked.replace(/\(\(secret:TOKEN[^)]*\)\)|[, ]/g, '')).toMatch(/^(?:bot|a)?[….]+x?$/);
        expect(unmask(masked, CURRENT)).toBe(text);
      }
    }
});

it.each([
  ['an inspected Buffer', (bytes: Buffer) => inspect(bytes)],
  ['an array in colours', (bytes: Buffer) => inspect([...bytes], { colors: true })],
  ['indented JSON', (bytes: Buffer) => JSON.stringify(bytes, null, 2)],
  ['JSON of a Uint8Array', (bytes: Buffer) => JSON.stringify(new Uint8Array(bytes))],
])('replaces three or more bytes of a secret that the edge of %s cuts', (_, print) => {
  for (let length = 3; length < TOKEN.length; length += 1)
    for (const piece of [`key: ${TOKEN.slice(0, length)}`, `${TOKEN.slice(-length)} and so on`])
      expect(masker.mask(`${print(Buffer.from(piece))} 7, 8`, 'edges').match(/secret:TOKEN:/g)).toHaveLength(
        length,
      );
});

it('replaces a fragment that is unlike a word in the middle of a sentence', () => {
  expect(masker.mask(`sends ${TOKEN.slice(0, 12)} to mail`, 'edges')).toBe(
    'sends ((secret:TOKEN:0-12)) to mail',
  );
});

const LONG = Buffer.from(`Bearer ${TOKEN} of the shop`);
const rows = (width: number, gap: string): string =>
  LONG.toString('hex')
    .replace(new RegExp(`.{1,${width}}`, 'g'), `$&${gap}`)
    .replace(/.{20,30} /g, '00000000: $&\n');

it.each([
  ['an inspected Uint8Array', inspect(new Uint8Array(LONG))],
  ['an array in colours', inspect([...LONG], { colors: true })],
  ['indented JSON', JSON.stringify(LONG, null, 2)],
  ['JSON of a Uint8Array', JSON.stringify(new Uint8Array(LONG))],
  ['a hex dump', rows(2, ' ')],
  ['a hex dump in pairs', rows(4, ' ')],
])('replaces each byte of a secret in %s', (_, text) => {
  const masked = masker.mask(text, 'edges');
  expect(masked.match(/\(\(secret:TOKEN:/g)).toHaveLength(TOKEN.length);
  expect(unmask(masked, CURRENT)).toBe(text);
});

it('keeps a text that only resembles a part of a secret', () => {
  const own = new Masker([{ name: 'PASS', value: 'deliver-the-password-1' }]);
  for (const text of ['deliver', 'will deliver-the goods', 'enter the-password now'])
    expect(own.mask(text, 'edges')).toBe(text);
  expect(own.mask('deliver-the', 'ellipses')).toBe('deliver-the');
});

it('replaces the digest of a long key, but not four of its digits', () => {
  const value = TOKEN.repeat(20);
  const [own, digest] = [new Masker([{ name: 'KEY', value }]), hash('sha256', value)];
  expect(own.mask(`row ${digest} found`, 'edges')).toBe('row ((secret:KEY:sha256)) found');
  expect(own.mask(`port ${digest.slice(9, 13)} is open`, 'edges')).not.toContain('secret');
});

it('keeps the marker of a variable that is not set', () => {
  const masked = masker.mask(`${TOKEN} ${base64(`a:${KEY}`)}`, 'ellipses');
  expect(variablesNamedIn(unmask(masked, valuesOf({ TOKEN })))).toEqual(['KEY']);
});

const piece = fc
  .tuple(
    fc.constantFrom(...Object.values(ENCODINGS), (secret: string) => inspect([...Buffer.from(secret)])),
    fc.constantFrom(KEY, TOKEN),
    fc.nat(60),
    fc.nat(60),
    fc.boolean(),
  )
  .map(([encode, secret, from, length, isWhole]) =>
    isWhole ? encode(secret) : encode(secret).slice(from, from + length),
  );
const texts = fc
  .array(fc.oneof(piece, fc.constantFrom('…', '\n', '"', ' ', '(', ')', '((', '=', '%3A'), fc.string()), {
    maxLength: 6,
  })
  .map((pieces) => pieces.join(''));
const cuts = fc.constantFrom('edges', 'ellipses');

it('gives any text back exactly', async () => {
  const property = fc.property(texts, cuts, (text, where) => {
    expect(unmask(masker.mask(text, where), CURRENT)).toBe(text);
  });
  await fc.assert(property, { seed: 1, numRuns: 3000 });
});

it('leaves no secret in any text, and does not change a masked text again', async () => {
  const property = fc.property(texts, cuts, (text, where) => {
    const masked = masker.mask(text, where);
    expect([KEY, TOKEN].filter((secret: string) => masked.includes(secret))).toEqual([]);
    expect(masker.mask(masked, where)).toBe(masked);
  });
  await fc.assert(property, { seed: 1, numRuns: 3000 });
});

it('leaves an id that begins with the last word of a secret, but not a piece of that secret', () => {
  const words = new Masker([{ name: 'PHRASE', value: 'Xq7-first-second' }]);
  expect(words.mask('second-cluster-stops', 'edges')).toBe('second-cluster-stops');
  expect(words.mask('first-second-x', 'edges')).toBe('((secret:PHRASE:4-16))-x');
});
