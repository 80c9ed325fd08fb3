import { rename, writeFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import type { Machine } from '../../../../core/raft/index.ts';
import type { RaftMember } from '../raft-member.ts';
import { recoverMember } from '../recover-member.ts';
import { startMember } from '../start-member.ts';

/* This program runs a member under the control of a simulation script. */

/** The types of a test machine that keeps the first ten characters of each command. */
interface Beginnings {
  readonly State: readonly string[];
  readonly Command: string;
  readonly Result: null;
  readonly Query: null;
  readonly Answer: readonly string[];
}

const machine: Machine<Beginnings> = {
  initial: [],
  apply: (state, text) => ({ state: [...state, text.slice(0, 10)], result: null }),
  query: (state) => state,
};

const settings = {
  machine,
  folder: '/data',
  identity: { cert: 'own.pem', key: 'own.key', ca: 'ca.pem' },
  members: { a: 'a:7001', b: 'b:7001', c: 'c:7001' },
  listen: '0.0.0.0:7001',
  timeout: 60_000,
  log: console.log,
};

let member: RaftMember<Beginnings> | undefined;
let failure: string | null = null;
const leaders: (string | null)[] = [];

/** The member's status, as the simulation script reads it. */
export interface Seen {
  readonly voters: readonly string[];
  /** Every leader that the member has reported since its start, in order. */
  readonly leaders: readonly (string | null)[];
  /** The reason why the member halted or failed to start, or null. */
  readonly failure: string | null;
}

/** Returns the member's status for the simulation script. */
export const seen = (): Seen => ({ voters: member?.voters ?? [], leaders, failure });

/** Starts the member. */
export async function start(): Promise<void> {
  const failed = (error: Error): undefined => {
    failure = `${hostname()}: ${error.message}`;
  };
  failure = null;
  member = await startMember({ ...settings, onLeader: (leader) => leaders.push(leader) }).catch(failed);
  member?.stopped.catch(failed);
}

/** Proposes a text as a command. */
export const propose = async (text: string): Promise<unknown> => member?.propose(text);

/** Reads the machine's whole state with a linearizable read. */
export const read = async (): Promise<unknown> => member?.read(null);

/** Begins a recovery, which the script may interrupt. */
export function recover(): void {
  void recoverMember(settings, () => true);
}

/**
 * Renames the member's data directory, so that it next starts without any state, as after the loss of its
 * disk.
 */
export const moveFolder = (): Promise<void> => rename('/data', '/data.old');

/** Overwrites a file on the simulated machine, and syncs it. */
export const write = (file: string, text: string): Promise<void> => writeFile(file, text, { flush: true });

/** Returns the member's metrics. */
export const metrics = (): unknown => member?.metrics();
