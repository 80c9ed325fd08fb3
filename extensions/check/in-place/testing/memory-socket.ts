import { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';

/** A socket that passes its writes to a function, and closes as soon as it is ended. */
export function memorySocket(receive: (data: Buffer) => unknown): Socket {
  const self = (): EventEmitter => socket;
  const close = (): void => {
    if (socket.closed) return;
    Object.assign(socket, { writable: false, closed: true, destroyed: true });
    queueMicrotask(() => socket.emit('close'));
  };
  const socket = Object.assign(new EventEmitter(), {
    writable: true,
    closed: false,
    destroyed: false,
    write: (data: Buffer) => queueMicrotask(() => void receive(Buffer.from(data))),
    setNoDelay: self,
    ref: self,
    unref: self,
    end: close,
    destroy: close,
    resetAndDestroy: close,
  });
  return self() as Socket;
}
