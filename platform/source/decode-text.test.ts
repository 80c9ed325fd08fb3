import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeText, utf8Of } from './decode-text.ts';

const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

it('reads any text in UTF-8, and in UTF-16 with a byte order mark', async () => {
  const texts = fc.string({ unit: 'binary' }).map((text) => `a${text.replaceAll('\0', '')}`);
  const property = fc.property(texts, (text) => {
    const marked = `\uFEFF${text}`;
    for (const bytes of [Buffer.from(text), Buffer.from(marked), utf16(marked), utf16(marked).swap16()])
      expect(utf8Of(bytes, 'a.txt').toString()).toBe(text);
  });
  await fc.assert(property, { seed: 1 });
});

it('ends every line with a line feed', () => {
  expect(decodeText(Buffer.from('a\r\nb\rc\n'), 'a.txt')).toBe('a\nb\nc\n');
});

it.each([
  ['Latin-1', Buffer.from('a\nb\né\nc', 'latin1'), 'line 3 is not UTF-8'],
  ['a character that is cut off', Buffer.from('a\né').subarray(0, -1), 'line 2 is not UTF-8'],
  ['Latin-1 after a mark', Buffer.from('\xef\xbb\xbfé', 'latin1'), 'line 1 is not UTF-8'],
  ['a NUL byte', Buffer.from('a\nb\0'), 'line 2 has a NUL byte'],
  ['UTF-16 without a mark', utf16('ab'), 'UTF-16 without a byte order mark'],
  ['UTF-32', Buffer.from('fffe000061000000', 'hex'), 'UTF-32'],
  ['half of a surrogate pair', utf16('\uFEFFa\uD800b'), 'its UTF-16 cannot be decoded'],
])('refuses %s, and names the file and the cause', (_name, bytes, cause) => {
  const message: unknown = expect.stringContaining(cause);
  expect(() => utf8Of(bytes, 'a.txt')).toThrow(
    expect.objectContaining({ message, position: { file: 'a.txt' } }),
  );
});
