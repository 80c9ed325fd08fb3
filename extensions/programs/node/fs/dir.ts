import { systemError } from '../../os/disk/system-error.ts';
import type { ErrorCode } from '../../os/disk/system-error.ts';
import { withCode, expectFunction, expectInteger } from '../internal/argument-errors.ts';
import { toCallbackForm } from './callback-api.ts';
import { optionsOf, pathOf } from './arguments.ts';
import { calls } from './calls.ts';
import { callAsync } from './async-calls.ts';
import { callNow } from './system-call.ts';
import type { Dirent } from './stats.ts';
import { KEEPS_LINKS } from './directory-calls.ts';

type Done = (error: Error | null, entry?: Dirent | null) => void;

/** Simulates `fs.Dir`, which reads a directory entry by entry. */
export class Dir {
  readonly path: string;
  private readonly remainingEntries: Dirent[];
  private isClosed = false;
  /** Number of queued asynchronous operations, which run in order. */
  private queuedOperations = 0;
  private last: Promise<unknown> = Promise.resolve();

  constructor(path: string, entries?: readonly Dirent[]) {
    if (entries === undefined)
      throw withCode(new TypeError('The "handle" argument must be specified'), 'ERR_MISSING_ARGS');
    this.path = path;
    this.remainingEntries = [...entries];
  }

  readSync(): Dirent | null {
    this.expectIdle();
    return this.next();
  }

  private next(): Dirent | null {
    this.expectOpen();
    return this.remainingEntries.shift() ?? null;
  }

  read(done?: Done): Promise<Dirent | null> | undefined {
    if (done === undefined) return this.enqueue(() => this.next());
    expectFunction('callback', done);
    this.expectOpen();
    const read = toCallbackForm(
      () => () => this.next(),
      { after: 0 },
      (entry) => (entry === undefined ? [] : [entry]),
    );
    read(done);
    return undefined;
  }

  closeSync(): void {
    this.expectIdle();
    this.end();
  }

  private end(): void {
    this.expectOpen();
    this.isClosed = true;
  }

  close(done?: Done): Promise<void> | undefined {
    if (done === undefined) return this.enqueue(() => this.end());
    expectFunction('callback', done);
    toCallbackForm(() => () => this.end(), { after: 0 })(done);
    return undefined;
  }

  [Symbol.dispose](): void {
    if (!this.isClosed) this.closeSync();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (!this.isClosed) await this.close();
  }

  [Symbol.asyncIterator](): AsyncGenerator<Dirent> {
    return this.entries();
  }

  async *entries(): AsyncGenerator<Dirent> {
    try {
      for (let entry = await this.read(); entry !== null && entry !== undefined; entry = await this.read())
        yield entry;
    } finally {
      await this.close();
    }
  }

  private enqueue<R>(action: () => R): Promise<R> {
    this.queuedOperations += 1;
    const act = (): R => {
      this.queuedOperations -= 1;
      return action();
    };
    const turn = this.queuedOperations === 1 ? callAsync(act) : this.last.then(() => callAsync(act));
    this.last = turn.catch(() => undefined);
    return turn;
  }

  private expectIdle(): void {
    if (this.queuedOperations === 0) return;
    const message = 'Cannot do synchronous work on directory handle with concurrent asynchronous operations';
    throw withCode(new Error(message), 'ERR_DIR_CONCURRENT_OPERATION');
  }

  private expectOpen(): void {
    if (this.isClosed) throw withCode(new Error('Directory handle was closed'), 'ERR_DIR_CLOSED');
  }
}

const MAX_ENTRIES = 2 ** 32 - 1;

/** Validates the arguments of `fs.opendir` and returns the system call that opens the directory. */
export function openFolder(path: unknown, given?: unknown): () => Dir {
  const at = pathOf(path);
  const options = optionsOf(given);
  const { bufferSize = 32 } = options as { readonly bufferSize?: unknown };
  expectInteger('options.bufferSize', bufferSize, 1, MAX_ENTRIES);
  const { recursive = false, encoding = null } = options;
  const read = calls.readdir(at, { recursive, encoding, withFileTypes: true, [KEEPS_LINKS]: true });
  const open = (): Dir => {
    try {
      return new Dir(at, read() as Dirent[]);
    } catch (error) {
      // The error must name `opendir`, not the call that reads the entries.
      throw opendirError(error, at);
    }
  };
  return Object.assign(open, { target: at });
}

/** Implements `fs.opendirSync`. As in Node, its errors do not include the path. */
export function openFolderSync(...given: Parameters<typeof openFolder>): Dir {
  const open = openFolder(...given);
  try {
    return callNow(open);
  } catch (error) {
    throw opendirError(error);
  }
}

function opendirError(error: unknown, path?: string): unknown {
  const { code, errno } = error as NodeJS.ErrnoException;
  return errno === undefined ? error : systemError(code as ErrorCode, 'opendir', path);
}
