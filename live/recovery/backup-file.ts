import { readFile } from 'node:fs/promises';
import type { Durable, MachineTypes, RaftState } from '../../core/raft/index.ts';
import { fromExactJson, toExactJson } from '../encoding/exact-json.ts';
import type { PeerIdentity, Role } from '../identity/peer-identity.ts';
import { changedRaft, raftChange } from '../storage/raft-change.ts';
import type { RaftChange } from '../storage/raft-change.ts';
import { readRecords, recordOf } from '../storage/records.ts';
import { StateFileError } from '../storage/state-file-error.ts';
import type { Generation } from './generation.ts';

/** The version of the format that is written, and the latest that can be read. */
const VERSION = 1;

/** The first record says what the file is. The second one has the snapshot and the committed log. */
interface Title {
  readonly format: 'lockstep-backup';
  readonly version: number;
  readonly role: Role;
  /** The URI of the node that made it. */
  readonly owner: string;
  /** When it was made, in milliseconds since 1970. */
  readonly at: number;
  readonly generation: Generation | null;
}

/** What a backup holds. */
export interface Backup<M extends MachineTypes> extends Title {
  readonly raft: Durable<M>;
}

/** The content of a backup: all that a running node knows to be committed. */
export function backupOf<M extends MachineTypes>(
  { durable, commit }: RaftState<M>,
  { role, uri: owner }: PeerIdentity,
  generation: Generation | null,
): Buffer {
  const title: Title = {
    format: 'lockstep-backup',
    version: VERSION,
    role,
    owner,
    at: Date.now(),
    generation,
  };
  const committed = { ...durable, log: { ...durable.log, length: commit - durable.log.baseIndex } };
  return Buffer.concat([title, raftChange(undefined, committed)].map((part) => recordOf(toExactJson(part))));
}

/** @throws {StateFileError} if the file is no complete backup of a node with this role */
export async function readBackup<M extends MachineTypes>(path: string, role: Role): Promise<Backup<M>> {
  const [first, image] = readRecords(await readFile(path)).texts;
  const title = first === undefined ? null : (fromExactJson(first) as Title);
  if (title?.format !== 'lockstep-backup')
    throw new StateFileError(`${path} is no backup`, 'name a file that a backup has written');
  if (title.version > VERSION)
    throw new StateFileError(
      `${path} has version ${title.version} of its format, and this program reads versions up to ${VERSION}`,
      'run the version of Lockstep that wrote it, or a newer one',
    );
  if (title.role !== role)
    throw new StateFileError(`${path} is a backup of ${title.owner}`, `name a backup of a ${role}`);
  if (image === undefined)
    throw new StateFileError(`${path} is incomplete or damaged`, 'copy it again, or name another backup');
  return { ...title, raft: changedRaft<M>(undefined, fromExactJson(image) as RaftChange) };
}
