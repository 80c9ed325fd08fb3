import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { findJsonSyntaxError } from './json-syntax.ts';

describe('a JSON syntax error', () => {
  it.each([
    ['{"a":1', 7, '"," or "}"', 'the end of the line'],
    ['{"a" 1}', 6, '":"', '"1}"'],
    ['{a:1}', 2, 'a field name in double quotes', '"a:1}"'],
    ['[1,]', 4, 'a JSON value', '"]"'],
    ['{"a":"b', 6, 'a string that ends with a double quote', '"\\"b"'],
    ['{"a":tru}', 6, 'a JSON value', '"tru}"'],
    ['', 1, 'a JSON value', 'the end of the line'],
    ['{} x', 4, 'the end of the line', '"x"'],
  ])('in the text %s is reported at its column', (text, column, expected, found) => {
    expect(findJsonSyntaxError(text)).toEqual({ column, expected, found });
  });

  it('is reported for excessive nesting', () => {
    expect(findJsonSyntaxError('['.repeat(1_000_000))?.expected).toBe('values nested at most 1100 deep');
    expect(findJsonSyntaxError(`${'['.repeat(1_100)}${']'.repeat(1_100)}`)).toBeNull();
  });

  it('is found exactly if JSON.parse throws', async () => {
    const json = fc.json().map((text) => text.slice(0, 200));
    const damaged = fc
      .tuple(json, fc.nat({ max: 200 }), fc.constantFrom('', '"', '}', ',', '\\', 'x', '1'))
      .map(([text, at, put]) => text.slice(0, at) + put + text.slice(at + 1));
    await fc.assert(
      fc.property(damaged, (text) => {
        let refused = false;
        try {
          JSON.parse(text);
        } catch {
          refused = true;
        }
        expect(findJsonSyntaxError(text) !== null).toBe(refused);
      }),
      { numRuns: 1_000, seed: 1 },
    );
  });
});
