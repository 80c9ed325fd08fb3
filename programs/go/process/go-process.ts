import { LocatedError } from '../../../sim/index.ts';
import { unsupported } from '../../node/unsupported/unsupported.ts';
import { log } from '../../runtime/log.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { GoBuild } from '../compile/build.ts';
import { ASSERTIONS_DEVICE } from '../linux/devices.ts';
import { LinuxProcess } from '../linux/linux-process.ts';
import { GoMemory } from '../linux/memory.ts';
import { linuxImports } from '../linux/system-calls.ts';
import { writeArguments } from './arguments.ts';
import { ASSERTIONS_VARIABLE, PrintedCalls, hasAssertions, noteOfAssertion } from './assertions.ts';
import { describeGoroutines } from './goroutines.ts';
import { pendingTimers } from './inspection.ts';
import type { Layout } from './inspection.ts';
import { PAGE_BYTES } from './instances.ts';
import type { GoInstance, Imports, Range } from './instances.ts';
import { GoOutput, GoPanic } from './output.ts';
import type { Reported } from './output.ts';
import { runtimeImports } from './runtime-imports.ts';

/** The reasons for resuming a program, as `overlay/runtime/events.go` numbers them. */
const EVENTS = { none: 0, timer: 1, call: 2, read: 3, write: 4, signal: 5 } as const;

/** The exit code of a Go program after a panic. */
const EXIT_PANIC = 2;

/** The number of functions that the report of a panic names. */
const MAX_FRAMES = 4;

/** The addresses of WebAssembly have 32 bits. */
const MAX_MEMORY_BYTES = 2 ** 32 - PAGE_BYTES;

/**
 * One start of a Go program. It runs within steps of its node, each time until all its goroutines are
 * blocked.
 *
 * `start.ts` calls `start` once, and `release` when the machine starts its next process or the run ends. The
 * instance may then belong to another process, so its memory must not be used any more.
 */
export class GoProcess {
  readonly output: GoOutput;
  private readonly running: RunningProgram;
  private readonly build: GoBuild;
  private readonly instance: GoInstance;
  private readonly memory: GoMemory;
  private readonly linux: LinuxProcess;
  private readonly printedCalls = new PrintedCalls();
  /** The events that Go has yet to take. A subject is a goroutine, a poll descriptor, a signal or 0. */
  private readonly events: (readonly [kind: number, subject: number])[] = [];
  /** `inspected` is a resumption that only lists the goroutines. `ended` means that Go must never run again. */
  private state: 'blocked' | 'running' | 'inspected' | 'ended' = 'blocked';
  /** Null until Go's runtime has initialized. */
  private layout: Layout | null = null;
  /** Whether the runtime is printing its goroutines: that text goes to `listing` instead of `output`. */
  private isListing = false;
  /** The last list of goroutines that the runtime has printed. */
  private listing = '';

  constructor(running: RunningProgram, build: GoBuild, instance: GoInstance) {
    this.running = running;
    this.build = build;
    this.instance = instance;
    this.memory = new GoMemory(instance.instance.exports.mem);
    this.output = new GoOutput(
      (stream, line) => log(stream === 'stdout' ? 'info' : 'error', line),
      (object) => this.record(object),
    );
    this.linux = new LinuxProcess(running, {
      memory: this.memory,
      reserve: (size) => this.reserve(size),
      output: (stream, bytes) => this.output.write(stream, bytes),
      handleSignal: (signal) => this.send(EVENTS.signal, signal),
    });
  }

  start(): void {
    const { running, instance, memory } = this;
    running.expiries = () =>
      this.layout === null || this.state === 'ended' ? [] : pendingTimers(memory, this.layout);
    running.goroutines = () => this.goroutines();
    running.termination.atEnd.add(() => (this.state = 'ended'));
    instance.attach(this.imports());
    const added = hasAssertions(this.build) ? { [ASSERTIONS_VARIABLE]: ASSERTIONS_DEVICE } : {};
    const { argv, env } = running.process;
    const array = writeArguments(memory, argv.slice(1), { ...env, ...added });
    this.enter(() => instance.instance.exports.run(argv.length - 1, array));
  }

  /** Ends the use of the instance. Returns the ranges of its memory that are certainly zero. */
  release(): readonly Range[] {
    this.state = 'ended';
    return this.linux.mappings.windows
      .map(({ start, size, used }) => ({ start: start + used, end: start + size }))
      .sort((a, b) => a.start - b.start);
  }

  private imports(): Imports {
    const { memory, running } = this;
    return {
      gojs: runtimeImports(running.kernel, memory, {
        exit: (code) => this.exit(code),
        print: (bytes) => {
          if (this.isListing) this.listing += bytes.toString();
          else this.output.write('runtime', bytes);
        },
        timerFired: () => this.send(EVENTS.timer, 0),
        isInspected: () => this.state === 'inspected',
      }),
      linux: linuxImports(this.linux, {
        callEnded: (goroutine) => this.send(EVENTS.call, goroutine),
        ready: (pollDescriptor, readiness) => this.send(EVENTS[readiness], pollDescriptor),
      }),
      process: {
        nextEvent: (into) => {
          const [kind, subject] = this.events.shift() ?? [EVENTS.none, 0];
          memory.setInt64(into >>> 0, subject);
          return kind;
        },
        layout: (heapEnd, timers, when, period, state, stoppedBit) => {
          this.layout = { heapEnd: heapEnd >>> 0, timers: timers >>> 0, when, period, state, stoppedBit };
        },
        timerSet: (nanos) => running.timerLists.record(Math.round(nanos / 1e6)),
        isInspecting: () => Number(this.state === 'inspected'),
        listing: (isBeginning) => {
          this.isListing = isBeginning !== 0;
          if (this.isListing) this.listing = '';
        },
      },
    };
  }

  /** Gives Go an event. One that a system call causes waits until the goroutines have blocked. */
  private send(kind: number, subject: number): void {
    if (this.state === 'ended' || this.running.hasTerminated) return;
    this.events.push([kind, subject]);
    if (this.state === 'blocked') this.enter(() => this.instance.instance.exports.resume());
  }

  /** Runs Go until it has taken all events or has ended. Calls never nest: meanwhile, `send` only queues. */
  private enter(run: () => void): void {
    this.state = 'running';
    try {
      run();
      while (this.state === 'running' && this.events.length > 0) this.instance.instance.exports.resume();
    } catch (error) {
      this.state = 'ended';
      // WebAssembly keeps the frames of a recursion on the thread's own stack, where Go would grow its stack to 1 GB.
      if (error instanceof RangeError && error.message.includes('call stack'))
        unsupported(
          'a recursion of thousands of calls in Go',
          'Check that it ends, or use less deeply nested data.',
          run,
        );
      throw error;
    }
    if (this.state === 'running') this.state = 'blocked';
  }

  private goroutines(): readonly string[] {
    if (this.state === 'blocked' && this.layout !== null && !this.running.hasTerminated) {
      this.state = 'inspected';
      this.instance.instance.exports.resume();
      this.state = 'blocked';
    }
    return describeGoroutines(this.listing, this.build.packages);
  }

  /** Takes memory for a mapping by moving the end of Go's heap, so the collector does not count it. */
  private reserve(size: number): number | null {
    const { layout, memory } = this;
    if (layout === null) throw new Error('a mapping precedes the initialization of the Go runtime');
    const start = memory.int64(layout.heapEnd);
    const end = start + Math.ceil(size / PAGE_BYTES) * PAGE_BYTES;
    if (end > MAX_MEMORY_BYTES || !this.instance.reserve(end)) return null;
    memory.setInt64(layout.heapEnd, end);
    return start;
  }

  private record(object: Reported): void {
    const note = noteOfAssertion(object);
    if (note !== null) this.running.kernel.note(note);
    else if ('lockstep' in object) this.printedCalls.record(object);
  }

  /** Ends the process. A panic is a crash, like an uncaught exception of a Node program. */
  private exit(code: number): void {
    const { running, output } = this;
    const { process, termination } = running;
    this.state = 'ended';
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
}
