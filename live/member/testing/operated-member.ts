import { rename, writeFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import type { Machine } from '../../../core/raft/index.ts';
import type { RaftMember } from '../raft-member.ts';
import { recoverMember } from '../recover-member.ts';
import { startMember } from '../start-member.ts';

/* A member that does what a script of the simulation asks for. */

/** Keeps the beginning of each text that it is given. */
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

/** What the script sees. */
export interface Seen {
  readonly voters: readonly string[];
  /** Each leader since the start. */
  readonly leaders: readonly (string | null)[];
  /** Why the member has halted or has not started. */
  readonly failure: string | null;
}

/** See {@link Seen}. */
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

/** Proposes a text. */
export const propose = async (text: string): Promise<unknown> => member?.propose(text);

/** Reads the whole state. */
export const read = async (): Promise<unknown> => member?.read(null);

/** Begins a recovery, which the script may interrupt. */
export function recover(): void {
  void recoverMember(settings, () => true);
}

/** Gives the folder another name. */
export const moveFolder = (): Promise<void> => rename('/data', '/data.old');

/** Replaces a file. */
export const write = (file: string, text: string): Promise<void> => writeFile(file, text, { flush: true });

/** Its figures. */
export const metrics = (): unknown => member?.metrics();
