import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { streams } from '../../primitives/random/streams.ts';
import { differingDefaults, drawnFrom, settingsOf, smallerSettings, validateSettings } from './settings.ts';
import type { Settings } from './settings.ts';

const summary = 'A setting.';
const SETTINGS: Settings = {
  workers: { kind: 'count', default: [2, 4], from: 2, summary },
  retries: { kind: 'count', default: 1, summary },
  lease: { kind: 'duration', default: 5000, summary },
  fenced: { kind: 'flag', default: true, summary },
};

it('draws a share from within any range that a file can state', async () => {
  const steps = fc.oneof(fc.nat(1e8), fc.nat(1e5), fc.nat(3));
  await fc.assert(
    fc.property(steps, steps, fc.nat(), (from, width, seed) => {
      const [min, max] = [from / 1e8, Math.min(1e8, from + width) / 1e8];
      const share = drawnFrom([min, max], streams(seed).stream('share'), 'share');
      expect(share).toBeGreaterThanOrEqual(min);
      expect(share).toBeLessThanOrEqual(max);
    }),
    { seed: 1, numRuns: 500 },
  );
});

it('draws shares in thousandths, or in finer steps if the range is narrower than that', () => {
  const stream = streams(1).stream('share');
  const drawn = (min: number, max: number) =>
    new Set(Array.from({ length: 99 }, () => drawnFrom([min, max], stream, 'share')));

  expect(drawn(0.01, 0.012)).toEqual(new Set([0.01, 0.011, 0.012]));
  expect(drawn(0.0001, 0.0002)).toEqual(new Set([0.0001, 0.0002]));
  expect(drawn(0, 0.0002)).toEqual(new Set([0, 0.0001, 0.0002]));
});

it('takes a stated value, even a falsy one, and else the default or a value of its range', () => {
  const all = Array.from({ length: 40 }, (_, seed) =>
    settingsOf(SETTINGS, { fenced: false, retries: [0, 0] }, (name) => streams(seed).stream(name)),
  );

  expect(all[0]).toMatchObject({ fenced: false, retries: 0, lease: 5000 });
  expect(new Set(all.map(({ workers }) => workers))).toEqual(new Set([2, 3, 4]));
});

it('shrinks one count at a time towards its minimum', () => {
  const smaller = (values: object) =>
    [...smallerSettings(SETTINGS, { lease: 9, ...values })].map(({ retries, workers }) => [retries, workers]);

  expect(smaller({ retries: 1, workers: 10 }).join(' ')).toBe('0,10 1,2 1,6 1,9');
  expect(smaller({ retries: 0, workers: 2 })).toEqual([]);
});

it('lists the single defaults from which a run differs', () => {
  expect(differingDefaults(SETTINGS, { workers: 9, retries: 1, lease: 1, fenced: false })).toEqual([
    { setting: 'lease', value: 5000, isTime: true },
    { setting: 'fenced', value: true, isTime: false },
  ]);
});

it.each([
  [null, 'must be an object'],
  ['lease', 'must be an object'],
  [{ 'a b': SETTINGS.lease }, 'must be a plain word'],
  [{ _a: SETTINGS.lease }, 'must be a plain word'],
  [{ seed: SETTINGS.lease }, 'every scenario file has it'],
  [{ a: null }, 'settings.a must have a kind'],
  [{ a: { kind: 'number' } }, 'settings.a must have a kind'],
  [{ a: { kind: 'flag' } }, 'settings.a must have a summary'],
  [{ a: { kind: 'flag', summary } }, 'settings.a must have a default'],
])('rejects the settings %j', (settings, message) => {
  expect(validateSettings(settings, ['seed'])).toContain(message);
});
