import { rmSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { directoryOf } from '../run/counterexample-files.ts';
import { seedsOfGate } from './seeds-of-gate.ts';
import { runGate } from '../system/system-gate.ts';

const fresh = { seed: '1000' };
const none = { seed: null };

describe('a gate over a scenario that holds its seed', () => {
  it.each([
    ['begins with it', {}, none, false, { own: [], from: 7 }],
    ['takes another one that it names instead', { seed: 4 }, none, true, { own: [], from: 4 }],
    ['runs it before the fresh ones of a build', {}, fresh, false, { own: [7], from: 1000 }],
  ])(
    "chooses its seeds from the scenario's seed and the overrides: it %s",
    (_what, options, overrides, isRegression, seeds) => {
      expect(seedsOfGate({ seeds: [7] }, options, overrides, isRegression)).toEqual(seeds);
    },
  );

  it('runs a text seed before all others', () => {
    expect(seedsOfGate({ seeds: ['a1'] }, {}, none, false)).toEqual({ own: ['a1'], from: 1 });
  });
});

describe('a gate that names its seed', () => {
  it('still runs that seed as a regression test if the environment sets other seeds', () => {
    expect(seedsOfGate({}, { seed: 4 }, fresh, true)).toEqual({ own: [4], from: 1000 });
    expect(seedsOfGate({}, { seed: 4 }, fresh, false)).toEqual({ own: [], from: 1000 });
  });
});

describe('a regression test of a scenario that the first release has shrunk', () => {
  const where = { file: 'gates/system/seeds-of-gate.slow.test.ts', test: 'a stored scenario' };
  afterAll(() => {
    rmSync(directoryOf(where), { recursive: true, force: true });
  });

  it.each([null, '2/2'])(
    'fails while the bug exists, although no seed is stored (shard %s)',
    async (part) => {
      const shard = part === null ? null : { number: 2, of: 2 };
      const overrides = { replay: null, seed: null, runs: null, shard };
      const file = './dev/released/project/stored/tickets/scenario.yaml';
      expect(await runGate(file, { runs: 1 }, overrides, where)).toContain('both have ticket');
    },
  );
});
