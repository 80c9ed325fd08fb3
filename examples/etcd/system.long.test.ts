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
    expect(held).toEqual(expect.arrayContaining(['linearizable', 'assertions-hold', 'leader-commits-again']));
    expect((await runSystem(system, 3)).hash).toBe(hash);
  },
);

it(
  'a member starts again after a power loss that follows a defragmentation',
  { timeout: 1_200_000 },
  async () => {
    // etcd does not sync the folder after it has renamed the database. It syncs a new file before it depends on that.
    expect((await runSystem(system, 19)).violation).toBeNull();
  },
);
