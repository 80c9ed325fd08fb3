import type { Fault, Micros, Duration } from '../../../sim/index.ts';
import type { ProgramProcess } from '../../../platform/programs/loadable-process.ts';
import type { Signal } from '../runtime/signals.ts';

/** An HTTP response: a subset of the `Response` of `fetch`. */
export interface HttpAnswer {
  readonly status: number;
  /** Whether the status is from 200 to 299. */
  readonly ok: boolean;
  readonly headers: { get(name: string): string | null };
  text(): Promise<string>;
  json(): Promise<unknown>;
}

/** Options of {@link ScriptWorld.fetch}: a subset of those of `fetch`, and a timeout. */
export interface FetchOptions {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** The request's timeout on the virtual clock. Default: `'30s'`. */
  readonly timeout?: Duration;
}

/** A {@link Fault} whose durations can also be text. */
export type ScriptFault = Fault | WithText<Fault>;

type WithText<F> = {
  readonly [K in keyof F]: K extends 'for' | 'up' | 'down'
    ? F[K] | Duration
    : K extends 'latency'
      ? readonly [min: Micros | Duration, max: Micros | Duration]
      : F[K];
};

/** One side of a partition: a node, or several. */
export type Group = string | readonly string[];

/**
 * The simulation as a script controls it. All times are virtual. Each action has taken effect when its promise
 * resolves.
 */
export interface ScriptWorld {
  /** Starts a program as a new node, and waits until its module has loaded. */
  start(name: string, node: ProgramProcess): Promise<void>;
  /** Sends an HTTP request: `await world.fetch('http://server:8080/lock', { method: 'POST', body: 'ann' })`. */
  fetch(url: string, options?: FetchOptions): Promise<HttpAnswer>;
  /** Calls a function that a node's program exports, on that node. Returns its result as JSON. */
  call(node: string, name: string, ...values: readonly unknown[]): Promise<unknown>;
  /** Lets virtual time pass. A number is in milliseconds. */
  sleep(time: Duration | number): Promise<void>;
  /** Waits until the condition is truthy; an exception counts as false. Default timeout: `'30s'`. */
  until(condition: () => unknown, timeout?: Duration): Promise<void>;
  /** Partitions the network: `partition('server', ['ann', 'bob'])`. The script still reaches all nodes. */
  partition(...groups: readonly Group[]): Promise<void>;
  /** Cuts a node off from all others, except the script. */
  isolate(node: string): Promise<void>;
  /** Ends all network faults. */
  heal(): Promise<void>;
  /** Cuts a node's power. It loses what it has not synced to its disk. */
  crash(node: string): Promise<void>;
  /** Restarts a node, after cutting its power if it is running. Waits as `start` does. */
  restart(node: string): Promise<void>;
  /** Sends a signal to a node's program. Its machine stays up, and restarts it. */
  kill(node: string, signal?: Signal): Promise<void>;
  /**
   * Restarts a program with its `next` version, or runs a migration. Resolves when the program has started, or the
   * migration has succeeded.
   */
  upgrade(node: string): Promise<void>;
  /** Restarts a program with its old version. */
  downgrade(node: string): Promise<void>;
  /** Pauses a node, as a long garbage collection does. */
  pause(node: string, time: Duration): Promise<void>;
  /** Injects any other fault: `{ kind: 'slow', target: 'server', latency: ['1s', '2s'] }`. */
  inject(fault: ScriptFault): Promise<void>;
  /** Returns the state that the node's `state` option computes, or undefined while the node is down. */
  state(node: string): unknown;
  /** The lines that a node's program has logged so far. */
  logs(node: string): readonly string[];
  /** Microseconds since the start of the run. */
  readonly now: Micros;
}
