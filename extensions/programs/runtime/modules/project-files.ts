import { existsSync, readFileSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { isLockstepOutput } from './lockstep-output.ts';
import { isWithin } from './project-layout.ts';
import type { ProjectLayout } from './project-layout.ts';
import { isEnvFile } from '../../../../platform/secrets/env-files.ts';
import { knownSecrets } from '../../../../platform/secrets/secrets.ts';

/** A file's content, or the marker for a folder. */
export type ProjectFile = Buffer | 'folder';

/** The real files that a simulated disk shows. */
export interface ProjectView {
  /** Null if nothing is at the path. */
  at(path: string): ProjectFile | null;
  /** Returns the candidate names in a folder, sorted. */
  namesIn(path: string): readonly string[];
  /** Called when a program opens one of these files. */
  recordOpen?(path: string): void;
}

/** The folders that directory listings omit because they are large. Their contents can still be read. */
const UNLISTED: ReadonlySet<string> = new Set(['node_modules', '.git']);

/**
 * The files of a program's project, as its simulated disk shows them. Nothing outside of the project and its packages can be read, and
 * nothing is ever written.
 */
export class ProjectFiles implements ProjectView {
  private readonly layout: ProjectLayout;
  /** A cache of files by simulated path, so that all runs see the same content. */
  private readonly known = new Map<string, ProjectFile | null>();
  /** Paths that the program writes itself: copies left by a real run are hidden from simulated runs. */
  private readonly written = new Set<string>();

  private workingTree: { readonly files: ProjectFiles; readonly envFiles: readonly string[] } | null = null;

  constructor(layout: ProjectLayout) {
    this.layout = layout;
  }

  /** The real file or folder behind a machine path; null if there is none. */
  fileAt(path: string): string | null {
    const own = this.layout.candidates(path).find((file) => this.isVisible(path, file));
    if (own !== undefined || this.workingTree === null) return own ?? null;
    const { files, envFiles } = this.workingTree;
    return isEnvFile(path) || envFiles.includes(path) ? files.fileAt(path) : null;
  }

  /**
   * Falls back to the working tree's `files` for env files, and for the paths in `envFiles`. An earlier
   * release needs this because it has no untracked files.
   */
  takeEnvFilesFrom(files: ProjectFiles, envFiles: readonly string[]): void {
    this.workingTree = { files, envFiles };
  }

  at(path: string): ProjectFile | null {
    if (this.written.has(path) || path.startsWith('/tmp/')) return null;
    const before = this.known.get(path);
    if (before !== undefined) return before;
    const file = this.fileAt(path);
    const stats = file === null ? null : statSync(file);
    const isFolder = stats?.isDirectory() ?? this.layout.syntheticNames(path).length > 0;
    const found = isFolder ? 'folder' : file !== null && stats?.isFile() === true ? readFileSync(file) : null;
    // Misses under `/.outside` are not cached, because a folder appears there when one of its modules is
    // loaded.
    if (found !== null || !path.startsWith('/.outside')) this.known.set(path, found);
    return found;
  }

  /** Returns the candidate names in a folder, sorted. Call `at` to find out which of them are visible. */
  namesIn(path: string): readonly string[] {
    const names = this.layout
      .candidates(path)
      .flatMap((folder) =>
        statSync(folder, { throwIfNoEntry: false })?.isDirectory() ? readdirSync(folder) : [],
      );
    return [...new Set([...names, ...this.layout.syntheticNames(path)])]
      .filter((name) => !UNLISTED.has(name))
      .sort();
  }

  /** A file that a program opens may hold its credentials. */
  recordOpen(path: string): void {
    const file = this.fileAt(path);
    if (file !== null && !isEnvFile(file)) knownSecrets().addOpened(file);
  }

  /** Hides these paths from now on. */
  hide(paths: Iterable<string>): void {
    for (const path of paths) this.written.add(path);
  }

  private isVisible(path: string, file: string): boolean {
    if (!existsSync(file) || isLockstepOutput(file, this.layout.programFolder)) return false;
    // Package managers link packages from elsewhere. Any other link may not lead out of the project.
    return (
      /\/node_modules(?:\/|$)|^\/\.outside\//.test(path) || isWithin(realpathSync(file), this.layout.root)
    );
  }
}
