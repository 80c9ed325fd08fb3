import type { CompareAndSetInput, CompareAndSetOutput } from '../models/compare-and-set-register.ts';
import { compareAndSetRegister } from '../models/compare-and-set-register.ts';
import type { KeyValueInput, KeyValueOutput } from '../models/key-value-store.ts';
import { keyValueStore } from '../models/key-value-store.ts';
import type { RegisterInput, RegisterOutput } from '../models/register.ts';
import { register } from '../models/register.ts';
import type { Scalar, ScalarState } from '../models/scalar.ts';
import { ANYTHING } from '../models/scalar.ts';
import type { RandomInt, OperationGenerator } from './random-history.ts';

/** The numbers of distinct values and keys that random operations use. */
interface Cardinalities {
  readonly values: number;
  readonly keys: number;
}

/** Returns a generator of random reads and writes of a register. */
export function registerGenerator({
  values,
  keys,
}: Cardinalities): OperationGenerator<ScalarState, RegisterInput, RegisterOutput> {
  return {
    model: register,
    input: (randomInt) =>
      randomInt(2) === 0
        ? { kind: 'read', key: randomInt(keys) }
        : { kind: 'write', key: randomInt(keys), value: randomInt(values) },
    result: (state, { kind }) => (kind === 'read' ? scalar(state) : null),
    guess: (randomInt, { kind }) => (kind === 'read' ? valueOrNone(randomInt, values) : null),
  };
}

/**
 * Returns a generator of register operations as in Jepsen: one third each of reads, writes, and
 * compare-and-sets that rarely match.
 */
export function compareAndSetGenerator({
  values,
  keys,
}: Cardinalities): OperationGenerator<ScalarState, CompareAndSetInput, CompareAndSetOutput> {
  return {
    model: compareAndSetRegister,
    input(randomInt) {
      const key = randomInt(keys);
      switch (randomInt(3)) {
        case 0:
          return { kind: 'read', key };
        case 1:
          return { kind: 'write', key, value: randomInt(values) };
        default:
          return { kind: 'compare-and-set', key, from: randomInt(values), to: randomInt(values) };
      }
    },
    result(state, input) {
      if (input.kind === 'read') return scalar(state);
      return input.kind === 'write' ? null : state === input.from;
    },
    guess(randomInt, { kind }) {
      if (kind === 'read') return valueOrNone(randomInt, values);
      return kind === 'write' ? null : randomInt(2) === 0;
    },
  };
}

/** Returns a generator of random gets, puts and appends of single letters. */
export function keyValueGenerator({
  values,
  keys,
}: Cardinalities): OperationGenerator<ScalarState, KeyValueInput, KeyValueOutput> {
  const letter = (randomInt: RandomInt): string => String.fromCharCode(97 + randomInt(values));
  return {
    model: keyValueStore,
    input(randomInt) {
      const key = randomInt(keys);
      switch (randomInt(3)) {
        case 0:
          return { kind: 'get', key };
        case 1:
          return { kind: 'put', key, value: letter(randomInt) };
        default:
          return { kind: 'append', key, value: letter(randomInt) };
      }
    },
    result: (state, { kind }) => (kind === 'get' ? scalar(state) : null),
    guess(randomInt, { kind }) {
      if (kind !== 'get') return null;
      return Array.from({ length: randomInt(3) }, () => letter(randomInt)).join('') || null;
    },
  };
}

function valueOrNone(randomInt: RandomInt, values: number): Scalar {
  const value = randomInt(values + 1);
  return value === values ? null : value;
}

function scalar(state: ScalarState): Scalar {
  if (state === ANYTHING) throw new Error('a history begins somewhere');
  return state;
}
