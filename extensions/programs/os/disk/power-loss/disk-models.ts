import type { DiskModel, Stream } from '../../../../../sim/index.ts';
import type { DiskImage } from '../journal.ts';
import type { FolderInode, Inode, Volume } from '../volume.ts';
import { btrfsSurvival } from './btrfs.ts';
import { PossibleContents } from './file-content.ts';
import { historyOf } from './history.ts';
import type { History } from './history.ts';
import { forcedCommit, journalSurvival } from './journaling.ts';
import { posixSurvival } from './posix.ts';
import type { Survival } from './survival.ts';

/** The file systems whose power losses are modelled, each with its default options. */
export const FILE_SYSTEMS = ['ext4', 'xfs', 'btrfs'] as const;

/** One of {@link FILE_SYSTEMS}. */
export type FileSystem = (typeof FILE_SYSTEMS)[number];

/** The rules by which one disk loses data. */
export type LossRules = Exclude<DiskModel, 'linux'>;

/**
 * How much a disk has written without being asked: nothing, all metadata but no data, or any part of both. The first two
 * expose the most bugs, and are common, because file systems commit their metadata sooner than they write data back.
 */
const PROGRESS_WEIGHTS = [
  ['nothing', 1],
  ['metadata', 1],
  ['any', 2],
] as const;

/** Draws a disk's state after a power loss. */
export function afterPowerLoss(image: DiskImage, rules: LossRules, random: Stream): Volume {
  const history = historyOf(image);
  const progress = random.weighted(PROGRESS_WEIGHTS);
  const drawSurvival = (fileSystem: FileSystem): Survival => {
    const [least, most] = [leastCommit(fileSystem, history), history.last];
    const committed = progress === 'any' ? random.int(least, most) : progress === 'metadata' ? most : least;
    return random.pick(survivalsOf(fileSystem, history, committed));
  };
  const survival = rules === 'posix' ? posixSurvival(history, random) : drawSurvival(rules);
  const contents = [...history.contents.keys()].map((file) => {
    const possible = contentsOf(file, history, survival);
    return { file, ...(progress === 'any' ? possible.draw(random) : possible.oldest()) };
  });
  const volume = image.durable.copy();
  const changes = [...survival.changes, ...contents.flatMap((content) => content.changes)];
  for (const { change, at } of changes.sort((a, b) => a.position - b.position)) volume.apply(change, at);
  for (const { file: node, size } of contents) {
    const file = volume.file(node);
    if (file !== undefined && file.size !== size)
      volume.apply({ kind: 'truncate', node, size }, file.modified);
  }
  return volume.copy();
}

/** Whether a power loss can leave a file system with the paths, modes and contents of a volume. Times are ignored. */
export function canLeave(fileSystem: FileSystem, image: DiskImage, after: Volume): boolean {
  const history = historyOf(image);
  const least = leastCommit(fileSystem, history);
  // Among the commits with the same names, attributes and truncations, the last allows the most contents. The first of
  // all differs on btrfs, whose log has only what was synced after the commit.
  const commits = history.steps
    .filter(({ change, position }) => change.kind !== 'write' && position > least)
    .map(({ position }) => position - 1);
  const leadsThere = (survival: Survival): boolean => {
    const names = image.durable.copy({ hasData: false });
    for (const { change, at } of survival.changes) names.apply(change, at);
    return (
      pairedInodes(names, after, names.root, after.root)?.every(
        ([{ id }, found]) => found.kind !== 'file' || contentsOf(id, history, survival).includes(found),
      ) === true
    );
  };
  return [...new Set([least, ...commits, history.last])].some((committed) =>
    survivalsOf(fileSystem, history, committed).some(leadsThere),
  );
}

function leastCommit(fileSystem: FileSystem, history: History): number {
  return fileSystem === 'btrfs' ? history.first : forcedCommit(fileSystem, history);
}

function survivalsOf(fileSystem: FileSystem, history: History, committed: number): readonly Survival[] {
  return fileSystem === 'btrfs'
    ? [false, true].map((rewritesLog) => btrfsSurvival(history, committed, rewritesLog))
    : [journalSurvival(fileSystem, history, committed)];
}

function contentsOf(file: number, { durable, contents }: History, survival: Survival): PossibleContents {
  return new PossibleContents(durable.file(file), contents.get(file) ?? [], survival.boundsOf(file));
}

/** Pairs the inodes below two folders by their paths. Returns null if the paths, kinds, modes or link targets differ. */
function pairedInodes(
  one: Volume,
  other: Volume,
  mine: FolderInode,
  theirs: FolderInode,
): (readonly [Inode, Inode])[] | null {
  if (mine.entries.size !== theirs.entries.size) return null;
  const pairs: (readonly [Inode, Inode])[][] = [];
  for (const [name, id] of mine.entries) {
    const [a, b] = [one.nodes.get(id), other.nodes.get(theirs.entries.get(name) ?? 0)];
    if (a === undefined || a.kind !== b?.kind || a.mode !== b.mode) return null;
    if (a.kind === 'link' && b.kind === 'link' && a.target !== b.target) return null;
    const below =
      a.kind === 'folder' && b.kind === 'folder' ? pairedInodes(one, other, a, b) : [[a, b] as const];
    if (below === null) return null;
    pairs.push(below);
  }
  return pairs.flat();
}
