import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { xmlRoot } from '../testing/junit-reader.ts';
import { MAX_LINE_LENGTH, xmlLine, xmlText } from './xml-text.ts';

const escaped = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
const anything = fc.string({
  unit: fc.oneof(
    fc.integer({ min: 0, max: 0xffff }).map((code) => String.fromCharCode(code)),
    fc.constantFrom('\0', '\r', '\n', '\u001b', '\ud800', '\udc00', '😀', '\ufffe', ']]>', '<', '&'),
  ),
  maxLength: 60,
});

describe('a text for XML', () => {
  it('is read back unchanged by a strict parser, for any input', async () => {
    await fc.assert(
      fc.property(anything, (text) => {
        const allowed = xmlText(text);
        expect(xmlRoot(`<a>${escaped(allowed)}</a>`).text).toBe(allowed);
      }),
      { seed: 1 },
    );
  });

  it('keeps the characters that XML allows, and shows forbidden ones as code points', () => {
    expect(xmlText('a\tb\n  größer 😀 ]]> <&>')).toBe('a\tb\n  größer 😀 ]]> <&>');
    expect(xmlText('\u001b[31mred\0\r\ud800 \udc00\uffff')).toBe(
      '\\u{1b}[31mred\\u{0}\\u{d}\\u{d800} \\u{dc00}\\u{ffff}',
    );
  });

  it('is truncated between characters if it is too long, with the number of omitted characters', () => {
    expect(xmlText('abcdef', 6)).toBe('abcdef');
    expect(xmlText('abcdefg', 6)).toBe('abcdef… (1 more characters)');
    expect(xmlText('a😀😀', 2)).toBe('a… (4 more characters)');
  });

  it('becomes a single line in an attribute, so that a parser does not normalise it', async () => {
    expect(xmlLine('  first \n\n\t second\tthird ')).toBe('first second third');
    expect(xmlLine('x'.repeat(2 * MAX_LINE_LENGTH)).length).toBeLessThan(MAX_LINE_LENGTH + 40);
    await fc.assert(
      fc.property(anything, (text) => {
        const line = xmlLine(text);
        expect(xmlRoot(`<a b="${escaped(line)}"/>`).attributes['b']).toBe(line);
      }),
      { seed: 1 },
    );
  });
});
