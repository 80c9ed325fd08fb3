import { Readable, Writable } from 'node:stream';
import { notify } from '../../os/processes/notify.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { Timer } from '../../runtime/timer-queue.ts';

/** Delay of a timer that only keeps the program alive: longer than any run. */
const FOR_EVER = 1e13;

/** The stdin of a worker thread or a child process. */
interface ChildInput {
  /** The parent's end of the pipe. */
  readonly stdin: Writable;
  readonly giveTo: (process: object) => void;
}

/** Creates the stdin pipe of a child. Reading it keeps the child alive until EOF. */
export function createStdinPipe(child: () => RunningProgram): ChildInput {
  let keepAliveTimer: Timer | null = null;
  const inside = new Readable({
    read() {
      keepAliveTimer ??= child().kernel.after(FOR_EVER, () => undefined, {
        hasRef: () => true,
        resource: 'PipeWrap',
      });
    },
  });
  Object.assign(inside, { fd: 0 });
  const push = (chunk: unknown): void =>
    notify(child(), () => {
      inside.push(chunk);
      if (chunk === null && keepAliveTimer !== null) keepAliveTimer.callback = null;
    });
  const stdin = new Writable({
    decodeStrings: false,
    write(chunk, _encoding, done) {
      push(chunk);
      done();
    },
    final(done) {
      push(null);
      done();
    },
  });
  const giveTo = (process: object): void =>
    void Object.defineProperty(process, 'stdin', { get: () => inside, configurable: true });
  return { stdin, giveTo };
}
