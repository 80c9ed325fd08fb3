import { expect, it } from 'vitest';
import { Stream } from '../../../primitives/random/stream.ts';
import { atOnce } from '../../../primitives/values/sliced.ts';
import { checkLinearizability } from '../check-linearizability.ts';
import { compareAndSetRegister } from '../models/compare-and-set-register.ts';
import { operationsOf } from '../operations-of.ts';
import { withInitialState } from '../spec/sequential-model.ts';
import {
  compareAndSetGenerator,
  keyValueGenerator,
  registerGenerator,
} from '../testing/operation-generators.ts';
import { randomHistory } from '../testing/random-history.ts';
import { excerptOf, resultPositionsOf } from './object-history.ts';
import { ObjectSearch } from './object-search.ts';

const CORRECT = { guessed: 0, failed: 2, unknown: 5, silent: 0 };

function randomIntOf(seed: string) {
  const stream = new Stream(seed);
  return (bound: number) => stream.int(0, bound - 1);
}

it.each([registerGenerator, compareAndSetGenerator, keyValueGenerator].map((make) => [make.name, make]))(
  'no excerpt refutes a linearizable history of the %s',
  (name, make) => {
    const [randomInt, generator] = [randomIntOf(name), make({ values: 3, keys: 1 })];
    const model = withInitialState(generator.model, generator.model.anything);
    const verdicts = new Set();
    for (let count = 0; count < 100; count += 1) {
      const profile = { ...CORRECT, operations: 10, processes: 1 + randomInt(5) };
      const [object] = atOnce(operationsOf(model, randomHistory(generator, profile, randomInt))).objects;
      const results = resultPositionsOf(object);
      for (const from of results.slice(0, -1))
        verdicts.add(
          atOnce(new ObjectSearch(model, excerptOf(object, from, results.at(-1))).run({ left: 1e6 })),
        );
    }
    expect([...verdicts]).toEqual([true]);
  },
);

function withImpossibleRead(operations: number) {
  const generator = compareAndSetGenerator({ values: 5, keys: 1 });
  const correct = randomHistory(
    generator,
    { ...CORRECT, operations, processes: 5 },
    randomIntOf('impossible'),
  );
  return [
    ...correct,
    { kind: 'invoke', process: 'late', input: { kind: 'read', key: 0 } },
    { kind: 'ok', process: 'late', output: 99 },
  ];
}

it.each([500, 2_000])(
  'an impossible read after %i operations with unknown outcomes takes linear steps',
  (operations) => {
    const history = withImpossibleRead(operations);
    const { verdict, window } = checkLinearizability(compareAndSetRegister, history, {
      steps: 500 * operations,
    });
    expect(verdict).toBe('not-linearizable');
    expect(window.culprit.process).toBe('late');
  },
);

it('a model with a step of its own is never given the wildcard state that it has inherited', () => {
  const states = new Set();
  const model = {
    ...compareAndSetRegister,
    step(...given: Parameters<typeof compareAndSetRegister.step>) {
      states.add(typeof given[0]);
      return compareAndSetRegister.step(...given);
    },
  };
  const history = withImpossibleRead(500);
  expect(checkLinearizability(model, history, { steps: 50_000 }).verdict).toBe('unknown');
  expect(states).not.toContain('symbol');
});
