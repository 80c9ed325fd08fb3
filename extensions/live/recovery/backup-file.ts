import type { Durable, MachineTypes, RaftState } from '../../../core/raft/index.ts';
import { fromExactJson, toExactJson } from '../encoding/exact-json.ts';
import type { PeerIdentity, Role } from '../identity/peer-identity.ts';
import type { FailureRange } from '../machines/outcomes/earlier-releases/failure-range.ts';
import { restoreCopy, verifyBackupRecords } from '../machines/streaming/copy-backup.ts';
import { isStoredStateRef, newId } from '../machines/streaming/stored-state-ref.ts';
import { applyRaftChange, raftChange } from '../storage/raft-change.ts';
import type { RaftChange } from '../storage/raft-change.ts';
import { recordOf, textOf } from '../storage/records.ts';
import { DamagedStateFile, StateFileError } from '../storage/state-file-error.ts';
import { storedRecords } from '../storage/stored-records.ts';
import type { Generation } from './generation.ts';

/**
 * The latest version of the backup format, which members write. It stores each command's outcome with it. Version 2 has
 * added streaming machines, and controllers write version 1.
 */
const VERSION = 3;

/**
 * The first record of a backup file, which identifies it. The second record holds the snapshot and the
 * committed log, and any records of a streaming machine follow.
 */
interface FileHeader {
  readonly format: 'lockstep-backup';
  readonly version: number;
  readonly role: Role;
  /** The URI of the node that made the backup. */
  readonly owner: string;
  /** The time of the backup, in milliseconds since 1970. */
  readonly at: number;
  readonly generation: Generation | null;
  /** The id of the cluster is one of these. Releases up to 0.3.0 omit it. */
  readonly clusterIds?: readonly number[];
  /** Which of its commands have thrown. Only members of releases 0.4.0 and 0.5.0 write it. */
  readonly failures?: FailureRange;
}

/** The contents of a backup file. */
export interface Backup<M extends MachineTypes> extends FileHeader {
  readonly raft: Durable<M>;
  /** Whether it is a member's backup in an older format, which must be migrated. */
  readonly isOutdated: boolean;
  /** Writes the streaming machine's files that `raft` refers to, if any, into a node's data directory. */
  readonly restoreFiles: (folder: string) => Promise<void>;
}

/**
 * Returns the first two records of a backup, which hold everything that a running node knows to be committed.
 */
export function backupOf<M extends MachineTypes>(
  { durable, commit }: RaftState<M>,
  { role, uri: owner }: PeerIdentity,
  generation: Generation | null,
  clusterIds: readonly number[],
): Buffer {
  const header: FileHeader = {
    format: 'lockstep-backup',
    version: role === 'member' ? VERSION : 1,
    role,
    owner,
    at: Date.now(),
    generation,
    clusterIds,
  };
  const committed = { ...durable, log: { ...durable.log, length: commit - durable.log.baseIndex } };
  return Buffer.concat([header, raftChange(undefined, committed)].map((part) => recordOf(toExactJson(part))));
}

/**
 * Reads and validates a backup file.
 *
 * @throws {StateFileError} if the file is not a complete backup of a node with this role
 */
export async function readBackup<M extends MachineTypes>(path: string, role: Role): Promise<Backup<M>> {
  const texts: string[] = [];
  try {
    for await (const record of storedRecords(path)) if (texts.push(textOf(record)) === 2) break;
  } catch (error) {
    // The header, if there is one, can name a better cause.
    if (!(error instanceof DamagedStateFile)) throw error;
  }
  const [first, image] = texts;
  const header = first === undefined ? null : (fromExactJson(first) as FileHeader);
  if (header?.format !== 'lockstep-backup')
    throw new StateFileError(`${path} is not a backup`, 'name a backup file');
  if (header.version > VERSION)
    throw new StateFileError(
      `${path} has version ${header.version} of its format, and this program reads versions up to ${VERSION}`,
      'run the version of Lockstep that wrote it, or a newer one',
    );
  if (header.role !== role)
    throw new StateFileError(`${path} is a backup of ${header.owner}`, `name a backup of a ${role}`);
  if (image === undefined) throw incomplete(path);
  const raft = applyRaftChange<M>(undefined, fromExactJson(image) as RaftChange);
  const { machine } = raft.snapshot;
  const isOutdated = role === 'member' && header.version < VERSION;
  if (!isStoredStateRef(machine))
    return { ...header, isOutdated, raft, restoreFiles: () => Promise.resolve() };
  await verifyBackupRecords(path).catch((error: unknown) => {
    throw error instanceof DamagedStateFile ? incomplete(path) : error;
  });
  // The restored copy gets a new id, because the folder may still hold the copy from which the backup was
  // made.
  const copy = newId();
  return {
    ...header,
    isOutdated,
    raft: { ...raft, snapshot: { ...raft.snapshot, machine: { ...machine, copy } } },
    async restoreFiles(folder) {
      const records = storedRecords(path);
      try {
        await Promise.all(texts.map(() => records.next()));
        await restoreCopy(records, folder, copy);
      } finally {
        await records.return();
      }
    },
  };
}

function incomplete(path: string): StateFileError {
  return new StateFileError(`${path} is incomplete or damaged`, 'copy it again, or name another backup');
}
