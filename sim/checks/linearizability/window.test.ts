import { expect, it } from 'vitest';
import { missing } from '../../primitives/values/missing.ts';
import { atOnce } from '../../primitives/values/sliced.ts';
import { checkLinearizability } from './check-linearizability.ts';
import { register } from './models/register.ts';
import type { RegisterInput } from './models/register.ts';
import type { Scalar } from './models/scalar.ts';
import { operationsOf } from './operations-of.ts';
import type { History } from './spec/history.ts';
import { findBadWindow, findFirstViolatingResult } from './window.ts';

/** Returns a sequential history. A positive number is written, and a negative one is read. */
const historyOf = (values: number[], key = 0): History<RegisterInput, Scalar> =>
  values.flatMap((value) => [
    { kind: 'invoke', process: 0, input: value > 0 ? { kind: 'write', key, value } : { kind: 'read', key } },
    { kind: 'ok', process: 0, output: -value },
  ]);
const objectOf = (values: number[]) =>
  atOnce(operationsOf(register, historyOf(values))).objects[0] ?? missing('object');
const writes = (length: number) => Array.from({ length }, (_, at) => at + 1);

it('finds the first wrong result from any guess, and charges the steps to the budget', () => {
  for (const wrong of [0, 1, 5, 11])
    for (const near of [0, 1, 5, 6, 12, 20]) {
      let steps = 0;
      const budget = { left: 1e4 };
      const model: typeof register = {
        ...register,
        step(...given) {
          steps += 1;
          return register.step(...given);
        },
      };
      expect(
        atOnce(findFirstViolatingResult(model, objectOf(writes(12).with(wrong, -99)), near, budget)),
      ).toEqual({ position: 2 * wrong + 1, isFirst: true });
      expect(budget.left).toBe(1e4 - steps);
    }
  expect(atOnce(findFirstViolatingResult(register, objectOf([1, -9, 2, 3]), 2, { left: 0 }))).toEqual({
    position: 7,
    isFirst: false,
  });
});

it.each([
  [5, '5 6 9 16 23 19 21 20'],
  [25, '25 24 21 14 17 19 20'],
])('gallops from a guess of %i results, and then bisects', (near, lengths) => {
  const tried: number[] = [];
  // Each prefix is classified from its first result on.
  const model: typeof register = {
    ...register,
    kindOf(_input, output) {
      if (output !== undefined) tried.push(1 + (output === -1 ? 0 : (tried.pop() ?? 0)));
      return String(output);
    },
  };
  atOnce(findFirstViolatingResult(model, objectOf(writes(30).with(19, -99)), near, { left: 1e6 }));
  expect(tried.join(' ')).toBe(lengths);
});

it.each([
  [register, true, 1e4, [8, 10], false, undefined],
  [register, false, 1e4, [8, 10], false, true],
  [{ ...register, anything: undefined }, true, 1e4, [0, 4, 10], true, undefined],
  [register, true, 0, [0, 2, 4, 6, 8, 10], true, true],
])(
  'reduces a window as far as the model and the budget allow (%#)',
  (model, isFirst, left, invoked, fromStart, mayBeSmaller) => {
    const object = objectOf([1, -1, 2, -2, -2, -1]);
    const window = atOnce(findBadWindow(model, object, { position: 11, isFirst }, { left }));
    expect(window.operations.map(({ invokedAt }) => invokedAt)).toEqual(invoked);
    expect(window.fromStart).toEqual(fromStart);
    expect(window.mayBeSmaller).toEqual(mayBeSmaller);
  },
);
// A write takes two steps, so the first key needs more than half of these budgets.
it.each([
  [-20, 50, 'linearizable'],
  [-1, 50, 'not-linearizable'],
  [-20, 40, 'unknown'],
])('gives a hard key the steps that an easy one has left (%#)', (read, steps, verdict) => {
  expect(
    checkLinearizability(register, [...historyOf([...writes(20), read]), ...historyOf([1], 1)], { steps })
      .verdict,
  ).toBe(verdict);
});
