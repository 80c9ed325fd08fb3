import { runSystem } from 'lockstep';
import { expect, it } from 'vitest';
import { office } from './system.ts';

/** Returns the property that a seed's run violates, and the run's hash. */
async function outcome(appendOnly: 'always' | false): Promise<readonly unknown[]> {
  const { violation, hash } = await runSystem(office(appendOnly), 1);
  return [violation?.property, hash];
}

it('loses accepted letters if Redis writes nothing to its disk, and does so in each run of the seed', async () => {
  const first = await outcome(false);
  expect(first[0]).toBe('an-accepted-letter-is-kept');
  expect(await outcome(false)).toEqual(first);
});

it('keeps accepted letters if Redis syncs each write', async () => {
  expect((await outcome('always'))[0]).toBeUndefined();
});
