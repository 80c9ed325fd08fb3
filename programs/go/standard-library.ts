import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { ProgramError } from '../runtime/program-error.ts';
import { OVERLAY_SOURCES } from './overlay.generated.ts';
import { SUPPORTED_RELEASE } from './toolchain.ts';

/** The files that the compiler sees in place of those on disk, by path: a text, or another file. */
export type Overlay = ReadonlyMap<string, { readonly text: string } | { readonly file: string }>;

/** Replaces a text that occurs exactly once in a file. No edit adds a line, so stack traces stay true. */
type Edit = readonly [find: string, replacement: string];

/** Renames a function, so that a file of the overlay can define it. Go ignores functions named `_`. */
function rename(declaration: string, name = '_'): Edit {
  return [`${declaration}(`, `${declaration.replace(/\w+$/, name)}(`];
}

/** Inserts a statement at the start of a function. */
function prepend(signature: string, statement: string): Edit {
  return [`${signature} {`, `${signature} { ${statement};`];
}

/** The edits of the standard library, by path below `GOROOT/src`. */
const EDITS: Readonly<Record<string, readonly Edit[]>> = {
  'net/interface_stub.go': [rename('func interfaceTable'), rename('func interfaceAddrTable')],
  'net/lookup_unix.go': [rename('func (r *Resolver) lookupHost'), rename('func (r *Resolver) lookupIP')],
  'net/sockopt_fake.go': [rename('func setKeepAlive')],
  'net/tcpsockopt_stub.go': ['NoDelay', 'KeepAliveIdle', 'KeepAliveInterval', 'KeepAliveCount'].map(
    (option) => rename(`func set${option}`),
  ),
  'runtime/mem_wasm.go': [rename('func sbrk')],
  // The size of the memory depends on earlier processes, so the runtime must not see it.
  'runtime/os_wasm.go': [['blocMax = uintptr(currentMemory()) * physPageSize', '']],
  'runtime/proc.go': [
    rename('func runqget', 'runqgetInOrder'),
    // As under the race detector, a goroutine that has just become runnable is not always the next to run.
    ['const randomizeScheduler = raceenabled', 'const randomizeScheduler = true'],
  ],
  // Databases take their page size from here, and that of WebAssembly is 64 KiB.
  'runtime/runtime.go': [
    ['Getpagesize() int { return int(physPageSize) }', 'Getpagesize() int { return 4096 }'],
  ],
  'sync/mutex.go': [prepend('func (m *Mutex) Lock()', 'maybeYield()')],
  'sync/rwmutex.go': [prepend('func (rw *RWMutex) RLock()', 'maybeYield()')],
  'syscall/fs_js.go': [rename('func Write', 'writeFile'), rename('func Pwrite'), rename('func Fsync')],
  'syscall/js/func.go': [rename('func handleEvent', 'handleCallback')],
  'syscall/syscall_js.go': [rename('func Syscall'), rename('func Sysctl')],
};

/** Go's in-memory network, which the overlay's files for package `net` replace. */
const FAKE_NETWORK = 'net/net_fake.go';

/**
 * The overlay that connects the standard library in `root` to the simulation.
 * @throws {ProgramError} if an edit does not fit
 */
export function standardLibraryOverlay(root: string): Overlay {
  const pathOf = (file: string): string => join(root, 'src', file);
  const added = Object.entries(OVERLAY_SOURCES)
    .filter(([file]) => !file.startsWith('unix/'))
    .map(([file, text]) => [pathOf(`${dirname(file)}/lockstep_${basename(file)}`), { text }] as const);
  const edited = Object.entries(EDITS).map(
    ([file, edits]) => [pathOf(file), { text: editedText(pathOf(file), edits) }] as const,
  );
  return new Map([...added, ...edited, [pathOf(FAKE_NETWORK), { text: 'package net\n' }]]);
}

function editedText(file: string, edits: readonly Edit[]): string {
  let text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  for (const [find, replacement] of edits) {
    const parts = text.split(find);
    if (parts.length !== 2)
      throw new ProgramError(
        `this installation of Go is not supported: Lockstep patches "${find}", which Go ${SUPPORTED_RELEASE} ` +
          `has once in this file, and finds it ${parts.length - 1} times.`,
        { file },
      );
    text = parts.join(replacement);
  }
  return text;
}
