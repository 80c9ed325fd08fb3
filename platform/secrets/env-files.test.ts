import { expect, it } from 'vitest';
import { parseEnvFile } from './env-files.ts';

const LINES = [
  'PRICE=5 €',
  '  ',
  '\t# a comment',
  'a line without a variable',
  'export NAME = "Zoë # 1" # another comment',
  '',
  'EMPTY=',
  "KEY='first",
  "second'",
];

const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

const ENCODINGS: Readonly<Record<string, (text: string) => Buffer>> = {
  'UTF-8': (text) => Buffer.from(text),
  'UTF-8 with a byte order mark': (text) => Buffer.from(`\uFEFF${text}`),
  'UTF-16LE with a byte order mark': (text) => utf16(`\uFEFF${text}`),
  'UTF-16BE with a byte order mark': (text) => utf16(`\uFEFF${text}`).swap16(),
};

it.each(Object.entries(ENCODINGS))('reads %s with any line ending', (_name, encode) => {
  for (const ending of ['\n', '\r\n', '\r'])
    expect(parseEnvFile(encode(LINES.join(ending)))).toEqual({
      PRICE: '5 €',
      NAME: 'Zoë # 1',
      EMPTY: '',
      KEY: 'first\nsecond',
    });
});
