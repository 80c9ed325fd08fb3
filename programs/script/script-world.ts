import type { Fault, Micros } from '../../sim/index.ts';
import type { Duration } from '../runtime/duration.ts';
import type { ProgramProcess } from '../runtime/load-programs.ts';
import type { Signal } from '../runtime/signals.ts';

/** An answer over HTTP, as `fetch` gives it. */
export interface HttpAnswer {
  readonly status: number;
  /** Whether the status is one of success: 200 to 299. */
  readonly ok: boolean;
  readonly headers: { get(name: string): string | null };
  text(): Promise<string>;
  json(): Promise<unknown>;
}

/** A request over HTTP, as `fetch` takes it, with a time limit on the virtual clock. */
export interface FetchOptions {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** Absent: 30 s. */
  readonly timeout?: Duration;
}

/** One node, or several that stay together. */
export type Group = string | readonly string[];

/**
 * The simulated world as a script has it. All times are those of its virtual clock. What returns a promise has happened when that
 * resolves.
 */
export interface ScriptWorld {
  /** Starts a program as a node, and waits until its module has run: `await world.start('server', program('./server.ts'))`. */
  start(name: string, node: ProgramProcess): Promise<void>;
  /** Asks a node over HTTP: `await world.fetch('http://server:8080/lock', { method: 'POST', body: 'ann' })`. */
  fetch(url: string, options?: FetchOptions): Promise<HttpAnswer>;
  /** Calls a function that the program of a node exports, on that node. Returns its result, as JSON. */
  call(node: string, name: string, ...values: readonly unknown[]): Promise<unknown>;
  /** A number is in milliseconds. */
  sleep(time: Duration | number): Promise<void>;
  /** Waits until a condition holds, for 30 s if nothing else is said. An error in it means that it does not hold yet. */
  until(condition: () => unknown, timeout?: Duration): Promise<void>;
  /** Cuts the network between groups of nodes: `partition('server', ['ann', 'bob'])`. The script still reaches all of them. */
  partition(...groups: readonly Group[]): Promise<void>;
  /** Cuts a node off from all others, but for the script. */
  isolate(node: string): Promise<void>;
  /** Ends all faults of the network. */
  heal(): Promise<void>;
  /** A node loses power, and with it what it has not synced to its disk. */
  crash(node: string): Promise<void>;
  /** Starts a node again after a crash; one that runs loses power first. Waits as `start` does. */
  restart(node: string): Promise<void>;
  /** Sends a signal to the program of a node. Its machine runs on, and starts it again. */
  kill(node: string, signal?: Signal): Promise<void>;
  /** Restarts a program with its `next` version, or runs a migration. Resolves when that has started, or has succeeded. */
  upgrade(node: string): Promise<void>;
  /** Restarts a program with its old version. */
  downgrade(node: string): Promise<void>;
  /** A node does nothing for a while, as in a long garbage collection. */
  pause(node: string, time: Duration): Promise<void>;
  /** Any other fault: `{ kind: 'slow', target: 'server', latency: [SECOND, 2 * SECOND] }`. */
  inject(fault: Fault): Promise<void>;
  /** What `state` of {@link program} returns of a node; undefined while it is down. */
  state(node: string): unknown;
  /** What the program of a node has logged so far, line by line. */
  logs(node: string): readonly string[];
  /** How long the run has taken, in microseconds. */
  readonly now: Micros;
}
