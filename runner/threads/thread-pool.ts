import type { SimulationBackend } from '../backend/simulation-backend.ts';
import { allReceived, adoptReceived } from '../files/input-pipe.ts';
import { CommandError, asCommandError, messageOf } from '../host/command-error.ts';
import type { Host, StartThreads, ThreadOptions } from '../host/host.ts';
import { deserializeError, serializeError } from './serialized-error.ts';
import type { SerializedError } from './serialized-error.ts';

/** Work that threads can do. `Setup`, `Task` and `Result` are plain data, because they are copied between threads. */
export interface ThreadJob<Setup, Task, Result> {
  /** Identifies the job among those that the program's threads serve. */
  readonly name: string;
  /** Prepares one thread before its first task, and returns the function that runs a task. */
  start(setup: Setup, thread: ThreadContext): Promise<(task: Task) => Result | Promise<Result>>;
}

/** What a job can use inside its thread. */
export interface ThreadContext {
  readonly host: Host;
  readonly backend: SimulationBackend;
  /** Whether the main thread has called {@link ThreadPool.stop}. */
  readonly isStopped: () => boolean;
}

/** Threads that run the tasks of one job. */
export interface ThreadPool<Task, Result> {
  readonly size: number;
  /**
   * Runs a task. `activity` names it in the error that reports a thread's exit.
   *
   * @throws {CommandError} the error of the task, or one of kind `internal` if its thread exited
   */
  run(task: Task, activity: string): Promise<Result>;
  /** Asks the running tasks to end soon. If `graceMs` is given, the threads are destroyed after that time. */
  stop(graceMs?: number): void;
  close(): Promise<void>;
}

/** The `workerData` of a thread. */
export interface ThreadData {
  readonly job: string;
  readonly setup: unknown;
  /** Shared memory whose only element becomes 1 when the pool is stopped. */
  readonly stop: Int32Array;
  /** The inputs that came through pipes, by path. A thread cannot read them again. */
  readonly received: ReadonlyMap<string, Uint8Array>;
}

/** A task's result, or its error as plain data, because an error loses its class when it is copied between threads. */
type ThreadResponse<Result> = { readonly result: Result } | { readonly error: SerializedError };

/** Starts threads for a job. Each loads this same program, so that it has the same code and the same known bug. */
export async function startThreadPool<Setup, Task, Result>(
  startThreads: StartThreads,
  job: ThreadJob<Setup, Task, Result>,
  setup: Setup,
  options: Omit<ThreadOptions, 'data'>,
): Promise<ThreadPool<Task, Result>> {
  const stop = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const data: ThreadData = { job: job.name, setup, stop, received: allReceived() };
  const threads = await startThreads({ ...options, data });
  let destroyTimer: NodeJS.Timeout | undefined;
  return {
    size: options.size,
    async run(task, activity) {
      const response = (await threads.run(task).catch((error: unknown) => {
        if (destroyTimer !== undefined)
          throw new CommandError('interrupted', `interrupted during ${activity}`);
        const message = `internal error in Lockstep: a thread exited during ${activity}: ${messageOf(error)}`;
        throw new CommandError('internal', message, { cause: error });
      })) as ThreadResponse<Result>;
      if ('error' in response) throw deserializeError(response.error);
      return response.result;
    },
    stop(graceMs) {
      Atomics.store(stop, 0, 1);
      if (graceMs !== undefined) destroyTimer ??= setTimeout(() => void threads.destroy(), graceMs);
    },
    async close() {
      clearTimeout(destroyTimer);
      await threads.destroy();
    },
  };
}

/** Returns the function that a worker thread calls with each task. */
export function serveTasks(
  { job: name, setup, stop, received }: ThreadData,
  jobs: readonly ThreadJob<never, never, unknown>[],
  { host, backend }: Omit<ThreadContext, 'isStopped'>,
): (task: unknown) => Promise<ThreadResponse<unknown>> {
  const job = jobs.find((each) => each.name === name);
  if (job === undefined) throw new Error(`this program has no job '${name}'`);
  adoptReceived(received);
  const isStopped = (): boolean => Atomics.load(stop, 0) !== 0;
  let started: Promise<(task: never) => unknown> | undefined;
  return async (task) => {
    try {
      // The casts hold because `startThreadPool` has checked setup and task against the job of this name.
      started ??= job.start(setup as never, { host, backend, isStopped });
      return { result: await (await started)(task as never) };
    } catch (error) {
      return { error: serializeError(asCommandError(error)) };
    }
  };
}
