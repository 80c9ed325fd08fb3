import { program } from '../../runtime/current.ts';
import type { SyncNote } from '../../os/disk/files.ts';
import type { Node } from '../../os/disk/volume.ts';
import { PROMISED_CALL } from '../../runtime/timer-queue.ts';
import { inContext } from '../timers/timers.ts';
import { callLater } from './system-call.ts';
import type { Outcome, SystemCall } from './system-call.ts';

/** Runs a system call asynchronously, as Node's thread pool does. */
export async function later<R>(action: SystemCall<R>): Promise<R> {
  try {
    return await new Promise<R>((resolve, reject) => {
      const done = (outcome: Outcome<R>): void => {
        if ('result' in outcome) resolve(outcome.result);
        else reject(outcome.error instanceof Error ? outcome.error : new Error(String(outcome.error)));
      };
      callLater(action, PROMISED_CALL, inContext(done as (outcome: unknown) => void, 'FSREQPROMISE'));
    });
  } catch (error) {
    // A stack captured here includes the awaiting functions.
    if (error instanceof Error) Error.captureStackTrace(error, later);
    throw error;
  }
}

/** The promise form of an `fs` function. */
export function promised<A extends unknown[], R>(
  call: (...given: A) => () => R,
): (...given: A) => Promise<R> {
  return (...given) => {
    let action: () => R;
    try {
      action = call(...given);
    } catch (error) {
      return Promise.reject(error instanceof Error ? error : new Error(String(error)));
    }
    return later(action);
  };
}

/** Asynchronous `fsync`. */
export async function synced(descriptor: number): Promise<void> {
  const { files, kernel } = program();
  const look = (): [Node, string] => [files.nodeOf('fsync', descriptor), files.pathOf('fsync', descriptor)];
  const [node, file] = await later(Object.assign(look, { use: 'none', target: descriptor } as const));
  kernel.note({ kind: 'fsync', file } satisfies SyncNote);
  await new Promise<void>((resolve) => {
    files.storeOf(node).sync(node.id, resolve);
  });
  kernel.note({ kind: 'fsync-done', file } satisfies SyncNote);
}
