import { Socket } from 'node:dgram';
import type { Agent } from '../agent.ts';
import type { Address } from '../messages/messages.ts';
import { isLoopback } from '../own-servers.ts';
import { bytesOf, patch } from '../patch.ts';

/** Drops datagrams, as a network may, because in a view they would cause errors. Only the tests reach the sockets of their own process. */
export function dropDatagrams({ isolation }: Agent): void {
  const ownPorts = new Map<Socket, number>();
  const mayReach = (address: Address): boolean =>
    'host' in address && isLoopback(address.host) && [...ownPorts.values()].includes(address.port);
  patch<Socket>(Socket.prototype, 'emit', (socket, args, emit) => {
    if (args[0] === 'listening') ownPorts.set(socket, socket.address().port);
    if (args[0] === 'close') ownPorts.delete(socket);
    return emit(...args);
  });
  patch<Socket>(Socket.prototype, 'send', (socket, args, send) => {
    if (!isolation.divertsEffects && mayReach(destinationOf(socket, args))) return send(...args);
    const callback = args.findLast((arg) => typeof arg === 'function');
    const size = [args[0]].flat().reduce<number>((sum, chunk) => sum + bytesOf([chunk]).length, 0);
    if (callback !== undefined) queueMicrotask(() => void Reflect.apply(callback, undefined, [null, size]));
    return undefined;
  });
}

/** A socket that is not connected takes the port and the host after the message, or after its offset and length. */
function destinationOf(socket: Socket, [, ...args]: readonly unknown[]): Address {
  try {
    const { address: host, port } = socket.remoteAddress();
    return { host, port };
  } catch {
    const hasRange = Boolean(args[2]) && typeof args[2] !== 'function';
    const [port, host] = args.slice(hasRange ? 2 : 0);
    return { host: typeof host === 'string' && host !== '' ? host : 'localhost', port: Number(port) };
  }
}
