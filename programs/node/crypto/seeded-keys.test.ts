import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';

const FILE = fileURLToPath(new URL('../../testing/make-keys.mjs', import.meta.url));

async function outputOf(seed: number): Promise<readonly string[]> {
  let lines: readonly string[] = [];
  await simulate(seed, async (world) => {
    await world.start('machine', program(FILE));
    lines = world.logs('machine');
  });
  return lines;
}

it("derives keys and signatures from the run's seed", async () => {
  const first = await outputOf(1);
  expect(new Set(first).size).toBe(11);
  expect(await outputOf(1)).toEqual(first);
  expect(new Set([...first, ...(await outputOf(2))]).size).toBe(22);
});
