import { program } from '../../runtime/current.ts';
import type { SyncScope } from '../../os/disk/journal.ts';
import type { Inode } from '../../os/disk/volume.ts';
import { PROMISE_CALL_OWNER } from '../../runtime/timer-queue.ts';
import { bindToContext } from '../timers/timers.ts';
import { callLater } from './system-call.ts';
import type { Outcome, SystemCall } from './system-call.ts';

/** Runs a system call asynchronously, as Node's thread pool does. */
export async function callAsync<R>(action: SystemCall<R>): Promise<R> {
  try {
    return await new Promise<R>((resolve, reject) => {
      const done = (outcome: Outcome<R>): void => {
        if ('result' in outcome) resolve(outcome.result);
        else reject(outcome.error instanceof Error ? outcome.error : new Error(String(outcome.error)));
      };
      callLater(
        action,
        PROMISE_CALL_OWNER,
        bindToContext(done as (outcome: unknown) => void, 'FSREQPROMISE'),
      );
    });
  } catch (error) {
    // A stack captured here includes the awaiting functions.
    if (error instanceof Error) Error.captureStackTrace(error, callAsync);
    throw error;
  }
}

/** Creates the promise-based form of an `fs` function. */
export function toPromiseForm<A extends unknown[], R>(
  call: (...given: A) => () => R,
): (...given: A) => Promise<R> {
  return (...given) => {
    let action: () => R;
    try {
      action = call(...given);
    } catch (error) {
      return Promise.reject(error instanceof Error ? error : new Error(String(error)));
    }
    return callAsync(action);
  };
}

/** Flushes a file to disk asynchronously, and records the start and end of the `fsync` in the trace. */
export function fsyncAsync(descriptor: number): Promise<void> {
  return syncAsync(descriptor, 'all');
}

/** Like {@link fsyncAsync}, but only for the file's data and size. */
export function fdatasyncAsync(descriptor: number): Promise<void> {
  return syncAsync(descriptor, 'data');
}

async function syncAsync(descriptor: number, scope: SyncScope): Promise<void> {
  const { files } = program();
  const resolveDescriptor = (): [Inode, string] => [
    files.inodeOf('fsync', descriptor),
    files.pathOf('fsync', descriptor),
  ];
  const [node, file] = await callAsync(
    Object.assign(resolveDescriptor, { use: 'none', target: descriptor } as const),
  );
  await new Promise<void>((resolve, reject) => {
    files.sync(file, node, scope, descriptor, (error) => (error === null ? resolve() : reject(error)));
  });
}
