import { expect, it } from 'vitest';
import { linesOf } from './input-lines.ts';

it.each(['', '\nä\r\n\r\nb\rc', 'a\n'])('splits %j as a string is split', (text) => {
  const lines = linesOf(Buffer.from(text));
  expect(Array.from({ length: lines.lineCount }, (_, index) => lines.line(index))).toEqual(
    text.split(/\r?\n/),
  );
});
