import real from 'node:tty';
import { Socket } from '../net/socket.ts';

/** Validates a file descriptor by passing an invalid one to Node's real class, which throws. */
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

/** Reuses Node's colour detection, which only reads environment variables. */
for (const name of ['getColorDepth', 'hasColors'])
  Object.defineProperty(
    WriteStream.prototype,
    name,
    Object.getOwnPropertyDescriptor(real.WriteStream.prototype, name) ?? {},
  );

/** The exports of the simulated `node:tty`. No simulated machine has a terminal. */
export const tty = { isatty: (): boolean => false, ReadStream, WriteStream };
