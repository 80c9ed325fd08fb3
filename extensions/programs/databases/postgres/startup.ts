import type { Socket } from 'node:net';
import { parseStartupPacket } from './messages.ts';

/** Reads a real client's startup message, and declines encryption. The client is paused when `start` is called. */
export function onStartup(client: Socket, start: (settings: Readonly<Record<string, string>>) => void): void {
  let unread: Buffer = Buffer.alloc(0);
  const read = (data: Buffer): void => {
    unread = Buffer.concat([unread, data]);
    const found = parseStartupPacket(unread);
    if (found === null) return;
    const { packet, rest } = found;
    unread = rest;
    if (packet.kind === 'tls' || packet.kind === 'gssapi') client.write('N');
    else if (packet.kind === 'start') {
      client.off('data', read).pause().unshift(rest);
      start(packet.settings);
    } else client.destroy();
  };
  client.on('data', read);
}
