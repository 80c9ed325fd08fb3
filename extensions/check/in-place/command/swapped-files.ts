import { createHash } from 'node:crypto';
import { cpSync, lstatSync, readFileSync, readdirSync, readlinkSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { messageOf } from '../../../../runner/host/command-error.ts';
import { entryAt } from '../../agent/effects/file-layer.ts';
import { TestsLayer } from '../../agent/effects/tests-layer.ts';
import type { AgentSettings } from '../../agent/messages/messages.ts';

const MAX_COMPARED_BYTES = 256 * 2 ** 20;
const SAVED_SUFFIX = '.before-lockstep';
const COPY_OPTIONS = { recursive: true, preserveTimestamps: true, verbatimSymlinks: true } as const;

/**
 * Finishes the swaps of files that a sealed run has done only by half.
 *
 * The steps of a test command change real files, and its Node processes only their layer. If one sets a file aside and
 * the other puts it back, the next run would overwrite the only copy. This class compares contents, and copies only what
 * a real file holds or has held, so it does not matter which processes had experiments.
 */
export class SwappedFiles {
  private readonly layer: TestsLayer;
  /** When the run began, by the clock of the file system. */
  private readonly began: number;

  constructor(settings: Pick<AgentSettings, 'layerFolder' | 'allowed' | 'agentFile'>) {
    this.layer = new TestsLayer(settings);
    this.began = lstatSync(settings.agentFile).ctimeMs;
  }

  /** Returns a sentence for each file that the user has to put back. The command must not run again if there is one. */
  finish(): readonly string[] {
    if (this.layer.isEmpty) return [];
    try {
      return [...this.putBack(), ...this.saveOverwritten()];
    } catch (error) {
      return [
        `Put back the files that the test command sets aside, because Lockstep could not: ${messageOf(error)}.`,
      ];
    }
  }

  /** Carries out each held-back copy or move of a step's backup onto a path that a step has changed. */
  private putBack(): readonly string[] {
    const { layer } = this;
    const used = new Set([...layer.ownedPaths, ...layer.originals.ownedPaths]);
    const backups = [...used].filter((path) => this.isChanged(path));
    if (backups.length === 0) return [];
    const targets = layer.ownedPaths.filter((path) => this.isSwapped(path));
    if (targets.length === 0 && !backups.some((path) => this.isRemoved(path))) return [];
    const candidates = backups.filter((path) => this.isMoved(path) || !isBlank(path));
    const byContent = new Map(candidates.map((path) => [digestOf(path), path]));
    const [restored, copied] = [new Set<string>(), new Set<string>()];
    for (const target of targets) {
      const backup = byContent.get(digestOf(layer.locate(target)));
      if (backup === undefined || restored.has(backup) || !this.mayReplace(target, backup)) continue;
      rmSync(target, { recursive: true, force: true });
      cpSync(backup, target, COPY_OPTIONS);
      restored.add(target);
      copied.add(backup);
    }
    for (const backup of copied) if (this.isRemoved(backup)) rmSync(backup, { recursive: true });
    const done = new Set([...restored, ...copied]);
    const left = targets.filter((path) => !done.has(path) && this.isChanged(path));
    return backups.flatMap((backup) => {
      const others = left.filter((path) => path !== backup);
      const isMoved = this.isMoved(backup);
      const places = isMoved ? others : others.filter((path) => this.isOld(path) && !this.isRemoved(path));
      const signs = [isMoved, this.isRemoved(backup), places.length > 0].filter(Boolean).length;
      if (done.has(backup) || signs < 2) return [];
      const place = places.length === 0 ? '' : ` as ${places.join(' or ')}`;
      return `Put ${backup} back${place}: a step of the test command seems to have set it aside, and Lockstep has held back the tear-down.`;
    });
  }

  /** Saves each file that a step has overwritten or removed, and whose backup is only in the layer. An editor may have changed it too, so it is not replaced. */
  private saveOverwritten(): readonly string[] {
    const { layer } = this;
    const lost = layer.originals.ownedPaths.filter((path) => {
      const original = layer.originals.locate(path);
      const entry = entryAt(original);
      return (
        (entryAt(path) === undefined || this.isChanged(path)) &&
        entry !== undefined &&
        (entry.isDirectory() || entry.mtimeMs < this.began) &&
        !isBlank(original) &&
        digestOf(original) !== digestOf(path)
      );
    });
    if (lost.length === 0) return [];
    // A backup that has become real is in no danger.
    const held = new Set(layer.ownedPaths.map((path) => digestOf(layer.locate(path))));
    for (const path of layer.ownedPaths) held.delete(digestOf(path));
    return lost
      .filter((path) => held.has(digestOf(layer.originals.locate(path))))
      .map((path) => {
        let saved = path + SAVED_SUFFIX;
        while (entryAt(saved) !== undefined) saved += '~';
        cpSync(layer.originals.locate(path), saved, COPY_OPTIONS);
        return `Put ${saved} back as ${path}: a step of the test command has changed that, and Lockstep has held back its backup.`;
      });
  }

  /** Whether the layer disagrees with what a step has made of a path. A step that came later has the last word. */
  private isSwapped(path: string): boolean {
    const entry = entryAt(path);
    if (entry === undefined) return this.isChanged(dirname(path)) && this.layer.entry(path) !== undefined;
    return (
      this.isChanged(path) &&
      entry.ctimeMs < this.layer.ownedSince(path) &&
      digestOf(path) !== digestOf(this.layer.locate(path))
    );
  }

  /** Whether a backup can take the place of a path without the loss of anything that is older than the run. */
  private mayReplace(target: string, backup: string): boolean {
    if (entryAt(target) === undefined) return this.isMoved(backup) || this.isRemoved(backup);
    const isSpare = (path: string, copy: string): boolean =>
      lstatSync(path).isDirectory()
        ? readdirSync(path).every((name) => isSpare(join(path, name), join(copy, name)))
        : (this.isChanged(path) && !this.isMoved(path)) || digestOf(path) === digestOf(copy);
    return !`${backup}/`.startsWith(`${target}/`) && isSpare(target, backup);
  }

  private isChanged(path: string): boolean {
    return (entryAt(path)?.ctimeMs ?? 0) >= this.began;
  }

  private isOld(path: string): boolean {
    return (entryAt(path)?.birthtimeMs ?? Infinity) < this.began;
  }

  /** A rename changes neither the time of birth nor that of the content. */
  private isMoved(path: string): boolean {
    const isRenamed = this.isChanged(path) && this.isChanged(dirname(path));
    return isRenamed && this.isOld(path) && lstatSync(path).mtimeMs < this.began;
  }

  private isRemoved(path: string): boolean {
    return this.layer.entry(path) === undefined;
  }
}

/** An empty file or folder equals any other, and so is no sign of a copy. */
function isBlank(path: string): boolean {
  const entry = lstatSync(path);
  return entry.isDirectory() ? readdirSync(path).length === 0 : entry.size === 0;
}

/** Returns a text that is equal for files and trees with the same content. What cannot be compared equals nothing else. */
function digestOf(path: string): string {
  const entry = entryAt(path);
  const hash = createHash('sha256');
  if (entry?.isSymbolicLink() === true) hash.update(`link ${readlinkSync(path)}`);
  else if (entry?.isDirectory() === true)
    for (const name of readdirSync(path).sort()) hash.update(`entry ${name}/${digestOf(join(path, name))}`);
  else if (entry?.isFile() === true && entry.size <= MAX_COMPARED_BYTES)
    hash.update('file ').update(readFileSync(path));
  else return path;
  return hash.digest('hex');
}
