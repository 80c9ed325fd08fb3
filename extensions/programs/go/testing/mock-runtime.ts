import { program } from '../../runtime/current.ts';
import type { ProgramProcess } from '../../../../platform/programs/loadable-process.ts';
import { inlineProgram } from '../../testing/inline-program.ts';
import { GoProcess } from '../process/go-process.ts';
import type { GoInstance, Imports } from '../process/instances.ts';

/** The addresses of the variables of the mock, and the start of its heap. */
export const ADDRESSES = { event: 8, heapEnd: 16, timers: 32, heap: 1 << 20 } as const;

/** The reasons for resuming a program, in the order of `overlay/runtime/events.go`. */
const EVENTS = ['none', 'timer', 'call', 'read', 'write', 'signal'];

/** Takes the place of a compiled Go program in a real {@link GoProcess}, so that a test can call the imports. */
export class MockRuntime {
  readonly memory = Buffer.alloc(4 << 20);
  readonly running = program();
  readonly process: GoProcess;
  /** The arguments of the export `run`. */
  started: readonly number[] = [];
  onEvent: (kind: string, subject: number) => void = () => undefined;
  onInspection: () => void = () => undefined;
  private imports: Imports = {};

  constructor(packages: readonly string[]) {
    const exports = {
      mem: this.memory,
      run: (...values: number[]) => {
        this.started = values;
        this.memory.writeUInt32LE(ADDRESSES.heap, ADDRESSES.heapEnd);
        // A timer has the fields `when`, `period` and `state`, after one other field. The bit 4 marks a stopped one.
        this.call('process.layout', ADDRESSES.heapEnd, ADDRESSES.timers, 8, 16, 24, 4);
      },
      resume: () => this.resume(),
    };
    const instance = {
      instance: { exports },
      attach: (imports: Imports) => (this.imports = imports),
      reserve: (end: number) => end <= this.memory.length,
    };
    const build = {
      wasm: new Uint8Array(),
      digest: '',
      version: '',
      packages: new Set(packages),
      probed: [],
    };
    this.process = new GoProcess(this.running, build, instance as object as GoInstance);
    this.process.start();
  }

  /** Calls an import, such as `linux.watch` or `gojs.runtime.nanotime1`. */
  call(name: string, ...values: number[]): number {
    const [module = '', ...rest] = name.split('.');
    const imported = this.imports[module]?.[rest.join('.')];
    if (imported === undefined) throw new Error(`there is no import ${name}`);
    return imported(...values) ?? 0;
  }

  private resume(): void {
    if (this.call('process.isInspecting') === 1) return this.onInspection();
    const kind = EVENTS[this.call('process.nextEvent', ADDRESSES.event)];
    return this.onEvent(String(kind), this.memory.readUInt32LE(ADDRESSES.event));
  }
}

/** A node that runs a {@link MockRuntime}. `main` runs at each start, and returns the functions for `world.call`. */
export function mockGoProgram(
  main: (runtime: MockRuntime) => object,
  packages: readonly string[] = [],
): ProgramProcess {
  return inlineProgram(() => main(new MockRuntime(packages)), { args: ['-v'], env: { NAME: 'é' } });
}
