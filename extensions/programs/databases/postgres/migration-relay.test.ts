import { expect, it, vi } from 'vitest';
import { MockSocket } from '../shared/testing/mock-socket.ts';
import { relay } from './migration-relay.ts';
import { wire } from './testing/wire-messages.ts';

it('passes pipelined requests on only when the server is idle', () => {
  const [client, backend] = [new MockSocket(), Object.assign(new MockSocket(), { pipe: vi.fn() })];
  const observer = { onRequest: vi.fn(), onStatements: vi.fn(), onIdle: vi.fn() };
  relay(client, backend, observer);
  client.emit('data', wire('P\0select', 'H', 'B', 'S', 'Qcopy', 'd', 'c', 'X'));
  const after = (response: string) => {
    backend.emit('data', wire(response));
    return backend.take();
  };
  expect(['K\0\0\0\x07', 'Z', 'C', 'Z', 'G'].map(after)).toEqual([
    wire(),
    wire('P\0select', 'H', 'B', 'S'),
    wire(),
    wire('Qcopy'),
    wire('d', 'c', 'X'),
  ]);
  expect(observer.onStatements.mock.calls).toEqual([
    [7, ['select']],
    [7, ['copy']],
  ]);
  expect(observer.onRequest).toHaveBeenCalledTimes(7);
  expect(observer.onIdle).toHaveBeenCalledTimes(3);
});
