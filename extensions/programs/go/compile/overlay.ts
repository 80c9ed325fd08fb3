import { writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { OVERLAY_SOURCES } from './overlay.generated.ts';
import type { Target } from './packages.ts';

/** What the compiler sees at a path: a text, another file, or nothing. */
export type Source = { readonly text: string } | { readonly file: string } | 'hidden';

/** The files that the compiler sees in place of those on disk, by path. */
export type Overlay = ReadonlyMap<string, Source>;

/** The files of `overlay/` for a package, by the name that they get in its folder. */
export function filesAddedTo(importPath: string, kind: Target['kind']): ReadonlyMap<string, Source> {
  const folders = [importPath, ...(kind === 'tests' ? [`for-tests/${importPath}`] : [])];
  return new Map(
    Object.entries(OVERLAY_SOURCES)
      .filter(([file]) => folders.includes(dirname(file)))
      .map(([file, text]) => [`lockstep_${basename(file)}`, { text }]),
  );
}

/** Writes an overlay into a folder, and returns the file for `go build -overlay`. */
export function writeOverlay(overlay: Overlay, folder: string): string {
  const replaced = [...overlay].map(([path, source], index) => {
    if (source === 'hidden') return [path, ''] as const;
    if ('file' in source) return [path, source.file] as const;
    const file = join(folder, `overlay-${index}.txt`);
    writeFileSync(file, source.text);
    return [path, file] as const;
  });
  const file = join(folder, 'overlay.json');
  writeFileSync(file, JSON.stringify({ Replace: Object.fromEntries(replaced) }));
  return file;
}

/** Replaces the files of {@link writeOverlay} in the compiler's errors with the paths that they stand for. */
export function withOverlaidPaths(errors: string, overlay: Overlay, show: (path: string) => string): string {
  const paths = [...overlay.keys()];
  return errors.replace(/^.*\/overlay-(\d+)\.txt(?=:)/gm, (file, index) =>
    show(paths[Number(index)] ?? file),
  );
}
