import { notify } from '../../os/processes/notify.ts';
import { program } from '../../runtime/current.ts';
import { ProgramLocal } from '../../runtime/program-local.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { expectNumber, withCode } from '../internal/argument-errors.ts';
import { setTimeout } from '../timers/timers.ts';
import { cloneMessage } from './message-copies.ts';

/** A thread's id, the time from which it receives messages, and the running threads of its process by their ids. */
const threads = new ProgramLocal((main) => ({ id: 0, startsAt: 0, all: new Map([[0, main]]) }));

/** Makes a new thread reachable by its id until it exits. */
export function registerThread(
  parent: RunningProgram,
  thread: RunningProgram,
  id: number,
  startsAt: number,
): void {
  const { all } = threads.get(parent);
  threads.set({ id, startsAt, all: all.set(id, thread) }, thread);
  thread.termination.atEnd.add(() => all.delete(id));
}

const FAILURES = {
  ERRORED: 'The destination thread threw an error while processing the message',
  FAILED: 'Cannot find the destination thread or listener',
  SAME_THREAD: 'Cannot sent a message to the same thread',
  TIMEOUT: 'Sending a message to another thread timed out',
};

type Failure = keyof typeof FAILURES;

const errorOf = (failure: Failure): Error =>
  withCode(new Error(FAILURES[failure]), `ERR_WORKER_MESSAGING_${failure}`);

function deliver({ process }: RunningProgram, value: unknown, source: number): Failure | null {
  try {
    return process.emit('workerMessage', value, source) ? null : 'FAILED';
  } catch {
    return 'ERRORED';
  }
}

/** Implements `postMessageToThread` of `node:worker_threads`. */
export function postMessageToThread(id: number, value: unknown, ...given: unknown[]): Promise<void> {
  const [transfer = [], timeout] = typeof given[0] === 'number' ? [[], given[0]] : given;
  const sender = program();
  const own = threads.get();
  return new Promise((resolve, reject) => {
    if (timeout !== undefined) expectNumber('timeout', timeout);
    const receiver = own.all.get(id);
    if (receiver === sender) throw errorOf('SAME_THREAD');
    if (receiver === undefined) throw errorOf('FAILED');
    const { data, ports } = cloneMessage(value, transfer as unknown[], receiver);
    for (const port of ports) port.moveTo(receiver);
    if (timeout !== undefined) setTimeout(() => reject(errorOf('TIMEOUT')), timeout).unref();
    const receive = (): void => {
      const failure = deliver(receiver, data, own.id);
      notify(sender, () => (failure === null ? resolve() : reject(errorOf(failure))));
    };
    notify(
      receiver,
      () => notify(receiver, receive),
      Math.max(0, threads.get(receiver).startsAt - sender.kernel.now),
    );
  });
}
