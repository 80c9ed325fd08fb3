import { ProgramError } from '../../../../platform/programs/program-error.ts';
import type { Target } from './packages.ts';
import { append, prepend, rename } from './source-edits.ts';
import type { Edit, Edits } from './source-edits.ts';
import { TEST_EDITS } from './test-edits.ts';
import { SUPPORTED_GO } from './toolchain.ts';

/** The packages of the standard library that use the operating system. The others keep their files for js/wasm. */
export const STANDARD_ON_LINUX: ReadonlySet<string> = new Set([
  ...['syscall', 'internal/poll', 'internal/syscall/unix', 'os', 'os/exec', 'os/user', 'time'],
  ...['net', 'net/http', 'archive/tar', 'crypto/x509', 'log/syslog', 'mime'],
  ...['net/internal/socktest', 'vendor/golang.org/x/net/nettest'],
]);

/** Lets another goroutine run: see `overlay/runtime/schedule.go`. */
const POINT = 'schedulingPoint()';

const CALLER = 'sys.GetCallerPC()';

/** The edits that every build gets. */
const EDITS: Edits = {
  'net/interface_linux.go': [rename('func interfaceTable'), rename('func interfaceAddrTable')],
  'net/lookup_unix.go': [
    rename('func (r *Resolver) lookupHost'),
    rename('func (r *Resolver) lookupIP', 'lookupIPInDNS'),
  ],
  // Package sync/atomic defines these itself.
  'runtime/atomic_pointer.go': ['Store', 'Swap', 'CompareAndSwap']
    .flatMap((operation) => [`${operation}Pointer`, `${operation}Uintptr`])
    .map((name) => [`//go:linkname sync_atomic_${name} sync/atomic.${name}`, '']),
  'runtime/chan.go': [
    prepend('func chansend(c *hchan, ep unsafe.Pointer, block bool, callerpc uintptr) bool', POINT),
    append(`chansend(c, elem, true, ${CALLER})`, POINT),
    prepend('func chanrecv(c *hchan, ep unsafe.Pointer, block bool) (selected, received bool)', POINT),
    prepend('func closechan(c *hchan)', POINT),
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
    prepend('func runqput(pp *p, gp *g, next bool)', 'becameRunnable()'),
    prepend('func Gosched()', 'if pointOfGosched() { return }'),
    append('newg.goid = pp.goidcache', 'newg.priority = 0'),
    // This is the end of `newproc`, which the statement `go` calls.
    ['})\n}\n\n// Create a new g in state', `}); ${POINT}\n}\n\n// Create a new g in state`],
  ],
  'runtime/runtime2.go': [append('valgrindStackID uintptr', 'priority int32')],
  'runtime/select.go': [
    prepend(
      'func selectgo(cas0 *scase, order0 *uint16, pc0 *uintptr, nsends, nrecvs int, block bool) (int, bool)',
      POINT,
    ),
  ],
  'runtime/time.go': [
    prepend(
      'func (t *timer) modify(when, period int64, f func(arg any, seq uintptr, delay int64), arg any, seq uintptr) bool',
      'hostTimerSet(float64(when - resumedAt))',
    ),
  ],
  // Linux has no goroutine for the host's events, so checks for leaks must not see it.
  'runtime/traceback.go': [[' || f.funcID == abi.FuncID_handleAsyncEvent', '']],
  // Databases take their page size from here, and that of WebAssembly is 64 KiB.
  'runtime/runtime.go': [
    ['Getpagesize() int { return int(physPageSize) }', 'Getpagesize() int { return 4096 }'],
  ],
  // A lock has its points in the atomic operations on which it is built.
  'sync/mutex.go': [
    append('isync "internal/sync"', '"internal/runtime/sys"'),
    append('m.mu.Lock()', `noteHeld(m, ${CALLER}, false)`),
    ['return m.mu.TryLock()', `return noteIfHeld(m.mu.TryLock(), m, ${CALLER})`],
    ['m.mu.Unlock()', `noteReleased(m, false); m.mu.Unlock(); ${POINT}`],
  ],
  'sync/rwmutex.go': [
    append('"internal/race"', '"internal/runtime/sys"'),
    append('runtime_SemacquireRWMutexR(&rw.readerSem, false, 0)\n\t}', `noteHeld(&rw.w, ${CALLER}, true)`),
    prepend('if rw.readerCount.CompareAndSwap(c, c+1)', `noteHeld(&rw.w, ${CALLER}, true)`),
    prepend('func (rw *RWMutex) RUnlock()', 'noteReleased(&rw.w, true)'),
    ['rw.w.Lock()', `rw.w.mu.Lock(); noteHeld(&rw.w, ${CALLER}, false)`],
  ],
  'syscall/syscall_linux.go': ['entersyscall', 'exitsyscall'].map((name) => [
    `runtime_${name} runtime.${name}`,
    `runtime_${name} runtime.noSystemCallTransition`,
  ]),
};

/** The files that declare the atomic operations, and the one with their assembly. */
const ATOMICS = /^sync\/atomic\/(?:doc\.go|doc_64\.go|asm\.s)$/;

/** The atomic operations in Go. With one thread, code without a call is atomic. */
const ATOMIC_BODIES: Readonly<Record<string, string>> = {
  Add: '*addr += delta; return *addr',
  And: 'old = *addr; *addr &= mask; return old',
  CompareAndSwap: 'if *addr != old { return false }; *addr = new; return true',
  Load: 'return *addr',
  Or: 'old = *addr; *addr |= mask; return old',
  Store: '*addr = val',
  Swap: 'old = *addr; *addr = new; return old',
};

/** Gives each declared operation a body that begins with a scheduling point. */
function withAtomicBodies(declarations: string): string {
  return declarations
    .replace(/^\/\/go:noescape$/gm, '')
    .replace(
      /^func (\w+?)(?:Int|Uint|Pointer).*$/gm,
      (declaration, operation: string) => `${declaration} { ${POINT}; ${ATOMIC_BODIES[operation]} }`,
    );
}

function editsOf(path: string, kind: Target['kind']): readonly Edit[] {
  return [...(EDITS[path] ?? []), ...(kind === 'tests' ? (TEST_EDITS[path] ?? []) : [])];
}

/** Whether {@link patched} may change a file of the standard library. `path` is below `GOROOT/src`. */
export function mayBePatched(path: string): boolean {
  return path in EDITS || path in TEST_EDITS || ATOMICS.test(path) || /^runtime\/[^/]+\.go$/.test(path);
}

/**
 * Connects a file of the standard library to the simulation. Programs see `runtime.GOOS` as "linux", but the runtime
 * itself must still see the system that it is compiled for.
 * @throws {ProgramError} if an edit does not fit
 */
export function patched(path: string, original: string, kind: Target['kind']): string {
  if (ATOMICS.test(path)) return path.endsWith('.s') ? '' : withAtomicBodies(original);
  let text = /^runtime\/(?!extern\.go)[^/]+$/.test(path)
    ? original.replace(/(?<![\w.])GOOS\b/g, 'hostGOOS')
    : original;
  for (const [find, replacement] of editsOf(path, kind)) {
    const parts = text.split(find);
    if (parts.length !== 2)
      throw new ProgramError(
        `this installation of Go is not supported: Lockstep patches "${find}", which ${SUPPORTED_GO} ` +
          `has once in this file, and finds it ${parts.length - 1} times.`,
        { file: path },
      );
    text = parts.join(replacement);
  }
  return text;
}
