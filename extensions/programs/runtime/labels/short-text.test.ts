import { expect, it } from 'vitest';
import { shortenContent } from './short-text.ts';

const long = 'x'.repeat(60);

it.each([
  ['{"id": 7}', '{"id": 7}'],
  [
    JSON.stringify({ title: long, tags: [1, 2, 3, 4, 5], copies: -1 }),
    `{"title":"${'x'.repeat(24)}…","tags":[1,2,3,4,5],"copies":-1}`,
  ],
  [`{"title":"${long}${long}`, `{"title":"${'x'.repeat(70)}…`],
  [`no JSON,\n  ${long}${long}`, `no JSON, ${'x'.repeat(71)}…`],
])(
  'shortens a long text for a report, and in JSON cuts long values before it drops fields: %s',
  (text, expected) => {
    expect(shortenContent(text)).toBe(expected);
  },
);

const x = (length: number): string => 'x'.repeat(length);

it.each([
  [`[ "${x(75)}"]`, `[ "${x(75)}"]`],
  [` [ "${x(24)}", null,${' '.repeat(60)}1]`, `["${x(24)}",null,1]`],
  [`"[${x(90)}"`, `"[${x(78)}…`],
  [`{"${x(66)}": [{"a": [1, 2, 3]}]}`, `{"${x(66)}":[{"a":…}]}`],
  [`{"${x(67)}": [{"a": [1, 2, 3]}]}`, `{"${x(67)}":[…]}`],
  [`{"a":[1,2,3],"b":[${'0,'.repeat(49)}0]}`, '{"a":[1,2,3],"b":[0,0,0,"… 47 more"]}'],
])(
  'cuts the deepest levels and then long arrays, only as far as 80 characters require: %s',
  (text, expected) => {
    expect(shortenContent(text)).toBe(expected);
  },
);
