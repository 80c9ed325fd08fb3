import { ExitError, program } from '../../current.ts';
import { callMicros, transferMicros } from '../../disk/call-time.ts';
import type { DiskUse } from '../../disk/call-time.ts';
import type { TimerOwner } from '../../timer-queue.ts';

/** What is to be done by the system. */
export interface SystemCall<R> {
  (): R;
  /** Absent: it looks something up. */
  readonly use?: DiskUse;
  /** The path or the descriptor that it is about. */
  readonly target?: unknown;
}

/** How a call has ended. */
export type Outcome<R> = { readonly result: R } | { readonly error: unknown };

/** Node writes a whole file in pieces of this size. */
const PIECE_BYTES = 512 * 1024;

/** The piece that is written next, when so many bytes have been. */
export function pieceOf(data: Uint8Array, written: number): Uint8Array {
  return data.subarray(written, written + PIECE_BYTES);
}

/** Makes a call while the program does nothing else. */
export function callNow<R>(call: SystemCall<R>): R {
  const { files, kernel } = program();
  // What is written to a standard stream is logged, which takes no time.
  if (kernel.isObserved || call.target === 1 || call.target === 2) return call();
  const { latency, random } = files.disk;
  kernel.spend(callMicros(call.use ?? 'look', latency, random));
  try {
    return files.inCall(call);
  } finally {
    kernel.spend(transferMicros(files.takeTransferred(), latency, random));
  }
}

/** Has a thread of Node make a call: it is done after a while, and what was asked for later may be done sooner. */
export function callLater<R>(
  call: SystemCall<R>,
  owner: TimerOwner,
  done: (outcome: Outcome<R>) => void,
): void {
  const { files, kernel } = program();
  const { disk } = files;
  const act = (): void => {
    const outcome = outcomeOf(() => files.inCall(call));
    const rest = transferMicros(files.takeTransferred(), disk.latency, disk.random);
    if (rest === 0) done(outcome);
    else kernel.after(rest, () => done(outcome), owner);
  };
  const use = call.target === 1 || call.target === 2 ? 'none' : (call.use ?? 'look');
  kernel.after(callMicros(use, disk.latency, disk.random), act, owner);
}

function outcomeOf<R>(call: () => R): Outcome<R> {
  try {
    return { result: call() };
  } catch (error) {
    if (error instanceof ExitError) throw error;
    return { error };
  }
}
