import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { columns, facts, wrapToLines, wrapped } from './columns.ts';
import { plainPaint } from './paint.ts';

const asIs = plainPaint.bold;

describe('columns', () => {
  it('are as wide as their content, align left or right, and wrap cells that are too wide', () => {
    const layout = [
      { title: 'n', align: 'right' },
      { title: 'What', align: 'left', maxWidth: 10 },
      { title: '', align: 'left' },
    ] as const;
    const rows = [
      ['7', 'short', 'end'],
      ['1,000', 'rather long, this one', 'end'],
      ['1', 'indivisible', ''],
    ];
    expect(columns(layout, rows, asIs)).toEqual([
      '      n  What',
      '      7  short        end',
      '  1,000  rather       end',
      '         long, this',
      '         one',
      '      1  indivisible',
    ]);
  });

  it('hold any number of rows', () => {
    const rows = Array.from({ length: 200_000 }, () => ['x']);
    expect(columns([{ title: '', align: 'left' }], rows, asIs)).toHaveLength(200_000);
  });

  it('do not count colour codes in their width', () => {
    const painted = { text: 'ab', paint: (text: string) => `<${text}>` };
    const layout = [
      { title: '', align: 'left' },
      { title: '', align: 'left' },
    ] as const;
    expect(
      columns(
        layout,
        [
          [painted, 'x'],
          ['abcd', 'y'],
        ],
        asIs,
      ),
    ).toEqual(['  <ab>    x', '  abcd  y']);
  });

  it('never end a line with spaces, whatever is in them', async () => {
    const cell = fc.string({ maxLength: 30 });
    await fc.assert(
      fc.property(fc.array(fc.tuple(cell, cell)), (rows) => {
        const layout = [
          { title: 'a', align: 'left', maxWidth: 12 },
          { title: 'b', align: 'right' },
        ] as const;
        for (const line of columns(layout, rows, asIs)) expect(line).toBe(line.trimEnd());
      }),
      { seed: 1 },
    );
  });
});

describe('wrapped text', () => {
  it('keeps every word, and fits where words allow', async () => {
    const word = fc.stringMatching(/^[a-z]{1,12}$/);
    await fc.assert(
      fc.property(fc.array(word, { minLength: 1 }), fc.integer({ min: 12, max: 40 }), (words, width) => {
        const lines = wrapped(words.join(' '), width);
        expect(lines.join(' ')).toBe(words.join(' '));
        for (const line of lines) expect(line.length).toBeLessThanOrEqual(width);
      }),
      { seed: 1 },
    );
  });
});

describe('facts', () => {
  it('wrap prose, but keep commands on one line', () => {
    const long = 'word '.repeat(30).trim();
    expect(facts([['name', long]], asIs).length).toBe(2);
    expect(facts([['name', long]], asIs, 'copied')).toEqual([`  name  ${long}`]);
  });
});

it('wraps JSON that is wider than a line, so that its last fields stay', () => {
  expect(wrapToLines(3, '{"node":0,"before":"unknown","after":"offline"}', 32)).toEqual([
    '{"node":0,"before":"unknown",',
    '"after":"offline"}',
  ]);
});

it('adds no space to JSON that it truncates', () => {
  expect(wrapToLines(1, '{"ids":"1,2,3456789"}', 16)).toEqual(['{"ids":"1,2,345…']);
});
