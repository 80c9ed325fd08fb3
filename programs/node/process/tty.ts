import real from 'node:tty';
import { Socket } from '../net/socket.ts';

/** Node throws for an invalid descriptor. */
function expectDescriptor(Real: new (descriptor: number) => unknown, descriptor: unknown): void {
  if (!Number.isInteger(descriptor) || Number(descriptor) < 0) void new Real(descriptor as number);
}

class ReadStream extends Socket {
  constructor(descriptor: unknown) {
    expectDescriptor(real.ReadStream, descriptor);
    super();
  }
}

class WriteStream extends Socket {
  constructor(descriptor: unknown) {
    expectDescriptor(real.WriteStream, descriptor);
    super();
  }
}

/** Node's colour detection, which reads environment variables. */
for (const name of ['getColorDepth', 'hasColors'])
  Object.defineProperty(
    WriteStream.prototype,
    name,
    Object.getOwnPropertyDescriptor(real.WriteStream.prototype, name) ?? {},
  );

/** `node:tty`: no machine has a terminal. */
export const tty = { isatty: (): boolean => false, ReadStream, WriteStream };
