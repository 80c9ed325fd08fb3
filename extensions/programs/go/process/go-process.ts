import { LocatedError } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { log } from '../../runtime/log.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { GoBuild } from '../compile/build.ts';
import { boundaryFailure } from '../linux/boundary-failure.ts';
import { ASSERTIONS_DEVICE } from '../linux/devices.ts';
import { LinuxProcess } from '../linux/linux-process.ts';
import { GoMemory } from '../linux/memory.ts';
import { linuxImports } from '../linux/system-calls.ts';
import { writeArguments } from './arguments.ts';
import { ASSERTIONS_VARIABLE, PrintedCalls, hasAssertions, noteOfAssertion } from './assertions.ts';
import { CallStacks } from './call-stacks.ts';
import { formatFrame, framesIn, ownFrames, shortFrame } from './frames.ts';
import { describeGoroutines, formatGoroutines, parseGoroutines } from './goroutines.ts';
import type { GoroutineList } from './goroutines.ts';
import { Listings, pendingTimers } from './inspection.ts';
import type { Layout } from './inspection.ts';
import { PAGE_BYTES } from './instances.ts';
import type { GoInstance, Imports, Range, Usage } from './instances.ts';
import { GoOutput, GoPanic } from './output.ts';
import type { OutputStream, Reported } from './output.ts';
import type { ReachedCode } from './reached-code.ts';
import { runtimeImports } from './runtime-imports.ts';
import { Steering } from './steering.ts';

/** The reasons for resuming a program, as `overlay/runtime/events.go` numbers them. */
const EVENTS = { none: 0, timer: 1, call: 2, read: 3, write: 4, signal: 5 } as const;

/** The exit code of a Go program after a panic. */
const EXIT_PANIC = 2;

/** The number of functions that the report of a panic or an endless loop names. */
const MAX_FRAMES = 4;

/** The addresses of WebAssembly have 32 bits. */
const MAX_MEMORY_BYTES = 2 ** 32 - PAGE_BYTES;

/** The options of a process. All but the first are for tests. */
export interface ProcessOptions {
  readonly reached?: ReachedCode | undefined;
  /** Receives each line of output, in place of the log. */
  readonly onLine?: (stream: OutputStream, line: string) => void;
  /** The imports that only a test binary has. */
  readonly imports?: Imports;
  /** The number of processors that the machine reports. Default: 1. */
  readonly processors?: number;
  /** Returns the shortest delay with which Go is resumed for a timer. */
  readonly minTimerDelay?: () => Micros;
  /** Receives the entry that Go has printed for a goroutine that stops. */
  readonly onStop?: (listing: string) => void;
}

/**
 * One start of a Go program. It runs within steps of its node, each time until all its goroutines are
 * blocked.
 *
 * Its creator calls `start` once. `processes.ts` calls `release` when the machine starts its next process or the run ends. The
 * instance may then belong to another process, so its memory must not be used any more.
 */
export class GoProcess {
  readonly output: GoOutput;
  readonly steering: Steering;
  readonly linux: LinuxProcess;
  private readonly running: RunningProgram;
  private readonly build: GoBuild;
  private readonly instance: GoInstance;
  private readonly memory: GoMemory;
  private readonly options: ProcessOptions;
  private readonly callStacks: CallStacks;
  private readonly listings = new Listings({
    callers: (stack) => this.callStacks.learn(stack),
    stop: (listing) => this.options.onStop?.(listing),
    running: (stack) => (this.runningStack = stack),
  });
  /** What Go has last printed for code that the watchdog has interrupted. */
  private runningStack = '';
  private readonly printedCalls = new PrintedCalls();
  /** The address of the probes of each initialized package, by its number. */
  private readonly probes = new Map<number, number>();
  /** The events that Go has yet to take. A subject is a goroutine, a poll descriptor, a signal or 0. */
  private readonly events: (readonly [kind: number, subject: number])[] = [];
  /** `inspected` is a resumption that only lists the goroutines. `ended` means that Go must never run again. */
  private state: 'blocked' | 'running' | 'inspected' | 'ended' = 'blocked';
  private inspectedAt: Micros = 0;
  /** Null until Go's runtime has initialized. */
  private layout: Layout | null = null;

  constructor(running: RunningProgram, build: GoBuild, instance: GoInstance, options: ProcessOptions = {}) {
    this.running = running;
    this.options = options;
    this.build = build;
    this.instance = instance;
    this.memory = new GoMemory(instance.instance.exports.mem);
    this.steering = new Steering(running.kernel, this.memory);
    this.callStacks = new CallStacks(running.kernel, build);
    this.output = new GoOutput(
      options.onLine ?? ((stream, line) => log(stream === 'stdout' ? 'info' : 'error', line)),
      (object) => this.record(object),
    );
    this.linux = new LinuxProcess(running, {
      memory: this.memory,
      processors: options.processors,
      reserve: (size) => this.reserve(size),
      output: (stream, bytes) => this.output.write(stream, bytes),
      handleSignal: (signal) => this.send(EVENTS.signal, signal),
    });
  }

  /** It is valid until another process takes the instance. */
  get usage(): Usage {
    return this.instance.usage;
  }

  start(): void {
    const { running, instance, memory } = this;
    running.expiries = () =>
      this.layout === null || this.state === 'ended' ? [] : pendingTimers(memory, this.layout);
    running.goroutines = (now, form) =>
      (form === 'stacks' ? formatGoroutines : describeGoroutines)(this.goroutines(now).goroutines);
    running.interruptedGoFrames = (index) => this.interruptedFrames(index);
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

  /**
   * Lists the goroutines of a blocked program at a time of its machine's clock. For a program that has ended, it returns
   * the list of its panic or exit.
   */
  goroutines(now: Micros): GoroutineList {
    if (this.state === 'blocked' && this.layout !== null && !this.running.hasTerminated) {
      this.inspectedAt = now;
      this.state = 'inspected';
      this.instance.instance.exports.resume();
      this.state = 'blocked';
    }
    return parseGoroutines(this.listings.goroutines, this.build.packages);
  }

  private interruptedFrames(index: number): readonly string[] {
    this.runningStack = '';
    this.instance.printRunning(index);
    return ownFrames(framesIn(this.runningStack), this.build.packages).slice(0, MAX_FRAMES).map(shortFrame);
  }

  private imports(): Imports {
    const { memory, running, listings, callStacks, steering } = this;
    return {
      ...this.options.imports,
      gojs: runtimeImports(running.kernel, memory, {
        exit: (code) => this.exit(code),
        print: (bytes) => {
          if (!listings.take(bytes)) this.output.write('runtime', bytes);
        },
        timerFired: () => this.send(EVENTS.timer, 0),
        minTimerDelay: () => this.options.minTimerDelay?.() ?? 0,
        inspectedAt: () => (this.state === 'inspected' ? this.inspectedAt : null),
      }),
      linux: linuxImports(this.linux, {
        callBegins: () => callStacks.begin(),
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
        probes: (number, address) => void this.probes.set(number, address >>> 0),
        timerSet: (nanos) => running.timerLists.record(Math.round(nanos / 1e6)),
        isInspecting: () => Number(this.state === 'inspected'),
        listing: (subject) => listings.setSubject(subject),
        wantsCallers: (number) => Number(callStacks.wants(number)),
        callers: (counters, count) => Number(callStacks.setCounters(memory.slice(counters >>> 0, 8 * count))),
        decide: (address, goroutine) =>
          Number(steering.decide(address >>> 0, () => this.send(EVENTS.call, goroutine >>> 0))),
        awaitsPause: (goroutine) =>
          Number(steering.awaitsPause(() => this.send(EVENTS.call, goroutine >>> 0))),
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
    this.steering.beforeResume();
    try {
      run();
      while (this.state === 'running' && this.events.length > 0) this.instance.instance.exports.resume();
    } catch (error) {
      this.state = 'ended';
      boundaryFailure(error);
    }
    if (this.state === 'running') this.state = 'blocked';
    this.options.reached?.collect(this.memory, this.probes);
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
    if (termination.takeFailure() === null) return;
    const own = ownFrames(panic.frames, this.build.packages);
    const places = (own.length > 0 ? own : panic.frames).slice(0, MAX_FRAMES).map(formatFrame);
    const stack = panic.frames.map(formatFrame);
    termination.failRun(new LocatedError(places.join(', called by '), panic, undefined, undefined, stack));
  }
}
