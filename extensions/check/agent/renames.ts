import fs from 'node:fs';
import type { PathLike } from 'node:fs';
import { dirname, join } from 'node:path';
import { patch } from './patch.ts';
import type { AnyFunction } from './patch.ts';
import { pathOf } from './source-lines.ts';

/** The functions are saved at startup, because tests may replace them. */
const { cpSync, mkdtempSync, renameSync, rmSync } = fs;

/** Completes a rename that has failed with `EXDEV`, and throws any other error again. */
function copyInstead(error: unknown, paths: readonly unknown[]): void {
  if ((error as NodeJS.ErrnoException).code !== 'EXDEV') throw error;
  const [from = '', to = ''] = paths.slice(0, 2).map((path) => pathOf(String(path as PathLike)));
  // The copy is renamed, so that the destination is replaced at once, or refused with the usual error.
  const folder = mkdtempSync(join(dirname(to), '.rename-'));
  try {
    const copy = join(folder, 'copy');
    cpSync(from, copy, { recursive: true, preserveTimestamps: true, verbatimSymlinks: true });
    renameSync(copy, to);
    rmSync(from, { recursive: true });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * Makes `rename` work in a view as it does outside. An overlay cannot rename a folder of the disk, and `/tmp` and the
 * project are in different overlays.
 */
export function renameAcrossOverlays(): void {
  patch(fs, 'renameSync', (_self, args, rename) => {
    try {
      rename(...args);
    } catch (error) {
      copyInstead(error, args);
    }
  });
  patch(fs.promises, 'rename', (_self, args, rename) =>
    (rename(...args) as Promise<void>).catch((error: unknown) => copyInstead(error, args)),
  );
  patch(fs, 'rename', (_self, args, rename) => {
    const [from, to, callback] = args;
    if (typeof callback !== 'function') return rename(...args);
    return rename(from, to, (error: unknown) => {
      try {
        if (error !== null) copyInstead(error, args);
      } catch (remaining) {
        return (callback as AnyFunction)(remaining);
      }
      return (callback as AnyFunction)(null);
    });
  });
}
