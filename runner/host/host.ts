import type { GateCommand, Seed } from '../../reports/index.ts';
import type { ProgressListener } from './progress.ts';

/** What a process of the command's own has come to. */
export interface Launched {
  /** Null if a signal ended it. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** The digest where the code has none: within a test, which runs the sources as they are. */
export const UNKNOWN_CODE = 'unbundled';

/** The machine and the client that the runner works for. The command, the gates and tests each provide one. */
export interface Host {
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Directory that relative paths start from. */
  readonly directory: string;
  readonly version: string;
  /** Digest of the code that decides what a seed does, for the header of traces. */
  readonly codeDigest: string;
  /** The same digest where {@link Host.codeDigest} is unknown, for shrunk scenarios. It takes time to compute. */
  readonly computeCodeDigest?: () => string;
  /** Digest of all code of Lockstep, for machines that add up what others have made. */
  readonly programDigest: string;
  /** The known bug that the code has in it; null for none. */
  readonly mutant: string | null;
  /** The test that alone can repeat the runs; absent: the command can. */
  readonly gate?: GateCommand;
  /** Receives the progress of long operations. */
  readonly progress: ProgressListener;
  /** Runs the command with these arguments in a process of its own; `interrupt`: what ends it before. */
  launch(argv: readonly string[], interrupt?: { onPress(action: () => void): void }): Promise<Launched>;
  /** Starts worker threads that run this same program. Null if all work must be done in the current thread. */
  readonly startThreads: StartThreads | null;
  /** How many processes can run at once. */
  readonly processors: number;
  /** Real time in milliseconds from an arbitrary start; never goes back. */
  clock(): number;
  /** A random seed. */
  drawSeed(): Seed;
  /** Lets whatever else the process has to do happen, such as noticing Ctrl-C. */
  yieldNow(): Promise<void>;
  /** Calls `stop` on Ctrl-C, until the function returned is called. */
  onInterrupt(stop: () => void): () => void;
}

/** How worker threads are started. */
export interface ThreadOptions {
  readonly size: number;
  /** The value that each thread receives as its `workerData`. */
  readonly data: unknown;
  /** How many tasks may wait in one thread, so that it is not idle while the main thread is busy. Default: 1. */
  readonly tasksPerThread?: number;
  /** Whether the event loop of a thread keeps running between its tasks, as real servers require. Default: false. */
  readonly keepsEventLoop?: boolean;
}

/** Running worker threads. Tasks and results are copied with the structured clone algorithm. */
export interface Threads {
  /** Runs a task in the next free thread. Rejects if that thread exits. */
  run(task: unknown): Promise<unknown>;
  destroy(): Promise<void>;
}

/** Starts worker threads. */
export type StartThreads = (options: ThreadOptions) => Promise<Threads>;
