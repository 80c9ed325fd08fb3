import { expect, it, vi } from 'vitest';
import { ON_LINUX } from '../../../../../dev/vitest/host.ts';
import { listenLocally, socketPath } from '../testing/local-socket.ts';
import { MockSocket } from '../testing/mock-socket.ts';
import { exchange, listensAt, shareUnchanged, startServer } from './test-server.ts';

it.runIf(ON_LINUX)('tells whether a server listens', async () => {
  expect(await listensAt(await listenLocally(() => undefined))).toBe(true);
  expect(await listensAt(socketPath())).toBe(false);
});

it('reads until a response is complete, or the connection closes', async () => {
  const socket = new MockSocket();
  const request = () =>
    exchange(socket, Buffer.from('?'), (bytes) => (bytes.length < 2 ? null : String(bytes)));
  const first = request();
  for (const text of ['a', 'b']) socket.emit('data', Buffer.from(text));
  expect(await first).toBe('ab');
  const second = request();
  socket.destroy();
  await expect(second).rejects.toThrow('has closed the connection');
});

it('keeps the identity of unchanged contents', () => {
  const [before, now] = [{ tables: { a: '1', b: '2' } }, { tables: { a: '1', b: '3', c: '4' } }];
  expect(shareUnchanged(undefined, now)).toBe(now);
  expect(shareUnchanged(before, structuredClone(before))).toBe(before);
  expect(shareUnchanged(before, now)).toEqual(now);
});

it('quotes the log of a server that exits while it starts', async () => {
  const check = vi.fn();
  const supervisor = {
    kind: { name: 'mock' },
    start: vi.fn(),
    close: vi.fn(),
    deadline: () => ({ check }),
    hasEnded: () => check.mock.calls.length > 0,
    outputOf: () => ['no', 'room'],
  };
  await expect(startServer(supervisor, '', () => check.mock.calls.length > 1)).rejects.toThrow(
    'the temporary mock server does not start: no\nroom',
  );
  expect(check).toHaveBeenCalledTimes(1);
  expect(supervisor.close).toHaveBeenCalledTimes(1);
});
