import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { CommandError } from '../../runner/host/command-error.ts';
import { keysOf, variedKeysOf } from './key-values.ts';

const valuesOf = (values: string) => variedKeysOf([`key=${values}`])[0]?.values;

describe('--vary', () => {
  it.each([
    ['1s, 2s', ['1s', '2s']],
    ['500ms..1.5s:500ms', ['500ms', '1s', '1.5s']],
    ['1..4', ['1', '2', '3', '4']],
    ['0%..0.3%:0.1%', ['0%', '0.1%', '0.2%', '0.3%']],
    ['1/s..3/s:1/s', ['1/s', '2/s', '3/s']],
    ['1s..1700ms:500ms', ['1s', '1.5s']],
    ['10..105', ['10', '30', '50', '70', '90', '105']],
    ['1..2:1,10', ['1', '2', '10']],
    ['1ms..5ms,50ms..200ms', ['1ms..5ms', '50ms..200ms']],
    ['{ a: 1, b: 2 },[3, 4]', ['{ a: 1, b: 2 }', '[3, 4]']],
  ])('reads %s', (text, values) => {
    expect(valuesOf(text)).toEqual(values);
  });

  it.each([
    [['key'], 'takes a key and a value'],
    [['=1'], 'takes a key and a value'],
    [['key=1,,2'], 'a value is missing'],
    [['key=1,1'], '1 is given twice'],
    [['key=3s..1s'], 'a range rises'],
    [['key=1s..3s:0s'], 'a range rises'],
    [['key=1s..3'], 'a range rises'],
    [['key=1..1000000000000:1'], 'at most 100 values'],
    [['a=1..11:1', 'b=1..10:1'], 'at most 100 combinations, and these are 110'],
  ])('refuses %j', (texts, message) => {
    expect(() => variedKeysOf(texts)).toThrow(message);
  });

  it('gives between 1 and 100 distinct values for any text, or refuses it', async () => {
    const part = fc.constantFrom(...'0 1 25 . .. : , s ms % - [ ] 1e9 ='.split(' '));
    await fc.assert(
      fc.property(fc.array(part, { maxLength: 9 }), (parts) => {
        let values: readonly string[] | undefined;
        try {
          values = valuesOf(parts.join(''));
        } catch (error) {
          return error instanceof CommandError;
        }
        return (
          values !== undefined &&
          values.length >= 1 &&
          values.length <= 100 &&
          new Set(values).size === values.length
        );
      }),
      { seed: 1, numRuns: 2_000 },
    );
  });
});

it('--objective sets a key of the objectives', () => {
  expect(keysOf({ set: ['a.b=c=d'], objective: ['outage=5s', 'waitMs.max=1s'] }).keys).toEqual([
    { key: 'a.b', value: 'c=d' },
    { key: 'objectives.outage', value: '5s' },
    { key: 'objectives.measures.waitMs.max', value: '1s' },
  ]);
});
