import { createHash } from 'node:crypto';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { ProgramError } from '../runtime/program-error.ts';
import { boltOverlay } from './bolt.ts';
import { listPackages } from './packages.ts';
import { standardLibraryOverlay } from './standard-library.ts';
import type { Overlay } from './standard-library.ts';
import { Toolchain } from './toolchain.ts';
import type { Environment } from './toolchain.ts';

/** A Go program, compiled to WebAssembly. */
export interface GoBuild {
  readonly wasm: Uint8Array;
  /** The text of Go's `wasm_exec.js`, which must come from the toolchain that has built the module. */
  readonly support: string;
  /** The digest of both. It does not depend on where the sources are. */
  readonly digest: string;
}

/**
 * Builds the package in a folder with the user's Go. The module stays in the user's cache, and Go decides
 * whether it is up to date. Nothing is written into the project.
 * @throws {ProgramError}
 */
export function buildGoPackage(folder: string, environment: Environment = process.env): GoBuild {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new ProgramError(
      "there is no such folder: goProgram() takes the folder of a package main, such as './cmd/server'",
      { file: folder },
    );
  const go = new Toolchain(realpathSync(folder), { ...environment, PWD: realpathSync(folder) });
  const overlay = new Map([...standardLibraryOverlay(go.root), ...boltOverlay(go, listPackages(go))]);

  const cache = cacheFolder(environment);
  const cached = join(cache, `${digestOf(go.folder)}.wasm`);
  const scratch = createScratchFolder(cache);
  try {
    // Other threads and processes may be building the same package, so each works on a copy.
    const output = join(scratch, 'program.wasm');
    if (existsSync(cached)) copyFileSync(cached, output);
    go.run([
      'build',
      '-overlay',
      writeOverlay(overlay, scratch),
      '-trimpath',
      '-buildvcs=false',
      '-o',
      output,
      '.',
    ]);
    const wasm = readFileSync(output);
    renameSync(output, cached);
    const support = readFileSync(join(go.root, 'lib', 'wasm', 'wasm_exec.js'), 'utf8');
    return { wasm, support, digest: digestOf(wasm, support) };
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

function cacheFolder({ XDG_CACHE_HOME: given = '' }: Environment): string {
  return join(isAbsolute(given) ? given : join(homedir(), '.cache'), 'lockstep', 'go');
}

function createScratchFolder(cache: string): string {
  try {
    mkdirSync(cache, { recursive: true });
    return mkdtempSync(join(cache, 'unfinished-'));
  } catch (error) {
    throw new ProgramError(
      `the cache cannot be written (${String(error)}). Set XDG_CACHE_HOME to use another folder.`,
      { file: cache },
    );
  }
}

/** Writes an overlay into a folder, and returns the file for `go build -overlay`. */
function writeOverlay(overlay: Overlay, folder: string): string {
  const replaced = [...overlay].map(([path, source], index) => {
    if ('file' in source) return [path, source.file] as const;
    const file = join(folder, `${index}.txt`);
    writeFileSync(file, source.text);
    return [path, file] as const;
  });
  const file = join(folder, 'overlay.json');
  writeFileSync(file, JSON.stringify({ Replace: Object.fromEntries(replaced) }));
  return file;
}

function digestOf(...parts: readonly (string | Uint8Array)[]): string {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(part);
  return hash.digest('hex').slice(0, 16);
}
