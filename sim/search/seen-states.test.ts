import { expect, it } from 'vitest';
import { streams } from '../primitives/random/streams.ts';
import { SeenStates, WORDS_PER_STATE, wordsWithin } from './seen-states.ts';

it.each([50_000, 100_000, 300_000])('behaves like a Map until it has filled %i bytes', (bytes) => {
  const { log, table } = wordsWithin(bytes);
  const seen = new SeenStates({ log: new Int32Array(log), table: new Int32Array(table) });
  const model = new Map<string, Record<string, number>>();
  const random = streams(bytes).stream('states');
  const wrong = [];
  seen.clear();
  for (let move = 0; !seen.isFull; move += 1) {
    // Many fingerprints share one of their words. The table does not use the lowest bit of `high`.
    const [low, high] = [Math.imul(random.int(0, 5000), 0x9e3779b1), 2 * random.int(-2, 2)];
    const key = `${low} ${high}`;
    if (seen.has(low, high) !== model.has(key)) wrong.push(key);
    seen.add(low, high, move + 7, move);
    if (!model.has(key)) model.set(key, { low, high, move });
  }
  const isStored = ({ low, high, move }: Record<string, number>, state: number) =>
    seen.isAt(state, low, high) &&
    !seen.isAt(state, low + 1, high) &&
    !seen.isAt(state, low, high + 1) &&
    seen.parentOf(state) === move + 7 &&
    seen.moveTo(state) === move;

  expect(wrong).toEqual([]);
  expect([...model.values()].filter(isStored)).toHaveLength(log / WORDS_PER_STATE);
  expect(4 * (log + table - 2)).toBeLessThanOrEqual(bytes);
  expect(4 * (log + table)).toBeGreaterThan(0.75 * bytes);
});
