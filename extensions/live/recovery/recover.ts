import { randomInt } from 'node:crypto';
import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { configurationAt, termAt } from '../../../core/raft/index.ts';
import type { Configuration, Durable, Entry, MachineTypes } from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import { clusterText, storedClusterIds } from '../admission/cluster-identity.ts';
import { nodeNumber } from '../identity/node-number.ts';
import type { PeerIdentity } from '../identity/peer-identity.ts';
import { readFailures, withOutcomes } from '../machines/outcomes/earlier-releases/migrate.ts';
import type { StoredFailures } from '../machines/outcomes/earlier-releases/migrate.ts';
import { preserveMachineFiles } from '../machines/streaming/copy-backup.ts';
import { MEMBER_DEFAULTS } from '../member/member-defaults.ts';
import { keptName, writeNewFile } from '../storage/durable-folder.ts';
import { lockFolder } from '../storage/lock/folder-lock.ts';
import { hasLostEntries } from '../storage/lost-entries.ts';
import { DamagedStateFile, StateFileError } from '../storage/state-file-error.ts';
import { StateFile } from '../storage/state-file.ts';
import { INCARNATIONS, successorIn } from '../storage/state-folder.ts';
import type { StateKind } from '../storage/state-folder.ts';
import { readIntactPart } from '../storage/state-format.ts';
import type { FoundState } from '../storage/state-format.ts';
import { StartError } from '../start-error.ts';
import { readBackup } from './backup-file.ts';
import { generationAfter, generationText } from './generation.ts';
import type { Generation, Predecessors } from './generation.ts';
import { predecessorsIn } from './predecessors.ts';
import type { ConfirmRecovery, Recovered, RecoveryOptions, RecoveryPlan } from './recovery-plan.ts';

/** A stopped node that is to be the first member of a new cluster. */
export interface RecoveredNode<M extends MachineTypes, Image extends { readonly raft: Durable<M> }> {
  readonly identity: PeerIdentity;
  /** The absolute path of the node's data directory. */
  readonly folder: string;
  readonly kind: StateKind<Image>;
  nameOf(node: NodeIndex): string;
  /** Builds the node's whole persistent state around the recovered Raft state. */
  imageOf(raft: Durable<M>, generation: Generation): Image;
}

/** The source of a recovered cluster's data: the node's own state, or a backup. */
interface Source<M extends MachineTypes> {
  readonly raft: Durable<M>;
  /** The cluster of the backup, if there is one. */
  readonly predecessors?: Predecessors;
  /** Present if an earlier release has written the data, with the outcomes that it has stored beside the commands. */
  readonly outdated: { readonly failures: StoredFailures | undefined } | null;
  readonly name: string;
  /** Sentences for the operator that describe which data may be lost. */
  readonly losses: readonly string[];
  /** Restores the files that `raft` refers to. It is omitted if the data directory already has them. */
  readonly restoreFiles?: (folder: string) => Promise<void>;
}

/**
 * Makes a stopped node the only member of a new cluster, with the data of a backup, or with its own data if
 * `backup` is null. If `confirm` declines, it changes nothing and returns null.
 *
 * The old state and machine files are preserved first. The state file is replaced last and atomically, so
 * that it never refers to files that are not restored yet.
 *
 * @throws {StartError | StateFileError} if the node is running, or the data is missing
 */
export async function recoverNode<M extends MachineTypes, Image extends { readonly raft: Durable<M> }>(
  node: RecoveredNode<M, Image>,
  backup: string | null,
  confirm: ConfirmRecovery,
  options: RecoveryOptions,
): Promise<Recovered | null> {
  const { identity, folder, kind } = node;
  const named = namedClusters(options);
  const format = { path: join(folder, kind.file), owner: identity.uri, changes: kind.changes };
  const lock = await lockFolder(folder);
  try {
    const content = await StateFile.contentOf(format.path);
    const read = (): FoundState<Image> | null => (content === null ? null : readIntactPart(content, format));
    const successor = await successorIn(folder).catch(nullIfDamaged);
    const found = unlessDamaged(read);
    const source =
      backup === null
        ? await ownSource<M>(format.path, found, successor)
        : await backupSource<M>(backup, identity, found);
    const own = predecessorsIn(found, kind);
    const notes = [
      ...(lock.weakness === null ? [] : [`${lock.weakness}: make sure that none uses it.`]),
      ...(own.ids.length === 0 ? [] : [`This member belongs to the cluster ${clusterText(own.ids)}.`]),
      ...(named.length === 0 ? [] : [`The members of these clusters stop too: ${named.join(', ')}.`]),
    ];
    const plan = planOf(node, { ...source, losses: [...source.losses, ...notes] });
    if (!(await confirm(plan))) return null;
    const alone = withOnlyVoter(source.raft, nodeNumber(identity.id));
    const { ids = [], generations = [] } = source.predecessors ?? {};
    const replaced = {
      ids: [...own.ids, ...ids],
      named,
      generations: [...own.generations, successor, ...generations],
    };
    const after = (now: number): Generation =>
      generationAfter(replaced, { id: alone.incarnation, by: identity.id, now });
    let generation = after(Date.now());
    // With a clock that is behind, the recovery that undoes another would get its time, and so the names of its files.
    while (existsSync(keptName(format.path, generation.at))) generation = after(generation.at + 1);
    const kept = keptName(format.path, generation.at);
    if (content !== null) await writeNewFile(kept, content);
    await preserveMachineFiles(folder, generation.at);
    await source.restoreFiles?.(folder);
    const { outdated } = source;
    const raft =
      outdated === null ? alone : await withOutcomes(folder, alone, outdated.failures, MEMBER_DEFAULTS);
    await StateFile.replace(format, node.imageOf(raft, generation), generation);
    return { ...plan, kept: content === null ? null : kept, cluster: clusterText([alone.incarnation]) };
  } finally {
    await lock.release();
  }
}

/**
 * Parses the ids of the further clusters that a recovery replaces. One text can list several, with commas.
 *
 * @throws {StartError} if one is not an id
 */
function namedClusters({ replaces = [] }: RecoveryOptions): readonly number[] {
  const texts = [replaces].flat().flatMap((each) => `${each}`.split(','));
  const wrong = texts.find((text) => !/^[1-9]\d{0,15}$/.test(text.trim()));
  if (wrong !== undefined)
    throw new StartError(
      `${JSON.stringify(wrong)} is not the id of a cluster: give the number that its members log as "the id of this cluster"`,
    );
  return texts.map(Number);
}

async function ownSource<M extends MachineTypes>(
  path: string,
  found: FoundState<{ readonly raft: Durable<M> }> | null,
  successor: Generation | null,
): Promise<Source<M>> {
  if (found === null || found.image.raft.snapshot.index === 0)
    throw new StateFileError(
      `${path} holds no data of a cluster, or none that is intact`,
      'recover another member, or restore a backup',
    );
  const { raft } = found.image;
  const losses = [
    'Writes that only the other members have are lost, even if they were acknowledged.',
    'Writes that this member has and that were never acknowledged take effect.',
  ];
  const { size, mtime } = await stat(path);
  if (found.isDamaged)
    losses.push(
      `Its state is damaged at byte ${found.size} of ${size}: every write from there on is lost, even if it was acknowledged.`,
    );
  if (await hasLostEntries(dirname(path), found.image))
    losses.push('It lacks writes that it has acknowledged.');
  if (raft.removed) losses.push('It was removed from its cluster: it lacks every write since then.');
  if (successor !== null && successor.at > (found.generation?.at ?? 0))
    losses.push(`Its cluster was replaced by ${generationText(successor)}: every write since then is lost.`);
  const name = `its own state, last changed at ${mtime.toISOString()}`;
  if (!found.isOutdated) return { raft, outdated: null, name, losses };
  const failures = await readFailures(dirname(path), raft).catch((error: unknown) => {
    if (!(error instanceof DamagedStateFile)) throw error;
    losses.push(
      `${error.message}: a command that has failed can take effect, unless you start the same version of the service.`,
    );
    return undefined;
  });
  if (failures?.differsAt !== undefined)
    losses.push(
      'Its state may have the effect of a command that has failed: recover another member if you can.',
    );
  return { raft, outdated: { failures }, name, losses };
}

async function backupSource<M extends MachineTypes>(
  path: string,
  { role }: PeerIdentity,
  found: FoundState<{ readonly raft: Durable<M> }> | null,
): Promise<Source<M>> {
  const backup = await readBackup<M>(path, role);
  const { raft, generation, failures, owner, at, restoreFiles } = backup;
  const ids = backup.clusterIds ?? storedClusterIds(raft, { bootstrap: null, joined: 0 });
  const losses = ['Every write since that backup is lost.'];
  if (found !== null && found.image.raft.snapshot.index > 0)
    losses.push(
      `This member has a state of its own, up to entry ${lastIndexOf(found.image.raft)}. A recovery would use that instead.`,
    );
  const name = `the backup that ${owner} made at ${new Date(at).toISOString()}`;
  return {
    raft,
    predecessors: { ids, generations: [generation] },
    outdated: backup.isOutdated ? { failures } : null,
    name,
    losses,
    restoreFiles,
  };
}

/**
 * Calls `read`, and returns null if no part of the state file is intact, because a restore must work then.
 * Other errors, such as another node's state file, are still thrown.
 */
function unlessDamaged<Found>(read: () => Found): Found | null {
  try {
    return read();
  } catch (error) {
    return nullIfDamaged(error);
  }
}

function nullIfDamaged(error: unknown): null {
  if (error instanceof DamagedStateFile) return null;
  throw error;
}

function planOf<M extends MachineTypes>(
  node: Pick<RecoveredNode<M, { readonly raft: Durable<M> }>, 'identity' | 'nameOf'>,
  { raft, name, losses }: Source<M>,
): RecoveryPlan {
  const { id } = node.identity;
  const index = lastIndexOf(raft);
  const term = termAt(raft.log, index);
  const dropped = configurationOf(raft)
    .members.filter((member) => member.id !== nodeNumber(id))
    .map((member) => node.nameOf(member.id));
  const others = dropped.length === 0 ? '' : ` (${dropped.join(', ')})`;
  const text = [
    `${id} becomes the only member of a new cluster, with ${name}: term ${term}, entry ${index}.`,
    ...losses,
    `The other members${others} stop when they reach ${id}, once it has served. They keep their data.`,
    'It does not begin to serve while it reaches a leader of the old cluster, or another recovery of it, unless that cluster is named.',
    'Recover or restore no other member.',
  ].join('\n');
  return { text, term, index, dropped };
}

function configurationOf(raft: Durable<MachineTypes>): Configuration {
  return configurationAt(raft.log, raft.snapshot, lastIndexOf(raft));
}

function lastIndexOf({ log }: Durable<MachineTypes>): number {
  return log.baseIndex + log.length;
}

/**
 * Returns the same Raft data with a single voter, which commits its whole log when it starts. That voter is a
 * new incarnation, and all configuration entries are replaced with no-ops.
 */
function withOnlyVoter<M extends MachineTypes>(
  { term, log, snapshot }: Durable<M>,
  id: NodeIndex,
): Durable<M> {
  const incarnation = randomInt(1, INCARNATIONS);
  const members = [{ id, incarnation, suffrage: 'voter' }] as const;
  const entries = log.entries
    .slice(0, log.length)
    .map((entry): Entry<M> => (entry.kind === 'configuration' ? { kind: 'noop', term: entry.term } : entry));
  return {
    incarnation,
    term,
    vote: -1,
    log: { ...log, entries },
    snapshot: { ...snapshot, configuration: { index: snapshot.index, members, removed: [] } },
    removed: false,
  };
}
