import { getDefaultHighWaterMark } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { program } from '../program.ts';
import { simulate } from '../../script/simulate.ts';

it('gives programs the same stream buffer size on every version of Node, and leaves it unchanged for other code', async () => {
  const before = getDefaultHighWaterMark(false);
  const file = fileURLToPath(new URL('../../testing/stream-buffers.mjs', import.meta.url));
  await simulate(1, async (world) => {
    await world.start('machine', program(file));
    expect(world.logs('machine')).toEqual(['16384 16384']);
  });
  expect(getDefaultHighWaterMark(false)).toBe(before);
});
