import { createReadStream } from 'node:fs';
import { link, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { Durable, MachineTypes, RaftOptions } from '../../../../../core/raft/index.ts';
import { makeDurableFolder, writeNewFile } from '../../../storage/durable-folder.ts';
import { readRecords } from '../../../storage/records.ts';
import { DamagedStateFile, damagedFile, missingFile } from '../../../storage/state-file-error.ts';
import { StateFile } from '../../../storage/state-file.ts';
import { Journal } from '../../streaming/journal.ts';
import { findSnapshot, snapshotName } from '../../streaming/snapshot-file.ts';
import { MACHINE_FOLDER, isStoredStateRef, newId } from '../../streaming/stored-state-ref.ts';
import type { StoredStateRef } from '../../streaming/stored-state-ref.ts';
import type { Batch } from '../batch.ts';
import { batchesAfter } from './earlier-entries.ts';
import type { EarlierEntry, Statement } from './earlier-entries.ts';
import { emptyRange, lookupIn } from './failure-range.ts';
import type { FailureRange } from './failure-range.ts';

/** The file in which releases 0.4.0 and 0.5.0 keep the outcomes of commands. */
const FILE = 'failed-commands';

/** The outcomes that an earlier release has stored beside its commands, in that file or in the header of a backup. */
export interface StoredFailures extends FailureRange {
  /** The incarnation to whose history they belong. A recovery has overwritten those of the one before. */
  readonly incarnation?: number;
  /** The position of the first batch whose outcome in the member's state is not the cluster's, if there is one. */
  readonly differsAt?: number;
  /** The position from which a later leader could still let a batch fail that has succeeded here. */
  readonly finalBefore?: number;
}

/**
 * Reads the outcomes in a folder of an earlier release, or returns undefined if it has none for this state.
 *
 * @throws {DamagedStateFile} if their file is damaged, or has been deleted
 */
export async function readFailures(
  folder: string,
  { incarnation, snapshot, log }: Durable<MachineTypes>,
): Promise<StoredFailures | undefined> {
  const path = join(folder, FILE);
  const content = await StateFile.contentOf(path);
  if (content === null) {
    // Release 0.5.0 writes the file before each snapshot that moves batches from its log to a journal.
    const moved = log.entries.slice(0, snapshot.index - log.baseIndex);
    if (isStoredStateRef(snapshot.machine) && moved.some((entry) => 'logsSuccess' in entry))
      throw missingFile(path);
    return undefined;
  }
  const { texts, ends } = readRecords(content);
  if (texts[0] === undefined || ends[0] !== content.length) throw damagedFile(path, ends[0] ?? 0);
  const stored = JSON.parse(texts[0]) as StoredFailures;
  return stored.incarnation === incarnation ? stored : undefined;
}

/**
 * Returns the state of an earlier release with each known outcome in the record of its batch. A streaming machine's
 * files are copied for that, so the folder is unchanged for that release until the returned state is saved.
 */
export async function withOutcomes<M extends MachineTypes>(
  folder: string,
  raft: Durable<M>,
  stored: StoredFailures = emptyRange(0),
  options: RaftOptions,
): Promise<Durable<M>> {
  const { snapshot, log } = raft;
  const entries: (EarlierEntry | Statement)[] = log.entries.slice(0, log.length);
  const final = lookupIn({ ...stored, to: Math.min(stored.to, stored.finalBefore ?? Infinity) });
  const replica = { applied: snapshot.index, machine: snapshot.machine, sessions: snapshot.sessions };
  for (const { entry, index, position } of batchesAfter(replica, raft, options.maxSessions)) {
    const failed = entry.failed === undefined ? final(position) : null;
    if (failed !== null) entries[index - log.baseIndex - 1] = { ...entry, recorded: [position, failed] };
  }
  const migrated = { ...raft, log: { ...log, entries } };
  if (!isStoredStateRef(snapshot.machine)) return migrated;
  const stated = entries.flatMap(({ failed }) => (failed === undefined ? [] : [failed]));
  const failuresAt = lookupIn({ ...stored, batches: [...stated, ...stored.batches] });
  const machine = await copyWithOutcomes(join(folder, MACHINE_FOLDER), snapshot.machine, failuresAt);
  return { ...migrated, snapshot: { ...snapshot, machine } };
}

/**
 * Migrates the folder of a member that starts. `save` replaces its state file, which completes the migration.
 *
 * @throws {DamagedStateFile} if the outcomes are damaged, or its snapshot has the effect of a command that has failed
 */
export async function migrateFolder<M extends MachineTypes>(
  folder: string,
  raft: Durable<M>,
  options: RaftOptions,
  save: (raft: Durable<M>) => Promise<void>,
): Promise<void> {
  const stored = await readFailures(folder, raft);
  const { machine, index } = raft.snapshot;
  const copy = isStoredStateRef(machine) ? join(folder, MACHINE_FOLDER, machine.copy) : null;
  const rebuiltFrom =
    copy === null
      ? index + 1
      : (await findSnapshot(copy, (machine as StoredStateRef).$lockstepPosition)).position;
  if ((stored?.differsAt ?? Infinity) < rebuiltFrom)
    throw new DamagedStateFile(
      `the snapshot in ${folder} has the effect of a command that has failed, so its state differs from that of the others`,
      'replace this member, or recover it if no other one is intact (docs/real-machines/repair.md)',
    );
  await save(await withOutcomes(folder, raft, stored, options));
  await rm(join(folder, FILE), { force: true });
  if (copy !== null) await rm(copy, { recursive: true });
}

async function copyWithOutcomes(
  folder: string,
  { copy, $lockstepPosition: position }: StoredStateRef,
  failuresAt: (position: number) => Batch['failed'],
): Promise<StoredStateRef> {
  const [source, target] = [join(folder, copy), join(folder, newId())];
  const snapshot = await findSnapshot(source, position);
  const [from, to] = [join(source, snapshotName(snapshot)), join(target, snapshotName(snapshot))];
  await makeDurableFolder(target);
  try {
    await link(from, to).catch(() => writeNewFile(to, createReadStream(from)));
    const journal = await Journal.open(target, snapshot.position, snapshot.position, () => {});
    const add = (commands: unknown, at: number): void =>
      journal.add(JSON.stringify({ commands, failed: failuresAt(at), version: 0 }));
    await Journal.open(source, snapshot.position, position, add)
      .then(() => journal.flush())
      .finally(() => journal.close());
  } catch (error) {
    await rm(target, { recursive: true, force: true });
    throw error;
  }
  return { $lockstepPosition: position, copy: basename(target) };
}
