import { expect, it } from 'vitest';
import { failedSeed } from './seed-checks.ts';

/** Checks the seeds of a scenario in which one seed fails, and each run takes `ms`. */
function check(failing: number, ms: number, mutant: string | null = null, gate?: object) {
  let now = 5_000;
  const prepare = (seed: number) => ({
    run() {
      now += ms;
      return Promise.resolve({ result: { violation: seed === failing ? { property: 'safe' } : null } });
    },
  });
  return failedSeed({ prepare } as never, { scenario: './ring.ts', mutant }, {
    clock: () => now,
    gate,
  } as never);
}

it('tries ten seeds, for at most a second', async () => {
  expect({
    tenthSeed: await check(10, 0),
    eleventhSeed: await check(11, 0),
    withinSecond: await check(3, 499),
    afterSecond: await check(3, 500),
  }).toMatchObject({
    tenthSeed: { seed: 10, property: 'safe' },
    eleventhSeed: null,
    withinSecond: { seed: 3 },
    afterSecond: null,
  });
});

it('gives the command that repeats a failure, except in a gate', async () => {
  expect((await check(1, 0))?.rerun).not.toMatch('--mutant');
  expect((await check(1, 0, 'bug'))?.rerun).toMatch('--system ./ring.ts --mutant bug');
  expect((await check(1, 0, null, {}))?.rerun).toBeNull();
});
