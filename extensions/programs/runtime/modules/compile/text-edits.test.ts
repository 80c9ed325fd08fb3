import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { TextEdits, columnBefore } from './text-edits.ts';

const textOf = (...units: string[]): fc.Arbitrary<string> =>
  fc.string({ unit: fc.constantFrom(...units), maxLength: 5 });

it('keeps unedited text on its line, and maps its column back to the original', async () => {
  const piece = fc.record({ old: textOf('o', '\n'), text: textOf('n'), gap: textOf(' ', '\n') });
  const marks = (text: string): number[][] =>
    text.split('\n').flatMap((line, at) => [...line.matchAll(/!/g)].map(({ index }) => [at, index]));
  await fc.assert(
    fc.property(fc.array(piece), (pieces) => {
      const source = pieces.map(({ old, gap }) => `${old}${gap}!`).join('');
      const edits = new TextEdits(source);
      let at = 0;
      for (const { old, text, gap } of pieces) {
        edits.replace(at, at + old.length, text);
        at += old.length + gap.length + 1;
      }
      const { code, shifts } = edits.apply();
      expect(marks(code).map(([line = 0, column = 0]) => [line, columnBefore(shifts, line, column)])).toEqual(
        marks(source),
      );
    }),
    { seed: 1 },
  );
});
