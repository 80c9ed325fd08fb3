import { EventEmitter, on } from 'node:events';
import { posix } from 'node:path';
import { notify } from '../../os/processes/notify.ts';
import { program } from '../../runtime/current.ts';
import type { FileAction } from '../../os/disk/file-action.ts';
import { abortError } from '../internal/abort-error.ts';
import { expectFunction, expectInteger } from '../internal/argument-errors.ts';
import { clearInterval, captureContext, setInterval } from '../timers/timers.ts';
import type { Timeout } from '../timers/timers.ts';
import { encodeName, optionsOf, pathOf } from './arguments.ts';
import type { FileOptions } from './arguments.ts';
import { calls } from './calls.ts';
import { exists } from './exists.ts';
import { BigIntStats, Stats } from './stats.ts';
import type { AnyStats } from './stats.ts';
import { refuseOptions } from '../api/refused-options.ts';

/** The watcher event for each file action; other actions emit none. */
const EVENTS: Partial<Readonly<Record<FileAction['kind'], 'change' | 'rename'>>> = {
  create: 'rename',
  folder: 'rename',
  link: 'rename',
  remove: 'rename',
  rename: 'rename',
  empty: 'change',
  resize: 'change',
  touch: 'change',
  write: 'change',
};

/** Latency of a change notification. */
const NOTIFY_MICROS = 50;
/** Delay of a timer that only keeps the program alive: longer than any run. */
const FOR_EVER = 1e13;

interface WatchOptions extends FileOptions {
  readonly persistent?: boolean;
}

/** Simulates `fs.FSWatcher`, which emits an event for each change to a file or directory. */
export class FSWatcher extends EventEmitter {
  private isReferenced: boolean;
  private readonly stop: () => void;
  private isClosed = false;

  constructor(path: string, options: WatchOptions) {
    super();
    const inWatcherContext = captureContext('FSEVENTWRAP');
    const { recursive = false, persistent = true, signal } = options;
    const owner = program();
    const { files, kernel } = owner;
    const { watchers } = kernel.host;
    const top = files.absolutePath(path);
    const isFolder = files.find('watch', path).kind === 'folder';
    const nameOf = (changed: string): string | null => {
      if (changed === top) return posix.basename(top);
      const inside =
        isFolder && changed.startsWith(top === '/' ? top : `${top}/`) ? posix.relative(top, changed) : null;
      return inside === null || (!recursive && inside.includes('/')) ? null : inside;
    };
    const onFileChange = (kind: FileAction['kind'], ...paths: (string | undefined)[]): void => {
      if (owner.hasTerminated) watchers.delete(onFileChange);
      const event = owner.hasTerminated ? undefined : EVENTS[kind];
      // For a link, only the new name has changed.
      const changed = kind === 'link' ? paths.slice(1) : paths;
      for (const each of event === undefined ? [] : changed) {
        const name = each === undefined ? null : nameOf(each);
        if (name !== null)
          notify(
            owner,
            () => {
              if (!this.isClosed)
                inWatcherContext(() => this.emit('change', event, encodeName(name, options)));
            },
            NOTIFY_MICROS,
          );
      }
    };
    watchers.add(onFileChange);
    this.isReferenced = persistent;
    const keepAliveTimer = kernel.after(FOR_EVER, () => undefined, {
      hasRef: () => this.isReferenced,
      resource: 'FSEventWrap',
    });
    this.stop = () => {
      watchers.delete(onFileChange);
      keepAliveTimer.callback = null;
    };
    if (signal?.aborted === true) process.nextTick(() => this.close());
    else signal?.addEventListener('abort', () => this.close(), { once: true });
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.stop();
    process.nextTick(() => this.emit('close'));
  }

  ref(): this {
    this.isReferenced = true;
    return this;
  }

  unref(): this {
    this.isReferenced = false;
    return this;
  }
}

/** Implements `fs.watch`. */
export function watch(path: unknown, given?: unknown, listener: unknown = given): FSWatcher {
  const at = pathOf(path);
  const options = optionsOf(given);
  const watcher = watcherOf(at, options);
  refuseOptions('fs.watch', options);
  if (typeof listener === 'function') watcher.on('change', listener as () => void);
  return watcher;
}

function watcherOf(path: string, options: WatchOptions): FSWatcher {
  try {
    return new FSWatcher(path, options);
  } catch (error) {
    throw Object.assign(error as Error, { filename: path });
  }
}

/** Implements `fs.promises.watch`: yields an event for each change. */
export async function* watchAsIterator(path: unknown, given?: unknown): AsyncGenerator<object> {
  const { signal } = optionsOf(given);
  if (signal?.aborted === true) throw abortError(signal);
  const watcher = watch(path, given, null);
  try {
    for await (const [eventType, filename] of on(watcher, 'change', {
      signal,
      close: ['close'],
    }) as AsyncIterable<[string, string]>)
      yield { eventType, filename };
  } finally {
    watcher.close();
  }
}

const DEFAULT_INTERVAL_MS = 5007;
/** The constructor arguments of the all-zero `Stats` that stands for a missing file. */
const ZERO_STATS = Array.from({ length: 14 }, () => 0);

/** The `Stats` fields that `watchFile` compares to detect a change. */
const CHANGE_FIELDS = ['ino', 'mtimeMs', 'ctimeMs'];

/** Simulates `fs.StatWatcher`, which polls a file's stats at an interval. */
export class StatWatcher extends EventEmitter {
  private readonly timer: Timeout;

  constructor(path: string, interval: number, isPersistent: boolean, bigint = false) {
    super();
    const inWatcherContext = captureContext('STATWATCHER');
    const none = new Stats(...ZERO_STATS);
    const readStats = (): AnyStats =>
      (exists(path)() ? calls.stat(path, { bigint })() : undefined) ??
      (bigint ? new BigIntStats(none) : none);
    let before = readStats();
    if (Number(Reflect.get(before, 'ino')) === 0) process.nextTick(() => this.emit('change', before, before));
    this.timer = setInterval(() => {
      const now = readStats();
      const last = before;
      before = now;
      if (CHANGE_FIELDS.some((name) => Reflect.get(now, name) !== Reflect.get(last, name)))
        inWatcherContext(() => this.emit('change', now, last));
    }, interval);
    if (!isPersistent) this.timer.unref();
  }

  stop(): void {
    if (this.timer._destroyed) return;
    clearInterval(this.timer);
    process.nextTick(() => this.emit('stop'));
  }

  ref(): this {
    this.timer.ref();
    return this;
  }

  unref(): this {
    this.timer.unref();
    return this;
  }
}

/** Creates `fs.watchFile` and `fs.unwatchFile`, with a registry of watchers for one start of a program. */
export function fileWatchers(): {
  watchFile: (...given: unknown[]) => StatWatcher;
  unwatchFile: (...given: unknown[]) => void;
} {
  const watchers = new Map<string, StatWatcher>();
  return {
    watchFile(file, ...given) {
      const path = program().files.absolutePath(pathOf(file));
      const listener = given.at(-1);
      expectFunction('listener', listener);
      const options = (given.length > 1 ? (given[0] ?? {}) : {}) as {
        interval?: number;
        persistent?: boolean;
        bigint?: boolean;
      };
      const { interval = DEFAULT_INTERVAL_MS, persistent = true, bigint = false } = options;
      expectInteger('interval', interval, 0);
      const watcher = watchers.get(path) ?? new StatWatcher(path, interval, persistent, bigint);
      watchers.set(path, watcher);
      return watcher.on('change', listener);
    },
    unwatchFile(file, listener) {
      const path = program().files.absolutePath(pathOf(file));
      const watcher = watchers.get(path);
      if (watcher === undefined) return;
      if (typeof listener === 'function') watcher.removeListener('change', listener as () => void);
      else watcher.removeAllListeners('change');
      if (watcher.listenerCount('change') > 0) return;
      watcher.stop();
      watchers.delete(path);
    },
  };
}
