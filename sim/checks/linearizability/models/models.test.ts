import { describe, expect, it } from 'vitest';
import type { SequentialModel } from '../spec/sequential-model.ts';
import { compareAndSetRegister } from './compare-and-set-register.ts';
import { keyValueStore } from './key-value-store.ts';
import { register } from './register.ts';
import { ANYTHING, keyOfScalar } from './scalar.ts';
import type { Scalar, ScalarState } from './scalar.ts';

const VALUES: Scalar[] = [null, 1, '1', '1x', 'x1'];
type Call = [input: object, output: Scalar];
const calls = (read: string, write: string) =>
  VALUES.flatMap((value): Call[] => [
    [{ kind: read }, value],
    [{ kind: write, value }, null],
  ]);
const swaps = [true, false].flatMap((output) =>
  [null, 1].map((from): Call => [{ kind: 'compare-and-set', from, to: '1' }, output]),
);

describe.each<[SequentialModel<ScalarState, object, Scalar>, Call[]]>([
  [register, calls('read', 'write')],
  [compareAndSetRegister, [...calls('read', 'write'), ...swaps]],
  [keyValueStore, [...calls('get', 'put'), [{ kind: 'append', value: 'x' }, null]]],
])('the optimizations of a model (%#)', (model, all) => {
  const effectOf = (call: Call) => VALUES.map((state) => model.step(state, ...call));

  it('agree with its steps', () => {
    for (const call of all) {
      const after = effectOf(call);
      const possible = VALUES.filter((_, at) => after[at] !== undefined);
      const results = [...new Set(after)].filter((state) => state !== undefined);
      const observes = possible.every((state) => model.step(state, ...call) === state);
      const isTotal = possible.length === VALUES.length;
      expect(model.observes?.(...call)).toEqual(observes);
      expect(model.overwrites?.(...call)).toEqual(isTotal && results.length === 1);
      expect(model.isTotal?.(...call) ?? isTotal).toEqual(isTotal);
      expect(model.finds?.(...call)).toBe(possible.length === 1 ? possible[0] : undefined);
      expect(model.step(ANYTHING, ...call)).toBe(results.length === 1 ? results[0] : ANYTHING);
      if (call[1] !== false)
        expect(model.beginning?.(call[0])).toBe(!observes && results.length === 1 ? results[0] : undefined);
      for (const state of [...possible, ANYTHING] as const)
        expect(model.leadsTo?.(state, ...call)).toBe(true);
      expect(model.leadsTo?.('other', ...call)).toBe(possible.length > 1);
    }
  });

  it('put different operations into different classes', () => {
    expect(new Set(all.map((call) => model.kindOf?.(...call))).size).toBe(all.length);
  });
});

it('reaches a string by appends only from its prefixes', () => {
  expect(VALUES.filter((state) => keyValueStore.leadsTo?.(state, { kind: 'get', key: 0 }, '1xx'))).toEqual([
    null,
    1,
    '1',
    '1x',
  ]);
});

it('tells strings from the values that they spell', () => {
  expect(new Set([null, 'null', true, 'true'].map(keyOfScalar)).size).toBe(4);
});
