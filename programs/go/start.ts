import { compileFunction } from 'node:vm';
import { LocatedError } from '../../sim/index.ts';
import { webCrypto } from '../node/crypto/crypto.ts';
import { fsModule } from '../node/fs/fs.ts';
import { simulatedPath } from '../node/fs/path.ts';
import { SimulatedDate, performance } from '../node/timers/date.ts';
import { clearTimeout, setTimeout } from '../node/timers/timers.ts';
import type { SimulatedHost } from '../os/machines/host.ts';
import { publicAddressOf } from '../os/tcp/addresses.ts';
import { program } from '../runtime/current.ts';
import { log } from '../runtime/log.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import type { GoBuild } from './build.ts';
import { fileImports } from './files.ts';
import type { FileFunctions } from './files.ts';
import { InstancePool } from './instances.ts';
import type { GoInstance, Imports } from './instances.ts';
import { GoOutput, GoPanic } from './output.ts';
import type { Reported } from './output.ts';
import { GoSockets } from './sockets.ts';

/** An instance of the class `Go` of `wasm_exec.js`. */
interface Go {
  argv: readonly string[];
  env: Readonly<Record<string, string>>;
  exit: (code: number) => void;
  readonly importObject: Imports;
  readonly mem: DataView;
  exited: boolean;
  /** The call of a Go function that JavaScript has made, until Go takes it. */
  readonly _pendingEvent: object | null;
  run(instance: object): Promise<void>;
  /** Runs the program until all its goroutines are blocked. It throws once `exited` is set. */
  _resume(): void;
}

/** The `globalThis` of a Go program. `wasm_exec.js` adds `Go`. */
interface GoGlobal extends Record<string, unknown> {
  readonly Go?: new () => Go;
}

/** The globals through which `wasm_exec.js` would reach the real machine. It gets them as parameters instead. */
const SHADOWED = ['fs', 'crypto', 'performance', 'Date', 'setTimeout', 'clearTimeout', 'console'];

/** What `wasm_exec.js` uses of `Date`. Go reads the clock very often, and a whole `Date` is slow to create. */
class WallClock {
  static now(): number {
    return Math.floor(program().kernel.readMilliseconds());
  }

  getTime(): number {
    return WallClock.now();
  }
}

/** The reasons for resuming a program, as `overlay/syscall/js/events.go` numbers them. */
const EVENTS = { timer: 0, callback: 1, socket: 2, file: 3 } as const;

/** For each machine, the function that frees the instance of its latest Go process. */
const releases = new WeakMap<SimulatedHost, () => void>();

/** The exit code of a Go program after a panic. */
const EXIT_PANIC = 2;

/** The number of functions that the report of a panic names. */
const MAX_FRAMES = 4;

/**
 * Compiles a build once, and returns the function that starts it as the current program. That returns the
 * object into which the program's JSON lines are merged.
 */
export function starterOf(build: GoBuild): () => Reported {
  const pool = new InstancePool(build.wasm);
  const defineGo = compileFunction(build.support, ['globalThis', ...SHADOWED], { filename: 'wasm_exec.js' });

  return () => {
    const running = program();
    const output = new GoOutput((stream, line) => log(stream === 'stdout' ? 'info' : 'error', line));
    const address = publicAddressOf(running.kernel.self);
    const global = globalOf(running, output, address);
    const shadows = SHADOWED.map((name) => (name === 'Date' ? WallClock : global[name]));
    Reflect.apply(defineGo, undefined, [global, ...shadows]);
    if (global.Go === undefined) throw new Error('wasm_exec.js does not define the class Go');

    const go = new global.Go();
    const memory = (pointer: number, size: number): Buffer => Buffer.from(go.mem.buffer, pointer >>> 0, size);
    const { resume, events } = eventsOf(go, running);
    const sockets = new GoSockets({ address, memory, wake: (handle) => resume(EVENTS.socket, handle) });
    const files = fileImports(fsModule() as FileFunctions, memory, (handle) => resume(EVENTS.file, handle));
    const write = (descriptor: number, pointer: number, size: number): void =>
      output.write(descriptor === 1 ? 'stdout' : 'stderr', memory(pointer, size));

    go.argv = running.process.argv.slice(1);
    go.env = running.process.env;
    go.exit = (code) => exit(running, output, code);
    const borrowed = borrow(pool, running, go);
    borrowed.attach({ ...go.importObject, events, sockets: sockets.imports(), files, output: { write } });
    go.run(borrowed.instance).catch((error: unknown) => running.fail(error));
    running.hasLoaded = true;
    return output.reported;
  };
}

/** Returns the function that resumes a program for a socket or a file call, and the imports that tell Go why. */
function eventsOf(
  go: Go,
  running: RunningProgram,
): { readonly resume: (kind: number, handle: number) => void; readonly events: Imports[string] } {
  let pendingKind: number | null = null;
  let pendingHandle = 0;
  return {
    resume(kind, handle) {
      if (go.exited || running.hasTerminated) return;
      pendingKind = kind;
      pendingHandle = handle;
      go._resume();
    },
    events: {
      kind() {
        const kind = pendingKind ?? (go._pendingEvent === null ? EVENTS.timer : EVENTS.callback);
        pendingKind = null;
        return kind;
      },
      handle: () => pendingHandle,
    },
  };
}

/** Takes an instance for a process, until the run ends or the machine starts its next process. */
function borrow(pool: InstancePool, running: RunningProgram, go: Go): GoInstance {
  const { host } = running.kernel;
  releases.get(host)?.();
  const instance = pool.take();
  const release = (): void => {
    go.exited = true;
    running.release = null;
    releases.delete(host);
    pool.release(instance);
  };
  running.release = release;
  releases.set(host, release);
  return instance;
}

/** Creates all that a Go program can reach through `syscall/js`. Without `fetch`, `net/http` uses sockets. */
function globalOf(running: RunningProgram, output: GoOutput, address: string): GoGlobal {
  const writeSync = (_descriptor: number, bytes: Uint8Array): void => output.write('runtime', bytes);
  return {
    Array,
    Object,
    Uint8Array,
    TextDecoder,
    TextEncoder,
    Date: SimulatedDate,
    performance,
    setTimeout,
    clearTimeout,
    crypto: webCrypto,
    console: { warn: (text: string) => log('warn', text) },
    process: running.process,
    path: simulatedPath,
    fs: Object.create(fsModule(), { writeSync: { value: writeSync } }),
    machine: { name: running.name, address },
  };
}

/** Ends the process. A panic is a crash, like an uncaught exception of a Node program. */
function exit(running: RunningProgram, output: GoOutput, code: number): void {
  const { process, termination } = running;
  output.flush();
  if (code !== EXIT_PANIC || output.crash.length === 0) {
    termination.stop(code);
    return;
  }
  process.once('exit', () => {
    process.exitCode = EXIT_PANIC;
  });
  const panic = new GoPanic(output.crash);
  running.fail(panic);
  // A crash that fails the run is reported with its place. An expected one has been logged.
  if (termination.takeFailure() !== null)
    termination.failRun(new LocatedError(panic.frames.slice(0, MAX_FRAMES).join(', called by '), panic));
}
