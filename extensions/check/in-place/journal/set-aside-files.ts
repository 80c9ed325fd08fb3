import { rmSync, rmdirSync } from 'node:fs';
import { dirname, sep } from 'node:path';
import { entryAt } from '../../agent/effects/file-layer.ts';
import type { FileLayer } from '../../agent/effects/file-layer.ts';
import { ContentIndex, areEqual, namesIn, treeAt } from './contents.ts';
import { copyEntry } from './file-journal.ts';
import type { Entry, FileJournal } from './file-journal.ts';

/**
 * Deals with the files that a sealed run has set aside: their content has left its path, and a backup has it.
 *
 * Such a file is put back only if the tests have tried to write it, as they would have done without the seal. Any other
 * may be an editor's or a running server's, so it is left to the user. No content depends on these decisions, because
 * the journal keeps it either way.
 */
export class SetAsideFiles {
  private readonly journal: FileJournal;
  private readonly layer: FileLayer;
  /** The files that the tests have written in their layer. */
  private readonly held: ContentIndex;

  constructor(journal: FileJournal, layer: FileLayer) {
    this.journal = journal;
    this.layer = layer;
    this.held = new ContentIndex(layer.ownedPaths.flatMap((path) => treeAt(layer.locate(path))));
  }

  /** Whether the tests have made a copy of a file, or moved it. */
  isCopied({ path, copy }: Entry): boolean {
    const held = this.held.copyOf(copy);
    return (
      held !== undefined &&
      (held !== this.layer.locate(path) || !(areEqual(path, copy) || this.isNewer(path)))
    );
  }

  /** Whether a real file has changed after the tests' own version of it, which then is no attempt to put it back. */
  private isNewer(path: string): boolean {
    const { layer } = this;
    const real = entryAt(path);
    if (real?.isFile() !== true) return false;
    // Moving a directory leaves the times of its files alone.
    const owners = layer.ownedPaths.filter((owned) => path.startsWith(owned + sep));
    return [path, ...owners].every((each) => real.ctimeMs > (layer.entry(each)?.ctimeMs ?? Infinity));
  }

  /**
   * Returns the files that have been put back, and those that are still set aside.
   *
   * @param listProject - Lists the paths at which a real backup may be.
   * @param hasSucceeded - Whether the command has run to its end, and so through the tear-down of its own steps.
   */
  putBack(
    listProject: () => readonly string[],
    hasSucceeded: boolean,
  ): { readonly restored: readonly Entry[]; readonly left: readonly Entry[] } {
    const { journal, layer } = this;
    const changed = changedAmong(journal.before);
    const real = new ContentIndex(
      changed.length === 0
        ? []
        : listProject().filter((path) => !journal.has(path) || journal.isTouched(path)),
    );
    const hasBackup = (entry: Entry): boolean =>
      this.isCopied(entry) || real.copyOf(entry.copy) !== undefined;
    const isWritten = ({ path }: Entry): boolean =>
      layer.locate(path) !== path && layer.entry(path) !== undefined && !this.isNewer(path);
    const restored = changed.filter(
      (entry) => isWritten(entry) && (areEqual(layer.locate(entry.path), entry.copy) || hasBackup(entry)),
    );
    const left = [
      ...changed.filter(
        (entry) => !restored.includes(entry) && (hasSucceeded ? this.isCopied(entry) : hasBackup(entry)),
      ),
      ...journal.used.filter((entry) => journal.isOld(entry.copy) && this.isCopied(entry)),
    ];
    const spare = layer.ownedPaths.flatMap((path) => this.spareIn(path)).reverse();
    for (const { path, copy } of restored) {
      for (const each of [...treeAt(path)].reverse()) this.remove(each);
      copyEntry(copy, path);
    }
    // A backup that stayed would be in the way of the next one.
    if (left.length === 0 && spare.some((path) => journal.hasContentOf(path)))
      for (const path of spare) this.remove(path);
    return { restored, left };
  }

  /**
   * Returns the files without a copy that a step has replaced, and whose tear-down may not have taken effect. Their backup
   * could be anywhere.
   */
  replacedWithoutCopy(listProject: () => readonly string[], hasSucceeded: boolean): readonly string[] {
    const { journal, layer } = this;
    return journal.uncopied.replacedAmong(
      (path) => (hasSucceeded ? layer.locate(path) !== path : !layer.isDirect(path)),
      () => listProject().filter((path) => journal.isNew(path)),
    );
  }

  /** Lists what the steps have created or moved in one of the layer's own paths, and the tests have removed. */
  private spareIn(owned: string): readonly string[] {
    const { journal, layer } = this;
    if (!journal.isTouched(owned)) return [];
    const isMoved = !journal.has(owned) && journal.isOld(owned);
    return treeAt(owned).filter(
      (path) => layer.entry(path) === undefined && !journal.has(path) && (isMoved || journal.isNew(path)),
    );
  }

  /** A directory stays if it is not empty. */
  private remove(path: string): void {
    const entry = entryAt(path);
    if (entry?.isDirectory() === true) {
      if (namesIn(path).length === 0) rmdirSync(path);
      return;
    }
    if (entry !== undefined && entry.size > 0 && !this.journal.hasContentOf(path))
      this.journal.keepReplaced(path);
    rmSync(path, { force: true });
  }
}

/** All below a directory that a link has replaced counts as changed, even if the link leads to equal files. */
function changedAmong(entries: readonly Entry[]): readonly Entry[] {
  const paths = new Set<string>();
  for (const { path, copy } of entries)
    if (paths.has(dirname(path)) || !areEqual(path, copy)) paths.add(path);
  return entries.filter(({ path }) => paths.has(path));
}
