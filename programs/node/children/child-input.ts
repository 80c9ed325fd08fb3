import { Readable, Writable } from 'node:stream';
import { notify } from '../../os/processes/notify.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { Timer } from '../../runtime/timer-queue.ts';

/** What keeps a program running does so for longer than any run. */
const FOR_EVER = 1e13;

/** The input of a thread or a child process. */
interface ChildInput {
  /** What its parent writes to. */
  readonly stdin: Writable;
  readonly giveTo: (process: object) => void;
}

/** The input of another program on the machine. One that reads it waits for its end. */
export function inputOf(child: () => RunningProgram): ChildInput {
  let waiting: Timer | null = null;
  const inside = new Readable({
    read() {
      waiting ??= child().kernel.after(FOR_EVER, () => undefined, {
        hasRef: () => true,
        resource: 'PipeWrap',
      });
    },
  });
  Object.assign(inside, { fd: 0 });
  const push = (chunk: unknown): void =>
    notify(child(), () => {
      inside.push(chunk);
      if (chunk === null && waiting !== null) waiting.callback = null;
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
