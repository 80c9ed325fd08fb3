import {
  accessSync,
  closeSync,
  constants,
  mkdirSync,
  openSync,
  readSync,
  renameSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs';
import { dirname, extname } from 'node:path';
import { CommandError, reasonOf } from '../host/command-error.ts';
import {
  knownSecrets,
  maskInput,
  maskShownJson,
  maskText,
  maskYaml,
} from '../../platform/secrets/secrets.ts';
import { ancestorsOf } from '../../reports/paths.ts';

/** Characters buffered before a write. */
const BUFFER_CHARACTERS = 1 << 16;

/**
 * What a file holds, which decides how it is protected:
 *
 * - `public`: a text whose secrets are replaced with their names, in the way that fits the file's extension.
 * - `masked`: a text whose secrets the caller has replaced, because it has a digest or compressed parts.
 * - `private`: credentials or real data, which stay as they are. Only the owner can read the file.
 */
export type Content = 'public' | 'masked' | 'private';

/** The mode of a file that only its owner can read. */
export const PRIVATE_MODE = 0o600;

/** Returns `private` for a file that is made from one which only its owner can read, and else `content`. */
export function contentLike(source: string, content: Content): Content {
  const mode = statSync(source, { throwIfNoEntry: false })?.mode;
  return mode !== undefined && (mode & 0o077) === 0 ? 'private' : content;
}

function maskFor(path: string): (text: string) => string {
  const extension = extname(path);
  if (/^\.jsonl?$/.test(extension)) return maskShownJson;
  if (/^\.ya?ml$/.test(extension)) return maskYaml;
  return /^\.(?:[cm]?[jt]s|sql)$/.test(extension) ? maskInput : maskText;
}

/**
 * A file that is written atomically: it appears under its name only once it is complete. Missing directories
 * are created. Every report, trace and kept file is one, so that none has a secret.
 */
export class OutputFile {
  private readonly path: string;
  private unfinished: string;
  private descriptor: number;
  private readonly mask: ((text: string) => string) | null;
  private buffered = '';
  /** The sizes of the parts that have been written. Each has whole lines. */
  private parts: number[] = [];
  /**
   * Whether the descriptor is closed. It must be closed only once, because another file may reuse its number.
   */
  private closed = false;

  /**
   * Opens a temporary file beside `path`.
   *
   * @throws {CommandError} of kind `output`
   */
  constructor(path: string, content: Content = 'public') {
    knownSecrets().readEnvironment();
    this.mask = content === 'public' ? maskFor(path) : null;
    this.path = path;
    this.unfinished = `${path}.${process.pid}.tmp`;
    this.descriptor = attempt(path, [], () => {
      makeDirectory(dirname(path));
      return openSync(this.unfinished, 'w+', content === 'private' ? PRIVATE_MODE : undefined);
    });
  }

  /** Adds whole lines at the end. */
  write(text: string): void {
    this.buffered += this.mask?.(text) ?? text;
    if (this.buffered.length >= BUFFER_CHARACTERS) this.flush();
  }

  /** Flushes the content, and renames the temporary file to its final name. */
  finish(): void {
    this.flush();
    attempt(this.path, [], () => {
      this.close();
      renameSync(this.unfinished, this.path);
    });
  }

  /** Closes and deletes the temporary file. */
  abandon(): void {
    try {
      this.close();
    } catch {
      // Ignore the error: the caller is already handling one, usually with the same cause.
    }
    rmSync(this.unfinished, { force: true });
  }

  /** Changes what has been written to a file that is not private. `change` gets it in parts, and the first is number 0. */
  protected rewrite(change: (lines: string, part: number) => string): void {
    this.flush();
    const { descriptor, unfinished, parts } = this;
    attempt(this.path, [], () => {
      this.descriptor = openSync(`${unfinished}.tmp`, 'w+');
      [this.unfinished, this.parts] = [`${unfinished}.tmp`, []];
    });
    try {
      let at = 0;
      for (const [part, size] of parts.entries()) {
        const bytes = Buffer.alloc(size);
        at += readSync(descriptor, bytes, 0, size, at);
        this.buffered = change(bytes.toString(), part);
        this.flush();
      }
    } finally {
      closeSync(descriptor);
      rmSync(unfinished, { force: true });
    }
  }

  private close(): void {
    if (this.closed) return;
    this.closed = true;
    closeSync(this.descriptor);
  }

  protected flush(): void {
    const bytes = Buffer.from(this.buffered);
    this.parts.push(bytes.length);
    this.buffered = '';
    attempt(this.path, [], () => {
      for (let written = 0; written < bytes.length;) written += writeSync(this.descriptor, bytes, written);
    });
  }
}

/**
 * Creates a directory and its parents, one at a time. Node's recursive `mkdir` never returns on a file system
 * such as `/proc`, which refuses new directories with ENOENT.
 */
function makeDirectory(directory: string): void {
  if (statSync(directory, { throwIfNoEntry: false }) !== undefined) return;
  makeDirectory(dirname(directory));
  try {
    mkdirSync(directory);
  } catch (error) {
    // Another process may have been quicker.
    if (statSync(directory, { throwIfNoEntry: false }) === undefined) throw error;
  }
}

/** Writes a file atomically. */
export function writeFileWhole(path: string, text: string, content: Content = 'public'): void {
  const file = new OutputFile(path, content);
  try {
    file.write(text);
    file.finish();
  } catch (error) {
    file.abandon();
    throw error;
  }
}

/**
 * Makes sure that files can be written below the output directory, before long work is done for them. Creates nothing.
 *
 * @throws {CommandError} of kind `output`
 */
export function expectWritable(directory: string): void {
  const notes = ['Use --out DIR to write traces and reports elsewhere.'];
  attempt(directory, notes, () => {
    const exists = (path: string): boolean => statSync(path, { throwIfNoEntry: false }) !== undefined;
    const nearest = ancestorsOf(directory).find(exists) ?? directory;
    if (!statSync(nearest).isDirectory()) throw new Error(`${nearest} is not a directory`);
    accessSync(nearest, constants.W_OK | constants.X_OK);
  });
}

function attempt<T>(path: string, notes: readonly string[], action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw new CommandError('output', `cannot write ${path}: ${reasonOf(error)}`, { cause: error, notes });
  }
}
