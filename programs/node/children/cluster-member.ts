import type { EventEmitter } from 'node:events';
import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

/** A server that a worker has opened. */
export type SharedServer = EventEmitter & { close?(done: () => void): unknown };

/** The state of a program that is a `node:cluster` worker. */
export interface Member {
  readonly id: number;
  /** Ports assigned for `listen(0)`, shared by all workers: each worker's nth call gets the nth port. */
  readonly anyPorts: number[];
  /** Number of this worker's `listen(0)` calls. */
  anyPortRequests: number;
  readonly servers: Set<SharedServer>;
  /** Notifies the primary that a server is listening. */
  readonly listening: (address: object | string | null) => void;
}

const members = new WeakMap<RunningProgram, Member>();

/** The current program's worker state; undefined if it is not a worker. */
export function currentMember(): Member | undefined {
  return members.get(program());
}

/** Registers a program as a cluster worker. */
export function joinCluster(worker: RunningProgram, as: Member): void {
  members.set(worker, as);
}
