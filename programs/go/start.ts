import { compileFunction } from 'node:vm';
import { LocatedError } from '../../sim/index.ts';
import { webCrypto } from '../node/crypto/crypto.ts';
import { fsModule } from '../node/fs/fs.ts';
import { simulatedPath } from '../node/fs/path.ts';
import { SimulatedDate, performance } from '../node/timers/date.ts';
import { clearTimeout, setTimeout } from '../node/timers/timers.ts';
import { publicAddressOf } from '../os/tcp/addresses.ts';
import { program } from '../runtime/current.ts';
import { log } from '../runtime/log.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import type { GoBuild } from './build.ts';
import { GoOutput, GoPanic } from './output.ts';
import type { Reported } from './output.ts';
import { GoSockets } from './sockets.ts';

/** What is used of `WebAssembly`, which the types of Node leave out. */
interface WebAssembly {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (module: object, imports: object) => object;
}

const wasm = Reflect.get(globalThis, 'WebAssembly') as WebAssembly;

/** An instance of the class `Go` of `wasm_exec.js`. */
interface Go {
  argv: readonly string[];
  env: Readonly<Record<string, string>>;
  exit: (code: number) => void;
  readonly importObject: object;
  readonly mem: DataView;
  readonly exited: boolean;
  run(instance: object): Promise<void>;
}

/** The `globalThis` of a Go program. `wasm_exec.js` adds `Go`, and package `net` adds `wakeSocket`. */
interface GoGlobal extends Record<string, unknown> {
  readonly Go?: new () => Go;
  readonly wakeSocket?: (id: number) => void;
}

/** The globals through which `wasm_exec.js` would reach the real machine. It gets them as parameters instead. */
const SHADOWED = ['fs', 'crypto', 'performance', 'Date', 'setTimeout', 'clearTimeout', 'console'];

/** The exit code of a Go program after a panic. */
const EXIT_PANIC = 2;

/** The number of functions that the report of a panic names. */
const MAX_FRAMES = 4;

/**
 * Compiles a build once, and returns the function that starts it as the current program. That returns the
 * object into which the program's JSON lines are merged.
 */
export function starterOf(build: GoBuild): () => Reported {
  const module = new wasm.Module(build.wasm);
  const defineGo = compileFunction(build.support, ['globalThis', ...SHADOWED], { filename: 'wasm_exec.js' });

  return () => {
    const running = program();
    const output = new GoOutput((stream, line) => log(stream === 'stdout' ? 'info' : 'error', line));
    const address = publicAddressOf(running.kernel.self);
    const global = globalOf(running, output, address);
    Reflect.apply(defineGo, undefined, [global, ...SHADOWED.map((name) => global[name])]);
    if (global.Go === undefined) throw new Error('wasm_exec.js does not define the class Go');

    const go = new global.Go();
    const memory = (pointer: number, size: number): Buffer => Buffer.from(go.mem.buffer, pointer >>> 0, size);
    const sockets = new GoSockets({
      address,
      memory,
      wake(id) {
        if (!go.exited && !running.hasTerminated) global.wakeSocket?.(id);
      },
    });
    const write = (descriptor: number, pointer: number, size: number): void =>
      output.write(descriptor === 1 ? 'stdout' : 'stderr', memory(pointer, size));

    go.argv = running.process.argv.slice(1);
    go.env = running.process.env;
    go.exit = (code) => exit(running, output, code);
    const imports = { ...go.importObject, sockets: sockets.imports(), output: { write } };
    go.run(new wasm.Instance(module, imports)).catch((error: unknown) => running.fail(error));
    running.hasLoaded = true;
    return output.reported;
  };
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
