import type { Micros } from '../../../../sim/index.ts';
import type { Snapshot, StepRequest } from '../flow/step.ts';
import type { Stores, TableChange } from '../state/stores.ts';
import type { Actor, Call } from './actor.ts';
import type { DeclaredViolation } from './declared-violation.ts';
import type { Traffic } from './traffic.ts';

/** A complete response. Status 0 means that the connection was refused, or closed before the end of the response. */
export interface WholeResponse {
  readonly status: number;
  /** Names and values alternate. */
  readonly headers: readonly string[];
  readonly body: string;
}

/** The end of the service's process. */
export interface Crash {
  /** The error with its source line, or the exit code. */
  readonly error: string;
  /** How the error has ended the process, such as `a rejected promise has no handler`. */
  readonly mechanism: string;
}

/** A timer that the project's own code has set. */
export interface PendingTimer {
  /** The source line that has set it. */
  readonly place: string;
  /** Whether a request of the current experiment has caused it. */
  readonly isOfRequest: boolean;
}

/** How long a lab waits for a service. Virtual time is free, but real time is not. */
export interface Timeouts {
  /** A request that has no response after this time hangs. */
  readonly hang: Micros;
  /** A call that has no reply after this time may be waiting for a lock. */
  readonly lock: Micros;
  /** The longest silence after which a request that has its response is still expected to make a call. */
  readonly aftermath: Micros;
  /** A request may keep a transaction open, or keep making calls, for this long after its response. */
  readonly lateWork: Micros;
}

/** The sessions that a service keeps in its memory, for requests that have a `login`. */
export interface Sessions {
  /** Sends the login of each request that has no session yet. Returns whether it sent any. */
  open(requests: readonly StepRequest[]): Promise<boolean>;
  /** The status of the request's login, if that has set no cookie. */
  failedLoginOf(request: StepRequest): number | null;
  /** Forgets all sessions. */
  clear(): void;
}

/** A running service with its data, on which experiments are made: either in a simulation, or in the processes of its tests. */
export interface Lab {
  /** A monotonic clock. */
  readonly now: Micros;
  /** What the service's clock shows, in milliseconds since 1970. */
  readonly wallTime: number;
  readonly timeouts: Timeouts;
  readonly traffic: Traffic;
  readonly sessions: Sessions;
  /** What is known about the tables. */
  readonly stores: Pick<Stores, 'resolve' | 'neededTables' | 'uncompared'>;
  /** Whether the service has exited. */
  readonly isDown: boolean;
  readonly hasSqlite: boolean;
  /**
   * When an experiment is repeated in another second than its first run. Only that shows that a token with a timestamp
   * in seconds is generated, but a lab in real time has to wait for it.
   */
  readonly separatesRuns: 'always' | 'if needed' | 'never';
  /** The number of experiments that have begun. */
  readonly experiments: number;
  /** The violations of the system's own properties in the current experiment. A lab in place has no system. */
  readonly violations?: readonly DeclaredViolation[];

  sleep(time: Micros): Promise<void>;
  /** Waits for a condition on the state of actors. Returns whether it was met before the timeout. */
  waitUntil(isMet: () => boolean, timeout: Micros): Promise<boolean>;
  /**
   * Waits like {@link waitUntil}, but stops early if the lab sees that these requests will do nothing more before the
   * timeout, and returns whether it has. Such a lab also waits a little longer for work that it sees in progress.
   */
  waitUnlessIdle(actors: readonly Actor[], isMet: () => boolean, timeout: Micros): Promise<boolean>;
  /** Lets the service's clock advance to a later second than that of `time`, in milliseconds since 1970. */
  leaveSecond(time: number): Promise<void>;
  /**
   * Takes a snapshot of the data.
   *
   * @throws {LabError} if the data cannot be read
   */
  read(): Promise<Snapshot>;
  /**
   * Restores a snapshot, and returns it as it is read back.
   *
   * @throws {LabError} if it does not fit the tables
   */
  restore(snapshot: Snapshot): Promise<Snapshot>;
  changes(before: Snapshot, after: Snapshot): readonly TableChange[];

  /** Counts an experiment, and forgets the calls of the last one. `base` is a snapshot of the current data. */
  beginExperiment(base: Snapshot): void;
  /** Sends a request, whose calls are attributed to `actor`. `instance` is 1, or 2 for a second instance. Returns a function that abandons it. */
  send(
    actor: Actor,
    request: StepRequest,
    instance: number,
    receive: (response: WholeResponse) => void,
  ): () => void;
  /** Whether a call that has had no reply for `timeouts.lock` waits for a lock, and is not merely slow. */
  isBlocked(call: Call): Promise<boolean>;
  /** Whether a request that has been silent for longer than usual is merely slow, and does not wait for another one. */
  isSlow(actor: Actor, silence: Micros): Promise<boolean>;
  /** Switches the search for the source lines of calls, which is slow. */
  findSources(isOn: boolean): void;
  /** Adds a line to the trace, if there is one. */
  note(text: string): void;

  /** Returns the first crash since the last call, or null. */
  takeCrash(): Crash | null;
  /**
   * Starts the programs that have exited, and waits until the service has finished starting.
   *
   * @throws {LabError} if it does not start
   */
  waitUntilReady(): Promise<void>;
  /** Ends the service's transactions and frees its connections: by a restart, or, where that is impossible, by closing them. */
  restart(): Promise<void>;
  /** Restores a snapshot, and starts the service on it with an empty memory. A lab in place cannot. */
  restartOn?(state: Snapshot): Promise<void>;
  /**
   * Lets the current experiment continue without requests, for `minimum` and until the service's timers have fired. A lab
   * in place cannot afford that.
   */
  idle?(minimum: Micros): Promise<void>;
  /** The timers that could still make the current experiment fail, and that {@link Lab.idle} would wait for. */
  pendingTimers?(): readonly PendingTimer[];
  /** Runs an attempt that is known to succeed in a state, and runs it again after a restart if it fails and a restart may help. */
  retryAfterRestart<T>(
    state: Snapshot,
    attempt: () => Promise<T>,
    isAsExpected: (result: T) => boolean,
  ): Promise<T>;
  /** Tries to get past a rate limit that has refused a request. */
  escapeRateLimit(): Promise<void>;
}
