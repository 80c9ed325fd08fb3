import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { TraceText } from '../../../sim/index.ts';
import { ednForms } from './edn-forms.ts';

function textOf(content: string): TraceText {
  const lines = content.split('\n');
  return { lineCount: lines.length, line: (index) => lines[index] ?? '' };
}

/** Values that contain every character that could be mistaken for a bracket. */
const value = fc.constantFrom(
  '1',
  'nil',
  ':a',
  '"}"',
  '"\\""',
  '"a\n\n ;b"',
  '\\{',
  '[1 [2]]',
  '#{1}',
  '#x{:a 1}',
  '; }\n3',
);
const form = fc
  .array(value, { maxLength: 4 })
  .map((values) => `{${values.map((each, at) => `:k${at} ${each}`).join(', ')}\n}`);
const between = fc.constantFrom(
  ' ',
  ',',
  '\n',
  '\n\n ',
  ' ; {"\n',
  '#jepsen.history.Op',
  '#_{:a "}"}',
  '#_ 7 ',
  '#_#_[1] "(" ',
);

it('finds every EDN map at its position, whatever is between the maps', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.tuple(between, form), { maxLength: 6 }),
      fc.constantFrom('', '[]', '()'),
      (parts, list) => {
        let content = list.slice(0, 1);
        const expected = parts.map(([before, text]) => {
          content += before;
          const lines = content.split('\n');
          content += text;
          return { text, line: lines.length, column: (lines.at(-1) ?? '').length + 1 };
        });
        const found = [...ednForms(textOf(content + list.slice(1)), 0)].filter((each) => each !== null);
        expect(found).toEqual(expected);
      },
    ),
    { numRuns: 300, seed: 1 },
  );
});
