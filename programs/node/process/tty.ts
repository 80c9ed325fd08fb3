import real from 'node:tty';
import { Socket } from '../net/socket.ts';

/** Node says what is wrong with the number of a file that no terminal could have. */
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

/** What a terminal can do, by the variables of its program. */
for (const name of ['getColorDepth', 'hasColors'])
  Object.defineProperty(
    WriteStream.prototype,
    name,
    Object.getOwnPropertyDescriptor(real.WriteStream.prototype, name) ?? {},
  );

/** `node:tty`: no machine has a terminal. */
export const tty = { isatty: (): boolean => false, ReadStream, WriteStream };
