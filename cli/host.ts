import type { GateCommand, Seed } from '../reports/index.ts';
import type { CampaignSetup, ThreadPool } from './campaign/workers/worker-pool.ts';
import type { CheckWorkers } from './check/search/tasks.ts';
import type { SearchThreadSetup, SearchThreads } from './explore/search-pool.ts';
import type { Progress } from './output/work-progress.ts';

/** A stream that the command writes to. */
export interface Output {
  /** Whether a person looks at it. */
  readonly isTerminal: boolean;
  /** The stream itself, for progress bars; null where there is none. */
  readonly stream: NodeJS.WritableStream | null;
  write(text: string): void;
}

/** What a process of the command's own has come to. */
export interface Launched {
  /** Null if a signal ended it. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** The digest where the code has none: within a test, which runs the sources as they are. */
export const UNKNOWN_CODE = 'unbundled';

/** Everything that the command needs of the machine, so that a test can be the machine. */
export interface Host {
  readonly stdout: Output;
  readonly stderr: Output;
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
  /** Shows how far long work has come, in place of a bar on `stderr`. */
  readonly progress?: Progress;
  /** Runs the command with these arguments in a process of its own; `interrupt`: what ends it before. */
  launch(argv: readonly string[], interrupt?: { onPress(action: () => void): void }): Promise<Launched>;
  /** Starts this many threads of this program, which execute the runs of a campaign. */
  startPool(threads: number, setup: CampaignSetup): Promise<ThreadPool>;
  /** Starts this many threads of this program for a search. Absent: a search has only this one. */
  startSearch?(threads: number, setup: Omit<SearchThreadSetup, 'received'>): Promise<SearchThreads>;
  /** Starts this many threads of this program for the check of a system. Absent: a check has only this one. */
  startCheck?(threads: number, system: string): Promise<CheckWorkers>;
  /** How many processes can run at once. */
  readonly processors: number;
  /** Real time in milliseconds from an arbitrary start; never goes back. */
  clock(): number;
  /** A random seed. */
  drawSeed(): Seed;
  /** Lets whatever else the process has to do happen, such as noticing Ctrl-C. */
  yieldNow(): Promise<void>;
  /** Asks the person at the terminal, and resolves with the line that is typed; with null if there is no terminal. */
  ask?(question: string): Promise<string | null>;
  /** Calls `action` on SIGHUP, which then does not end the process, until the function returned is called. */
  onHangUp?(action: () => void): () => void;
  /** Calls `stop` on Ctrl-C, until the function returned is called. */
  onInterrupt(stop: () => void): () => void;
}
