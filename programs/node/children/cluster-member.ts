import type { EventEmitter } from 'node:events';
import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

/** A server that a worker has opened. */
export type SharedServer = EventEmitter & { close?(done: () => void): unknown };

/** What a program is in which a cluster has a worker. */
export interface Member {
  readonly id: number;
  /** The ports that workers have got where they asked for any: the same for each, in the order in which it asks. */
  readonly anyPorts: number[];
  /** How often this one has asked. */
  asked: number;
  readonly servers: Set<SharedServer>;
  /** Tells the program that has started it. */
  readonly listening: (address: object | string | null) => void;
}

const members = new WeakMap<RunningProgram, Member>();

/** The program whose step it is, as a worker; undefined: it is none. */
export function member(): Member | undefined {
  return members.get(program());
}

/** This program is a worker of a cluster. */
export function joinCluster(worker: RunningProgram, as: Member): void {
  members.set(worker, as);
}
