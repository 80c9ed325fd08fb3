import { createHash } from 'node:crypto';

type Form = readonly [name: string, encode: (secret: string) => string];

const json = (text: string): string => JSON.stringify(text).slice(1, -1);

const markup = (text: string, apostrophe: string): string =>
  text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replaceAll("'", apostrophe);

/** The characters that depend on the text alone, if it follows `offset` bytes of a group of three. */
function base64(text: string, offset: number, alphabet: 'base64' | 'base64url'): string {
  const bytes = Buffer.concat([Buffer.alloc(offset), Buffer.from(text)]);
  return bytes.toString(alphabet).slice(Math.ceil((offset * 4) / 3), Math.floor((bytes.length * 4) / 3));
}

const latin1 = (text: string): string => Buffer.from(text).toString('latin1');

/** The escapes of a string that a program or a report has quoted. */
const QUOTED: readonly Form[] = [
  ['json', json],
  ['json2', (text) => json(json(text))],
  // Like `console.log` in an object, which chooses the quotes that need no escape.
  ['js', (text) => json(text).replaceAll('\\"', '"')],
  ['sql', (text) => text.replaceAll("'", "''")],
  ['shell', (text) => text.replaceAll("'", String.raw`'\''`)],
];

/** The encodings of a whole text, which may have such a string. */
const OUTER: readonly Form[] = [
  ['latin1', latin1],
  ['xml', (text) => markup(text, '&apos;')],
  ['html', (text) => markup(text, '&#39;')],
];

const hex = (text: string): string => Buffer.from(text).toString('hex');

/**
 * The encodings in which a secret is recognised, by the name that its marker has. Stored files have these names. If two
 * give the same text, the first counts.
 */
export const FORMS: ReadonlyMap<string, (secret: string) => string> = new Map([
  ['', (text) => text],
  // The round trip replaces a lone surrogate, which has no URL encoding.
  ['url', (text) => encodeURIComponent(Buffer.from(text).toString())],
  ['form', (text) => new URLSearchParams({ _: text }).toString().slice(2)],
  ['uri', (text) => encodeURI(Buffer.from(text).toString())],
  ...QUOTED,
  ...OUTER,
  ...QUOTED.flatMap(([inner, quote]) =>
    OUTER.map(([outer, encode]): Form => [`${inner}+${outer}`, (text) => encode(quote(text))]),
  ),
  ['lines', (text) => text.replaceAll('\\n', '\n')],
  // Reports put a text on one line.
  ['folded', (text) => text.replace(/\s+/g, ' ')],
  ['lower', (text) => (text.length < 12 ? text : text.toLowerCase())],
  ['hex', hex],
  // Services store API keys like this.
  ['sha256', (text) => createHash('sha256').update(text).digest('hex')],
  ['buffer', (text) => hex(text).replace(/..(?!$)/g, '$& ')],
  ['bytes', (text) => Buffer.from(text).join(',')],
  ['list', (text) => Buffer.from(text).join(', ')],
  ['column', (text) => Array.from(Buffer.from(text), (byte) => String(byte).padStart(3)).join('')],
  // Like `JSON.stringify` for a `Uint8Array`.
  ['indexed', (text) => JSON.stringify(new TextEncoder().encode(text)).slice(1, -1)],
  ['base64', (text) => base64(text, 0, 'base64')],
  ['base64+1', (text) => base64(text, 1, 'base64')],
  ['base64+2', (text) => base64(text, 2, 'base64')],
  ['base64url', (text) => base64(text, 0, 'base64url')],
  ['base64url+1', (text) => base64(text, 1, 'base64url')],
  ['base64url+2', (text) => base64(text, 2, 'base64url')],
] satisfies Form[]);
