import { expect, it } from 'vitest';
import { utf8Of } from './text-encoding.ts';

it.each([
  ['a short text', 'añ€😀'],
  ['a text with a surrogate pair across its first megabyte', `${'a'.repeat(2 ** 19 - 1)}😀b`],
])('decodes %s from each encoding, with or without a byte order mark', (_name, text) => {
  for (const marked of [text, `\uFEFF${text}`])
    for (const bytes of [
      Buffer.from(marked),
      Buffer.from(marked, 'utf16le'),
      Buffer.from(marked, 'utf16le').swap16(),
    ])
      expect(utf8Of(bytes).equals(Buffer.from(text))).toBe(true);
});

it('leaves bytes alone that differ from the start of another encoding in one place', () => {
  const starts =
    '61bbbf ef61bf efbb61 61fe ff61 61ff fe61 00006100 61616100 61000000 61006161 61610061 00000061 00616161 00610000'.split(
      ' ',
    );
  expect(starts.map((hex) => utf8Of(Buffer.from(hex, 'hex')).toString('hex'))).toEqual(starts);
});

it('removes only one mark, and replaces an incomplete character', () => {
  expect(String(utf8Of(Buffer.from('fffefffe61', 'hex')))).toBe('\uFEFF\uFFFD');
});
