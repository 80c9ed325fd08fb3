import { Socket } from 'node:dgram';
import type { Agent } from '../agent.ts';
import { isLoopback } from '../own-servers.ts';
import { bytesOf, patch } from '../patch.ts';

/** Drops the datagrams of experiments, and those to other machines, as a network may. A view would make them fail. */
export function dropDatagrams({ isolation }: Agent): void {
  patch<Socket>(Socket.prototype, 'send', (socket, args, send) => {
    if (!isolation.divertsEffects && isLoopback(hostOf(socket, args))) return send(...args);
    const callback = args.findLast((arg) => typeof arg === 'function');
    const size = [args[0]].flat().reduce<number>((sum, chunk) => sum + bytesOf([chunk]).length, 0);
    if (callback !== undefined) queueMicrotask(() => void Reflect.apply(callback, undefined, [null, size]));
    return undefined;
  });
}

/** A socket that is not connected takes the port and the host after the message, or after its offset and length. */
function hostOf(socket: Socket, [, ...args]: readonly unknown[]): string {
  try {
    return socket.remoteAddress().address;
  } catch {
    const hasRange = Boolean(args[2]) && typeof args[2] !== 'function';
    const host = args[hasRange ? 3 : 1];
    return typeof host === 'string' && host !== '' ? host : 'localhost';
  }
}
