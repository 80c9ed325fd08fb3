import type { GateCommand, Seed } from '../../reports/index.ts';
import type { ProgressListener } from './progress.ts';

/** The exit code and output of a child process that ran the command. */
export interface ProcessResult {
  /** The exit code, or null if a signal ended the process. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** The placeholder digest for code that is not bundled, as in a test that runs the sources directly. */
export const UNKNOWN_CODE = 'unbundled';

/** The runner's environment: directory, clock, threads, Ctrl-C and progress. The command, gates and tests each provide one. */
export interface Host {
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Directory that relative paths start from. */
  readonly directory: string;
  readonly version: string;
  /** Digest of the code that decides what a seed does, for the header of traces. */
  readonly codeDigest: string;
  /** Computes the code's digest for shrunk scenarios, if {@link Host.codeDigest} is unknown. This is slow. */
  readonly computeCodeDigest?: () => string;
  /** A digest of all of Lockstep's code, which machines compare before they share a campaign. */
  readonly programDigest: string;
  /** The id of the known bug that is patched into the code, or null. */
  readonly mutant: string | null;
  /** The test that must be run to repeat the runs. Absent if the command can repeat them. */
  readonly gate?: GateCommand;
  /** Receives the progress of long operations. */
  readonly progress: ProgressListener;
  /** Runs the command with these arguments in a child process, which `interrupt` can end early. */
  launch(argv: readonly string[], interrupt?: { onPress(action: () => void): void }): Promise<ProcessResult>;
  /** Starts worker threads that run this same program. Null if all work must be done in the current thread. */
  readonly startThreads: StartThreads | null;
  /** The number of processors that are available. */
  readonly processors: number;
  /** Real time in milliseconds from an arbitrary start; never goes back. */
  clock(): number;
  /** Returns a random seed. */
  drawSeed(): Seed;
  /** Yields to the event loop, so that the process can notice Ctrl-C, for example. */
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
