import { expect, it } from 'vitest';
import { simulate } from '../../script/simulate.ts';
import { programWith } from '../../testing/observed-run.ts';

it("a program's uninitialized buffers have neither zeros nor anything of the real memory", async () => {
  const app = programWith(`export function isClean() {
    const last = Buffer.allocUnsafe(8);
    new Uint8Array(last.buffer, last.byteOffset).fill(7); // the unused part of Node's pool
    const buffers = [8, 500, 20_000].flatMap((size) => [Buffer.allocUnsafe(size), Buffer.allocUnsafeSlow(size)]);
    return buffers.every((buffer) => buffer.every((byte) => byte === 0xa5));
  }`);
  await simulate(1, async (world) => {
    await world.start('app', app);
    expect(await world.call('app', 'isClean')).toBe(true);
  });
});
