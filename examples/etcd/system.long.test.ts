import { runSystem } from 'lockstep';
import { expect, it } from 'vitest';
import system from './system.ts';

it(
  'etcd is linearizable and keeps the guarantees of watches, in a run that repeats',
  { timeout: 1_200_000 },
  async () => {
    const { violation, properties, hash } = await runSystem(system, 3);
    const held = properties.filter(({ status }) => status === 'held').map(({ id }) => id);

    expect(violation).toBeNull();
    expect(held).toEqual(expect.arrayContaining(['linearizable', 'assertions-hold']));
    expect((await runSystem(system, 3)).hash).toBe(hash);
  },
);

it('a power loss can leave a member that never starts again', { timeout: 1_200_000 }, async () => {
  const { violation } = await runSystem(system, 19);

  expect(violation?.property).toBe('programs-restart');
  expect(violation?.seen).toContain('failed to recover v3 backend from snapshot');
});
