import { expect, it } from 'vitest';
import { OCTET_STRING, SEQUENCE, elementAt, encodeElement, encodeInteger, parseElements } from './der.ts';

it.each([
  [0, '0400'],
  [127, '047f'],
  [128, '048180'],
  [256, '04820100'],
])('encodes a length of %i as in X.690, and parses it', (length, header) => {
  const content = Buffer.alloc(length, 7);
  const whole = encodeElement(OCTET_STRING, content);
  expect(whole.toString('hex')).toBe(header + content.toString('hex'));
  const element = { tag: OCTET_STRING, content, whole };
  expect(parseElements(Buffer.concat([whole, whole]))).toEqual([element, element]);
});

it('encodes an integer in the fewest bytes that keep it positive', () => {
  const encoded = [0n, 127n, 128n, 256n].map((value) => encodeInteger(value).toString('hex'));
  expect(encoded).toEqual(['020100', '02017f', '02020080', '02020100']);
});

it('throws for a path to no element', () => {
  expect(() => elementAt(encodeElement(SEQUENCE, encodeInteger(1n)), 1, 0)).toThrow('not as expected');
});
