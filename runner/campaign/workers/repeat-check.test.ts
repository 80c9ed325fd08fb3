import { expect, it } from 'vitest';
import { passedResult, violatedResult } from '../../../reports/testing/sample.ts';
import { CommandError } from '../../host/command-error.ts';
import { RepeatCheck } from './repeat-check.ts';

/** The seeds that are repeated in a campaign of 200, in which only the first fails. */
async function repeatedSeeds(kind: string, size: number, result = passedResult, fault: Error | null = null) {
  const seeds: number[] = [];
  const repeat = (seed: number) => (seeds.push(seed), { result, causes: ['a cause'] });
  const prepare = (seed: number) => ({
    system: { kind, repeat: () => repeat(seed), causesOfDifference: () => ['a cause'] },
  });
  const check = new RepeatCheck({ name: 'own', prepare } as never, [], {} as never);
  const pool = {
    size,
    runs: ({ from }: { from: number }) =>
      Promise.resolve({ runs: fault === null ? [repeat(from)] : [], fault }),
  };
  for (let seed = 1; seed <= 200; seed += 1)
    await check.take({ seed, result: seed === 1 ? violatedResult : passedResult } as never, pool as never);
  return seeds;
}

it.each([
  ['processes', 1, [2, 11, 101]],
  ['processes', 2, [2, 2, 11, 101]],
  ['programs', 2, [2]],
])('for %s in %i threads, repeats and compares the seeds %j', async (kind, size, seeds) => {
  expect(await repeatedSeeds(kind, size)).toEqual(seeds);
  await expect(repeatedSeeds(kind, size, { ...passedResult, hash: 'other' })).rejects.toMatchObject({
    kind: 'nondeterminism',
    notes: ['a cause', expect.stringContaining('--seed 2')],
  });
});

it('passes on the error of a repetition, except for Ctrl-C', async () => {
  expect(await repeatedSeeds('programs', 1, passedResult, new CommandError('interrupted', ''))).toEqual([]);
  await expect(
    repeatedSeeds('programs', 1, passedResult, new CommandError('internal', 'a bug')),
  ).rejects.toThrow('a bug');
});
