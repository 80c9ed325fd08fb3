import { Socket } from 'node:dgram';
import type { Agent } from '../agent.ts';
import { bytesOf, patch } from '../patch.ts';

/**
 * Drops the datagrams of experiments, as a network may. Clients for metrics collect theirs in a string and send it from a
 * timer, so after experiments, background work reaches only the sockets of its own process.
 */
export function dropDatagrams({ isolation, memory, hub }: Agent): void {
  const ownPorts = new Map<Socket, unknown>();
  patch<Socket>(Socket.prototype, 'emit', (socket, args, emit) => {
    if (args[0] === 'listening') ownPorts.set(socket, socket.address().port);
    if (args[0] === 'close') ownPorts.delete(socket);
    return emit(...args);
  });
  patch<Socket>(Socket.prototype, 'send', (_socket, args, send) => {
    if (!isolation.divertsEffects) {
      const port = args.findLast((arg) => typeof arg === 'number');
      if (!memory.followsExperiments || [...ownPorts.values()].includes(port)) return send(...args);
      void hub.call('withheld', 'datagrams');
    }
    const callback = args.findLast((arg) => typeof arg === 'function');
    const size = [args[0]].flat().reduce<number>((sum, chunk) => sum + bytesOf([chunk]).length, 0);
    if (callback !== undefined) queueMicrotask(() => void Reflect.apply(callback, undefined, [null, size]));
    return undefined;
  });
}
