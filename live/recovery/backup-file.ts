import type { Durable, MachineTypes, RaftState } from '../../core/raft/index.ts';
import { fromExactJson, toExactJson } from '../encoding/exact-json.ts';
import type { PeerIdentity, Role } from '../identity/peer-identity.ts';
import { isCompleteBackup, restoreCopy } from '../machines/streaming/copy-backup.ts';
import { isStored, newId } from '../machines/streaming/stored.ts';
import { changedRaft, raftChange } from '../storage/raft-change.ts';
import type { RaftChange } from '../storage/raft-change.ts';
import { recordOf, recordsIn, textOf } from '../storage/records.ts';
import { StateFileError } from '../storage/state-file-error.ts';
import type { Generation } from './generation.ts';

/** The latest version of the format. Only the backup of a streaming machine needs it. */
const VERSION = 2;

/** The first record says what the file is. The second one has the snapshot and the committed log. Those of a streaming machine follow. */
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
  /** Writes the files that `raft` refers to, if any, into the folder of a node. */
  readonly restoreFiles: (folder: string) => Promise<void>;
}

/** The first two records of a backup: all that a running node knows to be committed. */
export function backupOf<M extends MachineTypes>(
  { durable, commit }: RaftState<M>,
  { role, uri: owner }: PeerIdentity,
  generation: Generation | null,
): Buffer {
  const title: Title = {
    format: 'lockstep-backup',
    version: isStored(durable.snapshot.machine) ? VERSION : 1,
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
  const texts: string[] = [];
  for await (const record of recordsIn(path)) if (texts.push(textOf(record)) === 2) break;
  const [first, image] = texts;
  const title = first === undefined ? null : (fromExactJson(first) as Title);
  if (title?.format !== 'lockstep-backup')
    throw new StateFileError(`${path} is not a backup`, 'name a backup file');
  if (title.version > VERSION)
    throw new StateFileError(
      `${path} has version ${title.version} of its format, and this program reads versions up to ${VERSION}`,
      'run the version of Lockstep that wrote it, or a newer one',
    );
  if (title.role !== role)
    throw new StateFileError(`${path} is a backup of ${title.owner}`, `name a backup of a ${role}`);
  if (image === undefined) throw incomplete(path);
  const raft = changedRaft<M>(undefined, fromExactJson(image) as RaftChange);
  const { machine } = raft.snapshot;
  if (!isStored(machine)) return { ...title, raft, restoreFiles: () => Promise.resolve() };
  if (!(await isCompleteBackup(recordsIn(path)))) throw incomplete(path);
  // The folder may still have the copy that the backup was made of.
  const copy = newId();
  return {
    ...title,
    raft: { ...raft, snapshot: { ...raft.snapshot, machine: { ...machine, copy } } },
    async restoreFiles(folder) {
      const records = recordsIn(path);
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
