import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { SystemInput } from '../../runs/input/system-input.ts';
import { hasOtherLengths, lengthRangesOf, withOtherLength } from './fault-lengths.ts';

const crash = (node: string, at: number, length: number) => ({
  at,
  fault: { kind: 'crash', node, for: length },
});
const inputWith = (faults: readonly object[], requests: readonly object[] = []) => ({
  seed: 1,
  plan: { faults, requests },
  span: { chaos: 1000, recovery: 0 },
});
const lengthsIn = ({ plan }: SystemInput): number[] =>
  plan.faults.map(({ fault }) => ('for' in fault ? (fault.for ?? 0) : 0));
const RANGES = lengthRangesOf([crash('a', 0, 20), crash('a', 0, 5000), crash('b', 0, 300)]);

it('the first run gives a fault the max length, and what followed the fault still follows it', () => {
  const input = inputWith([crash('a', 100, 50)], [{ at: 200, node: 'a' }]);
  expect(withOtherLength(input, RANGES, 1)).toMatchObject({
    plan: { faults: [crash('a', 100, 5000)], requests: [{ at: 5150 }] },
    span: { chaos: 5950 },
  });
});

it('a node keeps to its own lengths, and one without any takes those of the other nodes', () => {
  const longestOn = (node: string) =>
    lengthsIn(withOtherLength(inputWith([crash(node, 1, 50)]), RANGES, 1))[0];
  expect({ b: longestOn('b'), c: longestOn('c') }).toEqual({ b: 300, c: 5000 });
});

it('a fault that has the only known length, or is of another kind, is not varied', () => {
  const pause = { at: 1, fault: { kind: 'pause', node: 'a', for: 7 } };
  expect(hasOtherLengths(inputWith([crash('b', 1, 300), pause]), RANGES)).toBe(false);
});

it('only one fault changes its length, and stays within its range', async () => {
  const faults = fc.array(fc.tuple(fc.nat(999), fc.integer({ min: 1, max: 1500 })), { minLength: 1 });
  const property = fc.property(faults, fc.integer({ min: 1, max: 50 }), (times, number) => {
    const input = inputWith(times.map(([at, length]) => crash('a', at, length)));
    const lengths = lengthsIn(withOtherLength(input, RANGES, number));
    const changed = lengths.filter((length, index) => length !== times[index][1]);
    expect(changed.length).toBeLessThanOrEqual(1);
    expect(changed.filter((length) => length < 20 || length > 5000)).toEqual([]);
  });
  await fc.assert(property, { seed: 1 });
});
