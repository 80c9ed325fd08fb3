import { callLater } from '../../node/fs/system-call.ts';
import type { DiskUse } from '../../os/disk/call-time.ts';
import { CALLBACK_CALL_OWNER } from '../../runtime/timer-queue.ts';
import { errnoOf } from './errno.ts';

/** A call that has not ended. It calls `done` with its result later, and never at once. Its goroutine sleeps meanwhile. */
export type Pending = (done: (result: number) => void) => void;

/** The result of a system call, or a negated errno. */
export type Result = number | Pending;

/** System calls by name. Each takes its arguments as signed numbers, and a pointer stays valid until the call ends. */
export type Calls = Readonly<Record<string, (...args: number[]) => Result>>;

/** A call that takes as long as the simulated disk needs. A crash can come right after its effect. */
export function onDisk(use: DiskUse, action: () => number | void): Pending {
  return (done) =>
    callLater(Object.assign(action, { use }), CALLBACK_CALL_OWNER, (outcome) =>
      done('result' in outcome ? (outcome.result ?? 0) : errnoOf(outcome.error)),
    );
}
