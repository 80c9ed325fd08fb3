import { expect, it } from 'vitest';
import { streams } from '../../primitives/random/streams.ts';
import { LinearizabilityWatch } from './linearizability-watch.ts';
import { keyValueStore } from './models/key-value-store.ts';
import { UniqueWritesWatch } from './unique-writes-watch.ts';

/** Gives a watch a random history up to its first violation. Returns the ids, the verdicts and the culprit. */
function outcomeOf(watch: UniqueWritesWatch, seed: number, repeatChance: number) {
  const random = streams(seed).stream('history');
  const open: { id: number; values: (string | null)[] }[] = [];
  const keys = ['k', 'l'].slice(seed % 2).map((key) => ({ key, values: [null] as (string | null)[] }));
  const seen: unknown[] = [];
  for (let step = 0; step < 40 && watch.verdict === 'linearizable'; step += 1) {
    if (open.length === 0 || random.chance(0.5)) {
      const { key, values } = random.pick(keys);
      const value = random.chance(repeatChance) ? random.pick(values) : `v${step}`;
      const input = random.chance(0.5) ? { kind: 'get', key } : { kind: 'put', key, value };
      if (input.kind === 'put') values.push(value);
      const id = watch.invoke('ann', input);
      open.push({ id, values });
      seen.push(id);
      continue;
    }
    const operation = random.pick(open);
    open.splice(open.indexOf(operation), 1);
    const { id, values } = operation;
    // A read can also return an old value, or one that is written later or never.
    const results = random.chance(0.1) ? [...values, `v${step + 1}`] : values.slice(-2);
    if (random.chance(0.1)) watch.fail(id);
    else if (random.chance(0.8)) watch.ok(id, random.pick(results));
    seen.push(watch.verdict);
  }
  return { seen, culprit: watch.window?.culprit.invokedAt };
}

it.each([0, 0.1])(
  'agrees with the search on random histories in which the share %d of the values repeats',
  (repeats) => {
    const seeds = Array.from({ length: 400 }, (_, seed) => seed);
    const expected = seeds.map((seed) => outcomeOf(new LinearizabilityWatch(keyValueStore), seed, repeats));
    const violated = expected.filter(({ culprit }) => culprit !== undefined);

    expect(seeds.map((seed) => outcomeOf(new UniqueWritesWatch(), seed, repeats))).toEqual(expected);
    expect(violated.length).toBeGreaterThan(50);
    expect(violated.length).toBeLessThan(350);
  },
);

it('finds a stale read among a thousand writes whose outcome is unknown', () => {
  const watch = new UniqueWritesWatch();
  const put = (value: string) => watch.invoke('ann', { kind: 'put', key: 'k', value });
  for (let count = 0; count < 1000; count += 1) {
    put(`refused${count}`);
    watch.ok(put(`value${count}`), null);
  }
  const read = watch.invoke('bob', { kind: 'get', key: 'k' });

  expect(watch.ok(read, 'value998')).toBe('not-linearizable');
  expect(watch.window.culprit.invokedAt).toBe(read);
});
