import type { EventEmitter } from 'node:events';
import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

/** A server that a worker has opened. */
export type SharedServer = EventEmitter & { close?(done: () => void): unknown };

/** The state of a program that is a `node:cluster` worker. */
export interface ClusterWorkerState {
  readonly id: number;
  /** Ports assigned for `listen(0)`, shared by all workers: each worker's nth call gets the nth port. */
  readonly anyPorts: number[];
  /** The number of times that this worker has called `listen(0)`. */
  anyPortRequests: number;
  readonly servers: Set<SharedServer>;
  /** Notifies the primary that a server is listening. */
  readonly listening: (address: object | string | null) => void;
}

const workerStates = new WeakMap<RunningProgram, ClusterWorkerState>();

/** The current program's worker state; undefined if it is not a worker. */
export function currentClusterWorker(): ClusterWorkerState | undefined {
  return workerStates.get(program());
}

/** Registers a program as a cluster worker. */
export function joinCluster(worker: RunningProgram, as: ClusterWorkerState): void {
  workerStates.set(worker, as);
}
