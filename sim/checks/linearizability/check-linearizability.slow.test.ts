import { describe, expect, it } from 'vitest';
import { Stream } from '../../primitives/random/stream.ts';
import { checkLinearizability } from './check-linearizability.ts';
import type { History, HistoryEvent } from './spec/history.ts';
import { HistoryError } from './spec/history.ts';
import { compareAndSetRegister } from './models/compare-and-set-register.ts';
import { keyValueStore } from './models/key-value-store.ts';
import type { RegisterInput, RegisterOutput } from './models/register.ts';
import { register } from './models/register.ts';
import type { ScalarState } from './models/scalar.ts';
import { ANYTHING } from './models/scalar.ts';
import type { SequentialModel } from './spec/sequential-model.ts';
import { bruteForce } from './testing/brute-force.ts';
import {
  compareAndSetGenerator,
  keyValueGenerator,
  registerGenerator,
} from './testing/operation-generators.ts';
import { manyOrders, twoWrongResults } from './testing/hard-histories.ts';
import { randomHistory } from './testing/random-history.ts';
import type { RandomInt, OperationGenerator, HistoryProfile } from './testing/random-history.ts';

type Events = History<RegisterInput, RegisterOutput>;

const asks = <Input>(process: number | string, input: Input): HistoryEvent<Input, never> => ({
  kind: 'invoke',
  process,
  input,
});
const ok = <Output>(process: number | string, output: Output): HistoryEvent<never, Output> => ({
  kind: 'ok',
  process,
  output,
});
const fail = (process: number): HistoryEvent<never, never> => ({ kind: 'fail', process });
const info = (process: number): HistoryEvent<never, never> => ({ kind: 'info', process });

const write = (value: number): RegisterInput => ({ kind: 'write', value });
const read: RegisterInput = { kind: 'read' };
const verdictOf = (history: Events): string => checkLinearizability(register, history).verdict;

const FAIR: HistoryProfile = {
  operations: 2_000,
  processes: 50,
  guessed: 0,
  failed: 2,
  unknown: 2,
  silent: 0,
};

function diceOf(seed: string): RandomInt {
  const stream = new Stream(seed);
  return (bound) => stream.int(0, bound - 1);
}

describe('a register (Herlihy and Wing, 1990, section 2)', () => {
  it('is initially empty', () => {
    expect(verdictOf([])).toBe('linearizable');
    expect(verdictOf([asks(0, read), ok(0, null)])).toBe('linearizable');
    expect(verdictOf([asks(0, read), ok(0, 1)])).toBe('not-linearizable');
  });

  it('allows a read that overlaps a write to see either value', () => {
    for (const seen of [null, 1]) {
      const history: Events = [asks(0, write(1)), asks(1, read), ok(1, seen), ok(0, null)];
      expect(verdictOf(history)).toBe('linearizable');
    }
  });

  it('rejects a read that sees an older value than a read that ended before it began', () => {
    const history: Events = [
      asks(0, write(1)),
      asks(1, read),
      ok(1, 1),
      asks(1, read),
      ok(1, null),
      ok(0, null),
    ];
    expect(verdictOf(history)).toBe('not-linearizable');
  });
});

describe('an operation with an unknown outcome', () => {
  const lost = (end: readonly HistoryEvent<never, never>[], ...seen: (number | null)[]): Events => [
    asks(0, write(1)),
    ...end,
    ...seen.flatMap((value) => [asks(1, read), ok(1, value)]),
  ];

  it.each([
    ['told', [info(0)]],
    ['never answered', []],
  ])('may take effect at any later time, or never (case: %s)', (_, end) => {
    expect(verdictOf(lost(end, null, null))).toBe('linearizable');
    expect(verdictOf(lost(end, null, null, 1))).toBe('linearizable');
    expect(verdictOf(lost(end, 1, null))).toBe('not-linearizable');
  });

  it('has no effect if it is reported as failed', () => {
    expect(verdictOf(lost([fail(0)], null))).toBe('linearizable');
    expect(verdictOf(lost([fail(0)], 1))).toBe('not-linearizable');
  });
});

describe('a compare-and-set', () => {
  const cas = (from: number, to: number) => ({ kind: 'compare-and-set' as const, from, to });
  it('sets the value if and only if it matched', () => {
    const history = (matched: boolean, seen: number) => [
      asks(0, write(1)),
      ok(0, null),
      asks(0, cas(1, 2)),
      ok(0, matched),
      asks(0, read),
      ok(0, seen),
    ];
    expect(checkLinearizability(compareAndSetRegister, history(true, 2)).verdict).toBe('linearizable');
    expect(checkLinearizability(compareAndSetRegister, history(true, 1)).verdict).toBe('not-linearizable');
    expect(checkLinearizability(compareAndSetRegister, history(false, 1)).verdict).toBe('not-linearizable');
  });
});

describe('a key-value store', () => {
  it('applies concurrent appends in some order', () => {
    const append = (process: number, value: string) =>
      asks(process, { kind: 'append' as const, key: 'k', value });
    const both = (seen: string) => [
      append(0, 'a'),
      append(1, 'b'),
      ok(0, null),
      ok(1, null),
      asks(2, { kind: 'get' as const, key: 'k' }),
      ok(2, seen),
    ];
    expect(checkLinearizability(keyValueStore, both('ab')).verdict).toBe('linearizable');
    expect(checkLinearizability(keyValueStore, both('ba')).verdict).toBe('linearizable');
    expect(checkLinearizability(keyValueStore, both('a')).verdict).toBe('not-linearizable');
  });

  it('treats its keys independently', () => {
    const history = [
      asks(0, { kind: 'put' as const, key: 'a', value: 1 }),
      ok(0, null),
      asks(0, { kind: 'get' as const, key: 'b' }),
      ok(0, null),
      asks(0, { kind: 'get' as const, key: 'a' }),
      ok(0, null),
    ];
    const { verdict, window } = checkLinearizability(keyValueStore, history);
    expect(verdict).toBe('not-linearizable');
    expect(window).toMatchObject({ key: 'a', culprit: { invokedAt: 4 } });
  });
});

describe('the verdicts match brute force on random histories of up to 7 operations', () => {
  function compare<State, Input, Output>(
    make: (choice: { values: number; keys: number }) => OperationGenerator<State, Input, Output>,
  ): { good: number; bad: number } {
    const found = { good: 0, bad: 0 };
    const dice = diceOf(make.name);
    for (let i = 0; i < 10_000; i += 1) {
      const drawing = make({ values: 1 + dice(3), keys: dice(4) === 0 ? 2 : 1 });
      const history = randomHistory(drawing, shapeOf(dice), dice);
      const expected = bruteForce(drawing.model, history);
      const { verdict } = checkLinearizability(drawing.model, history);
      if (verdict !== (expected ? 'linearizable' : 'not-linearizable')) {
        expect.fail(`${verdict} is wrong for ${JSON.stringify(history)}`);
      }
      found[expected ? 'good' : 'bad'] += 1;
    }
    return found;
  }

  function shapeOf(dice: RandomInt): HistoryProfile {
    return {
      operations: 1 + dice(7),
      processes: 1 + dice(6),
      guessed: dice(3) * 45,
      failed: dice(2) * 10,
      unknown: dice(2) * 20,
      silent: dice(2) * 10,
    };
  }

  it.each([
    ['register', () => compare(registerGenerator)],
    ['compare-and-set register', () => compare(compareAndSetGenerator)],
    ['key-value store', () => compare(keyValueGenerator)],
  ])('for the sequential model of a %s', (_, found) => {
    const { good, bad } = found();
    expect(good + bad).toBe(10_000);
    expect(Math.min(good, bad)).toBeGreaterThan(1_500);
  });
});

describe('long histories', () => {
  it.each([1, 2, 3])(
    'of 50 clients on one register, as in Jepsen, are decided within the step limit (seed %i)',
    (seed) => {
      const drawing = compareAndSetGenerator({ values: 5, keys: 1 });
      const history = randomHistory(drawing, FAIR, diceOf(`jepsen/${seed}`));
      const result = checkLinearizability(drawing.model, history, { steps: 5_000_000 });
      expect(result).toEqual({ verdict: 'linearizable', operations: 2_000 });
    },
  );

  it('in which every value is written once are decided by lookahead', () => {
    const drawing = registerGenerator({ values: 1_000_000, keys: 1 });
    const history = randomHistory(drawing, FAIR, diceOf('unique'));
    expect(checkLinearizability(drawing.model, history, { steps: 5_000_000 }).verdict).toBe('linearizable');
  });

  it('that reach the search limit end as unknown', () => {
    const drawing = keyValueGenerator({ values: 3, keys: 1 });
    const history = randomHistory(drawing, { ...FAIR, guessed: 1 }, diceOf('hard'));
    expect(checkLinearizability(drawing.model, history, { steps: 1_000 })).toEqual({
      verdict: 'unknown',
      operations: 2_000,
    });
  });

  it('of a hundred keys report the violating key although other keys reach the search limit', () => {
    const drawing = registerGenerator({ values: 5, keys: 100 });
    const sound = randomHistory(drawing, { ...FAIR, operations: 5_000 }, diceOf('keys'));
    const history = [...sound, asks('late', { ...read, key: 7 }), ok('late', 'never written')];
    const { verdict, window } = checkLinearizability(drawing.model, history);
    expect(verdict).toBe('not-linearizable');
    expect(window?.key).toBe(7);
    expect(window?.culprit.process).toBe('late');
  });
});

/** Wraps the model to count its steps. */
function counted<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
): { readonly model: SequentialModel<State, Input, Output>; readonly steps: () => number } {
  let steps = 0;
  const step: typeof model.step = (...given) => {
    steps += 1;
    return model.step(...given);
  };
  return { model: { ...model, step }, steps: () => steps };
}

describe('the window of a history that is not linearizable', () => {
  it('is found in few steps even if the operations have very many possible orders', () => {
    const { model, steps } = counted(keyValueStore);
    const { verdict, window } = checkLinearizability(model, manyOrders);
    expect(verdict).toBe('not-linearizable');
    expect(window?.culprit.answeredAt).toBe(25);
    expect(steps()).toBeLessThan(100_000);
  });

  it('ends with the first violating result, even if a later one is much easier to detect', () => {
    const { window } = checkLinearizability(keyValueStore, twoWrongResults, { steps: 100_000 });
    expect(window).toMatchObject({ culprit: { answeredAt: 29 } });
    expect(window).not.toHaveProperty('mayBeSmaller');
  });

  it('is non-linearizable with any step limit, and reports whether a smaller one may exist', () => {
    let bounded = 0;
    for (let steps = 600; steps < 60_000; steps = Math.ceil(steps * 1.2)) {
      const { verdict, window } = checkLinearizability(keyValueStore, twoWrongResults, { steps });
      if (verdict === 'unknown') continue;
      const shown = (window?.operations ?? []).flatMap(
        ({ input, output, invokedAt, answeredAt }, process) => [
          { at: invokedAt, event: asks(process, input) },
          ...(output === undefined ? [] : [{ at: answeredAt ?? 0, event: ok(process, output) }]),
        ],
      );
      const events = shown.sort((a, b) => a.at - b.at).map(({ event }) => event);
      const initial: ScalarState = window?.fromStart === true ? null : ANYTHING;
      const begun: typeof keyValueStore = { ...keyValueStore, initial };
      expect(checkLinearizability(begun, events).verdict).toBe('not-linearizable');
      if (window?.mayBeSmaller === true) bounded += 1;
      else expect(window?.culprit.answeredAt).toBe(29);
    }
    expect(bounded).toBeGreaterThan(0);
  });
});

describe('the running time of a check', () => {
  /** Returns how often the lookahead examines an operation of a valid history. */
  function lookaheadsOf(operations: number, processes: number): number {
    const drawing = registerGenerator({ values: 5, keys: 1 });
    const shape = { ...FAIR, operations, processes, failed: 0, unknown: 0 };
    const history = randomHistory(drawing, shape, diceOf('long'));
    let calls = 0;
    const beginning: typeof register.beginning = (input) => {
      calls += 1;
      return register.beginning?.(input);
    };
    expect(checkLinearizability({ ...register, beginning }, history).verdict).toBe('linearizable');
    return calls;
  }

  it('grows linearly with the length of the history, not quadratically', () => {
    expect(lookaheadsOf(16_000, 20)).toBeLessThan(6 * lookaheadsOf(4_000, 20));
  });

  it('includes no lookahead if the search is never stuck', () => {
    expect(lookaheadsOf(4_000, 5)).toBe(0);
  });
});

describe('a malformed history', () => {
  it.each<[string, Events, number]>([
    ['in which a process asks twice at once', [asks(0, read), asks(0, read)], 1],
    ['in which an answer comes without a question', [asks(0, read), ok(0, null), ok(0, null)], 2],
    ['in which an outcome comes after it was unknown', [asks(0, write(1)), info(0), ok(0, null)], 2],
  ])('is rejected with the position of the error: %s', (_, history, position) => {
    expect(() => verdictOf(history)).toThrow(HistoryError);
    expect(() => verdictOf(history)).toThrow(expect.objectContaining({ position }) as Error);
  });
});
