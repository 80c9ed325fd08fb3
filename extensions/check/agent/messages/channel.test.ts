import { expect, it, vi } from 'vitest';
import { Channel } from './channel.ts';

it.each([true, false])('keeps its process alive until the last result (writable: %s)', async (writable) => {
  const socket = { writable, write: vi.fn(), ref: vi.fn(), unref: vi.fn() };
  const channel = new Channel<{ read(): string }>(socket, {});
  const results = Promise.all([channel.call('read'), channel.call('read')]);
  await channel.receive({ id: 2, result: 'b' });
  expect(socket.unref).not.toHaveBeenCalled();
  await channel.receive({ id: 1, result: 'a' });
  expect(socket.unref).toHaveBeenCalledOnce();
  expect(await results).toEqual(['a', 'b']);
  expect(socket.write).toHaveBeenCalledTimes(writable ? 2 : 0);
});
