import type { Role } from '../deployment.ts';

/* What the operator and the machines agree on. */

/** The port on which a machine takes the operator's commands. */
export const SHELL_PORT = 22;

/** The names of members, each with the key of its certificate. */
export const NAMES: Readonly<Record<Role, readonly (readonly [name: string, certificate: string])[]>> = {
  member: [
    ['a', 'a'],
    ['b', 'b'],
    ['c', 'c'],
    ['visitor', 'member_peer'],
  ],
  controller: [
    ['ctrl1', 'ctrl1'],
    ['ctrl2', 'ctrl2'],
    ['ctrl3', 'ctrl3'],
    ['visitor', 'controller_peer'],
  ],
};

/** The settings of the service on one machine. */
export interface Service {
  readonly name: string;
  /** The machine of each member that the settings name, including this one. */
  readonly machines: Readonly<Record<string, string>>;
  /** Whether a member of `lockstep/raft` keeps only a few entries. Default: false. */
  readonly compacts?: boolean;
}

/** The response to a compare-and-set of the cluster's only key. */
export interface Swap {
  readonly swapped: boolean;
  readonly previous: number | null;
}

/** Whether the members of this run have a `StreamingMachine`. They then keep only a few entries. */
export const streams = (): boolean => process.env['STREAMS'] === '1';

/** The value that a command of the next version would give to the counter. */
export const FAILED_VALUE = -1;

/** A running controller or member. */
export interface Running {
  /** Resolves with the reason if it halts. */
  readonly halted: Promise<string>;
  /** Resolves with null if the request fails. */
  swap(expected: number | null, value: number): Promise<Swap | null>;
  /** Resolves with the names of the members of its cluster, or with none if the request fails. */
  members(): Promise<readonly string[]>;
  backup(): Promise<Buffer | null>;
  /** Proposes a command that only the next version of the service knows. Resolves with whether it has failed. */
  fail(): Promise<boolean>;
  /** Makes it the leader, if that is possible. */
  lead?(): Promise<void>;
  /** Does what the manual asks for before the member with this name is replaced. */
  prepareReplacement(name: string): Promise<void>;
  stop(): Promise<void>;
}

/** The product under test, on one machine. */
export interface Product {
  /** Unless it `joins`, it bootstraps a cluster with the members in its settings if its folder is empty. */
  start(service: Service, joins: boolean, log: (line: string) => void, version: number): Promise<Running>;
  /** Recovers the folder, or restores the backup at a path. */
  recover(service: Service, backup: string | null, replaces: readonly string[]): Promise<unknown>;
}
