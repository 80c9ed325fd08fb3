import { expect, it, vi } from 'vitest';
import { MockSocket } from '../shared/testing/mock-socket.ts';
import { encodeStartupMessage } from './messages.ts';
import { onStartup } from './startup.ts';
import { REQUEST, startupPacket } from './testing/wire-messages.ts';

it.each([
  [encodeStartupMessage({ user: 'ann' }), [[{ user: 'ann' }]], 'open'],
  [startupPacket(REQUEST.cancel, 1, 2), [], 'destroyed'],
])('declines encryption, and accepts only a login (case %#)', (packet, starts, state) => {
  const [client, start] = [Object.assign(new MockSocket(), { pause: () => [] }), vi.fn()];
  onStartup(client, start);
  for (const byte of Buffer.concat([startupPacket(REQUEST.gssapi), startupPacket(REQUEST.tls), packet]))
    client.emit('data', Buffer.of(byte));
  expect(String(client.take())).toBe('NN');
  expect(start.mock.calls).toEqual(starts);
  expect(client.state).toEqual(state);
});
