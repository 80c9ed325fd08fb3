/* What the system and its programs agree on. */

/** The product under test: `lockstep controller`, or a service on `lockstep/raft`. It is also the role in certificates. */
export type Role = 'controller' | 'member';

/** The names of the cluster's machines. The first one begins a cluster that grows. */
export const HOSTS = { controller: ['ctrl1', 'ctrl2', 'ctrl3'], member: ['a', 'b', 'c'] } as const;

/** The node of the operator and all clients. It never fails, so it remembers what was acknowledged. */
export const CLIENT = 'client';

/** The port of the HTTP API. */
export const WEB_PORT = 1280;

/** The port on which members connect to each other. */
export const PEER_PORT = 6262;

/** The end of the certificates that expire during a run. Runs begin at noon. */
export const EXPIRY = Date.parse('2026-01-01T12:00:28Z');

/** The choices of a seed that the programs must know. */
export interface Deployment {
  readonly role: Role;
  /** Whether the cluster begins with one member, to which the others are added. Otherwise all bootstrap it together. */
  readonly grows: boolean;
  /** Whether members take a snapshot every few entries. */
  readonly compacts: boolean;
  /** Whether a service on `lockstep/raft` has a `StreamingMachine`. */
  readonly streams: boolean;
  /** Whether that machine's snapshot is an async generator over its state. */
  readonly yields?: boolean;
  /** Whether a service on `lockstep/raft` uses the option `join`. Otherwise, it does so only when an error says to. */
  readonly joins: boolean;
}

/** Returns the deployment of the calling program. */
export const ownDeployment = (): Deployment => JSON.parse(process.env['DEPLOYMENT'] ?? '') as Deployment;

/** The exit code with which a machine's program asks to be started again. Any other failure of a program fails the run. */
export const RESTART_CODE = 75;
