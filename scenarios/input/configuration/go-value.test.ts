import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { goDuration, goValueOf } from './go-value.ts';

const UNITS = { ns: 1, us: 1e3, µs: 1e3, ms: 1e6, s: 1e9, m: 60e9, h: 3600e9 } as const;

describe('a Go duration', () => {
  it('is the sum of its components, with an optional sign', async () => {
    const part = fc.tuple(fc.nat(999), fc.nat(99), fc.constantFrom('ns', 'us', 'µs', 'ms', 's', 'm', 'h'));
    await fc.assert(
      fc.property(
        fc.array(part, { minLength: 1, maxLength: 4 }),
        fc.constantFrom('', '-', '+'),
        (parts, sign) => {
          const text = parts.map(
            ([whole, hundredths, unit]) => `${whole}.${String(hundredths).padStart(2, '0')}${unit}`,
          );
          const sum = parts.reduce(
            (all, [whole, hundredths, unit]) => all + (whole + hundredths / 100) * UNITS[unit],
            0,
          );
          const found = goDuration(sign + text.join(''));
          expect(found).toBeCloseTo(sign === '-' ? -sum : sum, -1);
        },
      ),
      { numRuns: 200, seed: 1 },
    );
  });

  it.each(['', '5', '.s', '1d', '5 s', 's', '1e3ms', '--1s', '1s-', '2562048h'])(
    'is rejected if it is written as %j',
    (text) => {
      expect(goDuration(text)).toBeNull();
    },
  );

  it.each(['0', '+0', '-0', '0s', '.0s', '0.h'])('is zero if it is written as %s', (text) => {
    expect(Math.abs(goDuration(text) ?? 1)).toBe(0);
  });
});

it.each([
  ['yes', 'bool', 'true'],
  ['Off', 'bool', 'false'],
  ['"yes"', 'string', 'yes'],
  ['010', 'int', '8'],
  ['-0x1F', 'int', '-31'],
  ['1_000', 'int', '1000'],
  ['0.50', 'float', '0.5'],
  ['1e3', 'float', '1000'],
  ['089', 'float', '89'],
  ['~', 'nil', '<nil>'],
  ['', 'nil', '<nil>'],
  ['2026-12-22', 'string', '2026-12-22'],
  ['!!str 5', 'string', '5'],
  ['!path 5', 'string', '5'],
  ['5s', 'string', '5s'],
])('parses the YAML scalar %s as a Go value of type %s', (written, type, text) => {
  expect(goValueOf(parseDocument(`a: ${written}`).get('a', true))).toEqual({ type, text });
});

it('recognizes keywords and numbers only if they are the whole scalar', () => {
  const typeOf = (written: string) => goValueOf(parseDocument(`a: ${written}`).get('a', true)).type;
  const scalars = {
    bool: ['on', 'no'],
    nil: ['null'],
    int: ['+12', '0b11', '0o17'],
    float: ['.25', '-12.', '1e-10'],
  };
  for (const [type, all] of Object.entries(scalars))
    for (const written of all)
      expect([written, `z${written}`, `${written}z`].map(typeOf), written).toEqual([
        type,
        'string',
        'string',
      ]);
  expect(['{}', '[]', '!!int 1_0'].map(typeOf)).toEqual(['map', 'list', 'int']);
  expect(goValueOf(undefined).type).toBe('nil');
  expect(['10', '01', '.25s'].map(goDuration)).toEqual([null, null, 25e7]);
});
