import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ednValue } from './edn-operations.ts';

it.each([
  ['\\}', '}'],
  ['\\newline', '\n'],
  ['\\\\', '\\'],
  ['##NaN', '##NaN'],
  ['[##-Inf 1]', ['##-Inf', 1]],
  ['"##Inf \\\\}"', '##Inf \\}'],
  ['"\\"" ; \\}', '"'],
  ['4N', 4],
  ['1/2', '1/2'],
  [':a', ':a'],
])('parses the EDN value %s', (text, value) => {
  expect(ednValue(text)).toEqual(value);
});

it('parses any sequence of characters and strings', async () => {
  const visible = fc.integer({ min: 33, max: 126 }).map((code) => String.fromCharCode(code));
  const value = fc.oneof(
    visible.map((letter) => ({ written: `\\${letter}`, value: letter })),
    fc.string().map((text) => ({ written: `"${text.replace(/["\\]/g, '\\$&')}"`, value: text })),
  );
  await fc.assert(
    fc.property(fc.array(value, { maxLength: 6 }), (values) => {
      const text = `[${values.map(({ written }) => written).join(' ')}]`;
      expect(ednValue(text)).toEqual(values.map((each) => each.value));
    }),
    { numRuns: 500, seed: 1 },
  );
});
