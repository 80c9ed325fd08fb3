import { setFlagsFromString } from 'node:v8';
import { outOfHostMemory } from '../../runtime/host-failure.ts';
import { JUMP_COUNTER } from '../compile/jump-counter.ts';

/** What is used of `WebAssembly`, which the types of Node leave out. */
interface WebAssembly {
  readonly Module: {
    new (bytes: Uint8Array): object;
    imports(module: object): readonly { readonly module: string; readonly name: string }[];
  };
  readonly Instance: new (module: object, imports: object) => WasmInstance;
}

interface WasmInstance {
  readonly exports: {
    readonly mem: { readonly buffer: ArrayBuffer; grow(pages: number): number };
    /** Each runs the program until all its goroutines are blocked, or it exits. */
    run(argumentCount: number, argumentArray: number): void;
    resume(): void;
    getsp(): number;
    /** Only a test binary has this function of `overlay/for-tests/runtime/running.go`, and this counter. */
    printRunning?(index: number, stackPointer: number): void;
    readonly [JUMP_COUNTER]?: { value: bigint };
  };
}

const wasm = Reflect.get(globalThis, 'WebAssembly') as WebAssembly;

type HostFunction = (...values: number[]) => number | void;

/** The functions that a module imports, by module name and function name. */
export type Imports = Readonly<Record<string, Readonly<Record<string, HostFunction>>>>;

/** The unit in which the memory and Go's heap grow. */
export const PAGE_BYTES = 65_536;
/** The step in which a memory grows. V8 counts each step as a new allocation of the whole memory. */
const GROWTH_BYTES = 32 << 20;
/** An instance whose memory has grown beyond this size is not kept. */
const MAX_KEPT_BYTES = 512 << 20;

/**
 * The bytes of a function that V8 executes before it optimises the function. A server has thousands of functions
 * that run often, and with V8's far lower default, compiling them takes a third of a campaign's CPU time.
 */
const TIERING_BUDGET = 300_000_000;

/** The addresses from `start` to before `end`. */
export interface Range {
  readonly start: number;
  readonly end: number;
}

/** What one process has used of its instance. Unlike its CPU time, this is the same in each repetition. */
export interface Usage {
  /** The calls and jumps of its code; 0 unless it is a test binary. */
  readonly jumps: number;
  readonly hostCalls: number;
  /** Those of the host calls that go to the simulated Linux. The others, such as a reading of the clock, are far cheaper. */
  readonly systemCalls: number;
  readonly memoryBytes: number;
}

/**
 * An instance of a Go module, which runs one process at a time.
 *
 * For each process, the pool's `take` calls `reset`, the process calls `attach`, and the pool's `release`
 * calls `detach`. The memory never shrinks, and `reset` clears it only up to `reserved`, so nothing may be
 * written beyond that.
 */
export class GoInstance {
  readonly instance: WasmInstance;
  /** The end of the memory that the current process has reserved. All bytes beyond it are zero. */
  private reserved: number;
  /** The ranges below `reserved` that the last process has left zero, in order. Clearing them would commit their pages. */
  private untouched: readonly Range[] = [];
  /** An instance's imports are fixed, so each calls through a slot, which `attach` and `detach` redirect. */
  private readonly slots: { readonly module: string; readonly name: string; call: HostFunction }[] = [];
  private hostCalls = 0;
  private systemCalls = 0;
  /** The number of imported functions, which precede the module's own in its indexes. */
  private readonly importCount: number;

  constructor(module: object) {
    const imports: Record<string, Record<string, HostFunction>> = {
      memory: { reserve: (end = 0) => Number(this.reserve(end >>> 0)) },
    };
    for (const imported of wasm.Module.imports(module)) {
      if (imported.module === 'memory') continue;
      const slot = { ...imported, call: notRunning as HostFunction };
      this.slots.push(slot);
      const isSystemCall = slot.module === 'linux';
      (imports[slot.module] ??= {})[slot.name] = (...values) => {
        this.hostCalls += 1;
        if (isSystemCall) this.systemCalls += 1;
        return slot.call(...values);
      };
    }
    this.importCount = wasm.Module.imports(module).length;
    this.instance = new wasm.Instance(module, imports);
    this.reserved = this.memory.length;
  }

  /** A view of the whole memory, which is valid until it grows. */
  get memory(): Uint8Array {
    return new Uint8Array(this.instance.exports.mem.buffer);
  }

  get usage(): Usage {
    const jumps = Number(this.instance.exports[JUMP_COUNTER]?.value ?? 0);
    return { jumps, hostCalls: this.hostCalls, systemCalls: this.systemCalls, memoryBytes: this.reserved };
  }

  /** Makes a test binary print the stack of its interrupted code. `index` is that of the innermost function. */
  printRunning(index: number): void {
    const { exports } = this.instance;
    exports.printRunning?.(index - this.importCount, exports.getsp());
  }

  /** Directs the module's imports to the host functions of a process. */
  attach(imports: Imports): void {
    for (const slot of this.slots) {
      const call = imports[slot.module]?.[slot.name];
      if (call === undefined)
        throw new Error(
          `the Go program imports ${slot.module}.${slot.name}, which Lockstep does not provide`,
        );
      slot.call = call;
    }
  }

  /** Disconnects the instance from its process, so that the process can be collected. */
  detach(untouched: readonly Range[]): void {
    this.untouched = untouched;
    for (const slot of this.slots) slot.call = notRunning;
  }

  /** Restores the memory of a new instance. Go sets the module's globals itself when it starts. */
  reset(initial: Uint8Array): void {
    const { memory } = this;
    let from = initial.length;
    for (const { start, end } of this.untouched) {
      memory.fill(0, from, start);
      from = end;
    }
    memory.fill(0, from, this.reserved).set(initial);
    this.reserved = initial.length;
    this.hostCalls = 0;
    this.systemCalls = 0;
    const counter = this.instance.exports[JUMP_COUNTER];
    if (counter !== undefined) counter.value = 0n;
  }

  /** Makes the memory usable up to `end`. Returns false if it cannot grow. */
  reserve(end: number): boolean {
    const { mem } = this.instance.exports;
    const missing = end - mem.buffer.byteLength;
    try {
      if (missing > 0) mem.grow((Math.ceil(missing / GROWTH_BYTES) * GROWTH_BYTES) / PAGE_BYTES);
    } catch (error) {
      // Only the memory's max size is a limit of the program.
      if (!String(error).includes('Maximum memory size exceeded')) throw outOfHostMemory(error);
      return false;
    }
    this.reserved = Math.max(this.reserved, end);
    return true;
  }
}

function notRunning(): never {
  throw new Error('the Go program has ended');
}

/**
 * A compiled Go module, and its instances that run no process. They are reused, because each new memory costs
 * thousands of page faults and makes V8 collect its whole heap.
 */
export class InstancePool {
  private readonly module: object;
  private readonly idle: GoInstance[] = [];
  /** The memory of an instance that has not run yet. */
  private initial: Uint8Array | null = null;

  constructor(bytes: Uint8Array) {
    setFlagsFromString(`--wasm-tiering-budget=${TIERING_BUDGET}`);
    this.module = new wasm.Module(bytes);
  }

  /** Returns an instance that a program cannot tell from a new one. */
  take(): GoInstance {
    const instance = this.idle.pop() ?? new GoInstance(this.module);
    if (this.initial === null) this.initial = instance.memory.slice();
    else instance.reset(this.initial);
    return instance;
  }

  /** Takes back an instance whose process will never run again. */
  release(instance: GoInstance, untouched: readonly Range[]): void {
    instance.detach(untouched);
    if (instance.memory.length <= MAX_KEPT_BYTES) this.idle.push(instance);
  }
}
