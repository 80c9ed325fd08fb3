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
