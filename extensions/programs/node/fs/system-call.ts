import type { Micros } from '../../../../sim/index.ts';
import { systemError } from '../../os/disk/system-error.ts';
import type { ErrorCode } from '../../os/disk/system-error.ts';
import { ExitError, program } from '../../runtime/current.ts';
import { callMicros, transferMicros } from '../../os/disk/call-time.ts';
import type { DiskUse } from '../../os/disk/call-time.ts';
import type { FileStore } from '../../os/disk/file-store.ts';
import { RETRY_MICROS } from '../../runtime/kernel.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import type { TimerOwner } from '../../runtime/timer-queue.ts';
import { unsupported } from '../unsupported/unsupported.ts';
import { pathOf } from './arguments.ts';
import { reportKernelFile } from './kernel-files.ts';

/** A validated system call that has not run yet. */
export interface SystemCall<R> {
  (): R;
  /** How the call uses the disk, which determines its latency. By default, it is a read-only access. */
  readonly use?: DiskUse;
  /** The path or file descriptor that the call operates on. */
  readonly target?: unknown;
}

/** The result or error of a call. */
export type Outcome<R> = { readonly result: R } | { readonly error: unknown };

/** Node writes a whole file in chunks of this size. */
const CHUNK_BYTES = 512 * 1024;

/** The number of synchronous calls in one step after which a program counts as busy-waiting. */
const MAX_CALLS = 100_000;

/**
 * Returns the next part of `data` to write to a file, given that its first `written` bytes have been written.
 * A part has at most `CHUNK_BYTES`.
 */
export function nextChunk(data: Uint8Array, written: number): Uint8Array {
  return data.subarray(written, written + CHUNK_BYTES);
}

/** Runs a system call synchronously, blocking the program. */
export function callNow<R>(call: SystemCall<R>): R {
  const { files, kernel } = program();
  // Writes to stdout and stderr are logged, which takes no time.
  if (kernel.isObserved || isLogged(call)) return call();
  reportKernelFile(call.target);
  const store = storeFor(call);
  expectProgress(store, kernel);
  kernel.spend(store.oneWayMicros() + callMicros(useOf(call), store.latency, kernel.diskRandom));
  kernel.spend(contentionDelay(call, store));
  // Synchronous code cannot be suspended, so the call proceeds, and the program is blocked after this step
  // instead.
  if (!store.isReachedBy(kernel)) kernel.waitUntil(() => store.isReachedBy(kernel));
  const outcome = outcomeOf(() => files.inCall(store, call));
  // The program crashed during the call. Its next call throws instead: a loop that retries this one on any error
  // would never end.
  if (outcome === null) return undefined as R;
  kernel.spend(completionDelay(store));
  if ('error' in outcome) throw outcome.error;
  return outcome.result;
}

/** Runs a system call as Node's thread pool does: it completes after a delay, and later calls may complete first. */
export function callLater<R>(
  call: SystemCall<R>,
  owner: TimerOwner,
  done: (outcome: Outcome<R>) => void,
): void {
  const { files, kernel } = program();
  reportKernelFile(call.target);
  const store = storeFor(call);
  const after = (delay: Micros, action: () => void): void => {
    kernel.after(delay, () => (store.isReachedBy(kernel) ? action() : after(RETRY_MICROS, action)), owner);
  };
  const act = (hasWaited = false): void => {
    const wait = contentionDelay(call, store);
    if (wait > 0 && !hasWaited) return after(wait, () => act(true));
    // No second deferral, or a program that is always ahead would starve this call.
    kernel.spend(wait);
    const outcome = outcomeOf(() => files.inCall(store, call));
    if (outcome === null) return;
    const rest = completionDelay(store);
    if (rest === 0) done(outcome);
    else after(rest, () => done(outcome));
  };
  after(store.oneWayMicros() + callMicros(useOf(call), store.latency, kernel.diskRandom), act);
}

const isLogged = ({ target }: SystemCall<unknown>): boolean => target === 1 || target === 2;
const useOf = (call: SystemCall<unknown>): DiskUse => (isLogged(call) ? 'none' : (call.use ?? 'read'));

function storeFor({ target }: SystemCall<unknown>): FileStore {
  const { files } = program();
  if (files.mounts.size === 0) return files.disk;
  if (typeof target === 'number' || typeof target === 'string') return files.storeAt(target);
  const isPath = target instanceof Uint8Array || (target instanceof URL && target.protocol === 'file:');
  return isPath ? files.storeAt(pathOf(target)) : files.disk;
}

/**
 * Returns how long a modifying call must wait for another program that is in the middle of a series of
 * synchronous calls.
 */
function contentionDelay(call: SystemCall<unknown>, store: FileStore): Micros {
  return useOf(call) === 'change' ? (store.timeline?.waitAt(store.clock) ?? 0) : 0;
}

/** The delay from a call's effect until the program gets its result. */
function completionDelay(store: FileStore): Micros {
  const { files, kernel } = program();
  return transferMicros(files.takeTransferred(), store.latency, kernel.diskRandom) + store.oneWayMicros();
}

/** Ends the run if the program busy-waits for another one, which then cannot run. */
function expectProgress(store: FileStore, kernel: Kernel): void {
  kernel.calls += 1;
  if (store.timeline === null || kernel.calls < MAX_CALLS) return;
  const hint =
    'No other program runs meanwhile, so a lock is never released. Await a timer between attempts.';
  unsupported('a loop of synchronous file operations that waits for another program', hint, callNow);
}

/** Runs a call and captures its result or error. Returns null if the program exited during the call. */
function outcomeOf<R>(call: () => R): Outcome<R> | null {
  try {
    return { result: call() };
  } catch (error) {
    return error instanceof ExitError ? null : { error };
  }
}

/** A validated system call that has not run yet. `withDiskUses` makes it a {@link SystemCall}. */
export type Action<R> = () => R;

/** Runs several operations as one system call: errors are reported under its name. */
export function asCall<R>(call: string, paths: readonly [string, string?], action: () => R): R {
  try {
    return action();
  } catch (error) {
    const { code, errno } = error as NodeJS.ErrnoException;
    throw errno === undefined ? error : systemError(code as ErrorCode, call, ...paths);
  }
}
