import { runSystem } from 'lockstep';
import type { RunResult } from 'lockstep';
import { expect, it } from 'vitest';
import { shop } from './system.ts';

async function runs(locks: 'yes' | 'no', seeds: number): Promise<readonly RunResult[]> {
  const results: RunResult[] = [];
  const system = shop(locks);
  for (let seed = 1; seed <= seeds; seed += 1) results.push(await runSystem(system, seed));
  return results;
}

it('sells the last lamp twice, and does so in each run of the seed', async () => {
  const results = await runs('no', 5);
  const messages = results.map(({ violation }) => violation?.message);
  expect(messages).toContain('2 of 1 lamps are sold');
  expect((await runs('no', 5)).map(({ hash }) => hash)).toEqual(results.map(({ hash }) => hash));
});

it('sells nothing twice if it locks what it reads', async () => {
  const results = await runs('yes', 6);
  expect(results.map(({ violation }) => violation)).toEqual(results.map(() => null));
});
