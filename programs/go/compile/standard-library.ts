import { ProgramError } from '../../runtime/program-error.ts';
import { SUPPORTED_RELEASE } from './toolchain.ts';

/** The packages of the standard library that use the operating system. The others keep their files for js/wasm. */
export const STANDARD_ON_LINUX: ReadonlySet<string> = new Set([
  ...['syscall', 'internal/poll', 'internal/syscall/unix', 'os', 'os/exec', 'os/user', 'time'],
  ...['net', 'net/http', 'archive/tar', 'crypto/x509', 'log/syslog', 'mime'],
]);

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
  'net/interface_linux.go': [rename('func interfaceTable'), rename('func interfaceAddrTable')],
  'net/lookup_unix.go': [
    rename('func (r *Resolver) lookupHost'),
    rename('func (r *Resolver) lookupIP', 'lookupIPInDNS'),
  ],
  'runtime/extern.go': [
    ['const GOOS string = goos.GOOS', 'const GOOS, hostGOOS string = "linux", goos.GOOS'],
  ],
  'runtime/lock_js.go': [
    prepend(
      'func handleEvent()',
      'if hostIsInspecting() { systemstack(listGoroutines); pause(sys.GetCallerSP() - 16); return }',
    ),
    ['if !eventHandler() {', 'if !dispatchEvents() {'],
  ],
  'runtime/mem_wasm.go': [rename('func sbrk')],
  'runtime/netpoll_fake.go': [rename('func netpollopen'), rename('func netpollclose')],
  'runtime/os_wasm.go': [
    // The size of the memory depends on earlier processes, so the runtime must not see it.
    ['blocMax = uintptr(currentMemory()) * physPageSize', ''],
    ['const _NSIG = 0', 'const _NSIG = 65'],
    ...['sigdisable', 'sigenable', 'sigignore'].map((name) => rename(`func ${name}`)),
  ],
  'runtime/panic.go': [
    prepend('func dopanic_m(gp *g, pc, sp uintptr, bubble *synctestBubble) bool', 'listGoroutines()'),
  ],
  'runtime/proc.go': [
    rename('func runqget', 'runqgetInOrder'),
    // As under the race detector, a goroutine that has just become runnable is not always the next to run.
    ['const randomizeScheduler = raceenabled', 'const randomizeScheduler = true'],
    prepend('func park_m(gp *g)', 'gp.waitsince = resumedAt'),
  ],
  'runtime/time.go': [
    prepend(
      'func (t *timer) modify(when, period int64, f func(arg any, seq uintptr, delay int64), arg any, seq uintptr) bool',
      'hostTimerSet(float64(when - resumedAt))',
    ),
  ],
  // Databases take their page size from here, and that of WebAssembly is 64 KiB.
  'runtime/runtime.go': [
    ['Getpagesize() int { return int(physPageSize) }', 'Getpagesize() int { return 4096 }'],
  ],
  'sync/mutex.go': [prepend('func (m *Mutex) Lock()', 'maybeYield()')],
  'sync/rwmutex.go': [prepend('func (rw *RWMutex) RLock()', 'maybeYield()')],
  'syscall/syscall_linux.go': ['entersyscall', 'exitsyscall'].map((name) => [
    `runtime_${name} runtime.${name}`,
    `runtime_${name} runtime.noSystemCallTransition`,
  ]),
};

/** Whether {@link patched} may change a file of the standard library. `path` is below `GOROOT/src`. */
export function mayBePatched(path: string): boolean {
  return path in EDITS || /^runtime\/[^/]+$/.test(path);
}

/**
 * Connects a file of the standard library to the simulation. Programs see `runtime.GOOS` as "linux", but the runtime
 * itself must still see the system that it is compiled for.
 * @throws {ProgramError} if an edit does not fit
 */
export function patched(path: string, original: string): string {
  let text = /^runtime\/(?!extern\.go)[^/]+$/.test(path)
    ? original.replace(/(?<![\w.])GOOS\b/g, 'hostGOOS')
    : original;
  for (const [find, replacement] of EDITS[path] ?? []) {
    const parts = text.split(find);
    if (parts.length !== 2)
      throw new ProgramError(
        `this installation of Go is not supported: Lockstep patches "${find}", which Go ${SUPPORTED_RELEASE} ` +
          `has once in this file, and finds it ${parts.length - 1} times.`,
        { file: path },
      );
    text = parts.join(replacement);
  }
  return text;
}
