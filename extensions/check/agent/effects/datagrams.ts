import { Socket } from 'node:dgram';
import type { Agent } from '../agent.ts';
import { bytesOf, patch } from '../patch.ts';

/** Drops the datagrams of experiments, as a network may. */
export function dropDatagrams({ isolation, memory, hub }: Agent): void {
  patch<Socket>(Socket.prototype, 'send', (_socket, args, send) => {
    if (!isolation.divertsEffects) {
      if (!memory.maySendLeftovers) return send(...args);
      void hub.call('withheld', 'datagrams');
    }
    const callback = args.findLast((arg) => typeof arg === 'function');
    const size = [args[0]].flat().reduce<number>((sum, chunk) => sum + bytesOf([chunk]).length, 0);
    if (callback !== undefined) queueMicrotask(() => void Reflect.apply(callback, undefined, [null, size]));
    return undefined;
  });
}
