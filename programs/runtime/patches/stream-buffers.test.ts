import { getDefaultHighWaterMark } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { program } from '../program.ts';
import { simulate } from '../../script/simulate.ts';

it('streams of programs hold as much in each version of Node, and others as much as before', async () => {
  const before = getDefaultHighWaterMark(false);
  const file = fileURLToPath(new URL('../../testing/stream-buffers.mjs', import.meta.url));
  await simulate(1, async (world) => {
    await world.start('machine', program(file));
    expect(world.logs('machine')).toEqual(['16384 16384']);
  });
  expect(getDefaultHighWaterMark(false)).toBe(before);
});
