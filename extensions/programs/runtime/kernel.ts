import { streams } from '../../../sim/index.ts';
import type { HostOutbox, Input, Micros, NodeIndex, ProcessTypes, Stream } from '../../../sim/index.ts';
import type { ChildProcesses } from '../os/processes/child-processes.ts';
import type { SimulatedHost } from '../os/machines/host.ts';
import { Ports } from '../os/tcp/ports.ts';
import type { Segment } from '../os/tcp/segment.ts';
import { START_OF_RUN } from '../../../sim/format/text/run-times.ts';

import { currentLine } from './origins.ts';
import { taps } from './tap.ts';
import type { Tap } from './tap.ts';
import { isFaultTimer } from './signals.ts';
import { TimerQueue } from './timer-queue.ts';
import type { Timer, TimerOwner } from './timer-queue.ts';

/** Input event of a program. */
export type ProgramInput = Input<ProcessTypes>;

/**
 * The number of clock reads per step that take no virtual time. Beyond it, the program may be busy-waiting.
 */
const FREE_CLOCK_READS = 5000;
/**
 * The number of clock reads after which the cost of a read rises by 1 µs: beyond the free reads, the first
 * million take 1 µs each, the next million 2 µs, and so on. A busy wait of a minute thus ends after 11
 * million reads, while a finite loop that reads the clock gains only seconds or minutes.
 */
const CLOCK_READS_PER_STEP_UP = 1_000_000;

/** The interval, in microseconds, at which a blocked program retries to reach a file server. */
export const RETRY_MICROS = 100_000;

/**
 * The simulated operating system for one start of a program: its clock, timers, random numbers and network
 * ports.
 *
 * A step takes no virtual time unless the program becomes *busy*, for example through synchronous file calls
 * or a busy wait. Its local clock then runs ahead of the world's. Until the world has caught up, the step's
 * outputs are held back (`held`) and new inputs are queued (`postponed`).
 *
 * All timers of the program and its children share one timer of the world, the *wake-up timer*, which
 * `settle` sets at the end of each step.
 *
 * Each step calls `begin`, `admit`, `wake` if the admitted input is a wake-up, and `settle`, in that order. `admit`
 * returns no input before `busyUntil`, and releases the held outputs first. So the program's code always starts with
 * nothing held, and an output cannot overtake an earlier one.
 */
export class Kernel {
  readonly self: NodeIndex;
  /** Identifies this start of the program, and seeds its random streams. */
  readonly incarnation: number;
  readonly host: SimulatedHost;
  readonly random: Stream;
  readonly ports: Ports;
  /** The names of all nodes, by node index. */
  readonly nodes: readonly string[];
  readonly startedAt: Micros;
  /** The number of the event in which the program started. */
  readonly startedIn: number;
  readonly tap: Tap | null;
  timers = new TimerQueue();
  /** The outbox that receives the effects of the current step. */
  out: HostOutbox<ProcessTypes>;
  /** Whether the program's code is running only to compute its state for properties. */
  isObserved = false;
  /** How often the node's program has been restarted since its machine booted. */
  restarts = 0;
  /** Whether the program has synced any file. `hasChanged` records whether it has changed any. */
  hasSynced = false;
  hasChanged = false;
  /**
   * Whether a crash has killed the program in the middle of a step. `losesPower` records whether this step's
   * crash is a power loss.
   */
  isCrashing = false;
  losesPower = false;
  /** The node's clock at the start of the step, plus the pauses within it. */
  private time: Micros;
  /**
   * The virtual time for which the program has been busy in this step. `reads` counts its clock reads in this
   * step.
   */
  spent: Micros = 0;
  private reads = 0;
  /** The most clock reads that one step has had after its first. A pause can begin before each of them. */
  maxRereads = 0;
  /** Number of synchronous file operations in this step. */
  calls = 0;
  /** Whether programs on other nodes can see this program's file operations. */
  sharesFiles = false;
  /** The condition that the program is blocked on; null for none. */
  private blockedOn: (() => boolean) | null = null;
  private ownDiskRandom: Stream | null = null;
  /** The time until which inputs are queued. `spend` and a blocked `admit` set it, and `begin` keeps it. */
  private busyUntil: Micros = 0;
  /** The total virtual time for which the program has been busy since its start. */
  busy: Micros = 0;
  /** The inputs that arrived while the program was busy, with their arrival times and event numbers. */
  private readonly postponed: {
    readonly input: ProgramInput;
    readonly at: Micros;
    readonly since: number;
  }[] = [];
  /** The outputs that are held back until the program is no longer busy, and the timer that releases them. */
  private held: { readonly outputs: (() => void)[]; readonly timer: Timer } | null = null;
  /**
   * The time for which the world's single timer for this node is set, to wake the program for its next timer
   * or the end of its busy time. It is null if that timer is not set.
   */
  private wakeAt: Micros | null = null;
  /**
   * The child processes and threads of the program, which are woken by the same timer of the world. It is
   * null if this program is itself a child.
   */
  childProcesses: ChildProcesses | null = null;

  constructor(
    host: SimulatedHost,
    self: NodeIndex,
    incarnation: number,
    now: Micros,
    out: HostOutbox<ProcessTypes>,
  ) {
    this.host = host;
    this.self = self;
    this.incarnation = incarnation;
    this.random = streams(incarnation).stream('program');
    this.nodes = out.nodes;
    this.tap = taps.get(out.nodes) ?? null;
    this.startedAt = now;
    this.time = now;
    this.out = out;
    this.startedIn = this.event;
    this.ports = new Ports(this);
  }

  /** Creates the kernel of a child process or thread on the same machine. */
  createChildKernel(incarnation: number): Kernel {
    const childKernel = new Kernel(this.host, this.self, incarnation, this.now, this.out);
    childKernel.sharesFiles = this.sharesFiles;
    childKernel.ports.join(this.ports);
    return childKernel;
  }

  /** The name of the program's node. */
  get name(): string {
    return this.nodes[this.self] ?? '';
  }

  /** A separate random stream for file operation latencies, so that they affect no other random number. */
  get diskRandom(): Stream {
    return (this.ownDiskRandom ??= streams(this.incarnation).stream('calls'));
  }

  /** The node's local time. Within a step it advances only while the program is busy or paused. */
  get now(): Micros {
    return this.time + this.spent;
  }

  /**
   * Reads the clock on behalf of the program. Excessive reads in one step take virtual time, so that a busy
   * wait ends.
   */
  read(): Micros {
    this.reads += 1;
    if (this.reads > FREE_CLOCK_READS) this.spend(this.reads / CLOCK_READS_PER_STEP_UP);
    if (this.reads > 1 && !this.isObserved) {
      this.maxRereads = Math.max(this.maxRereads, this.reads - 1);
      const pause = this.out.takePause?.(currentLine) ?? 0;
      if (pause > 0) this.skip(pause);
    }
    return this.now;
  }

  /**
   * Moves the clocks of the node's program and its children past a pause. Unlike for busy time, the world itself holds
   * back the rest of the step, so the step continues as if it had begun that much later.
   */
  private skip(pause: Micros): void {
    const main = this.host.programs.get(this.self);
    const programs =
      main === undefined ? [] : [main, ...main.childProcesses.all.map(({ program }) => program)];
    for (const kernel of new Set([this, ...programs.map((program) => program.kernel)])) {
      kernel.time += pause;
      kernel.busyUntil = Math.max(kernel.busyUntil, kernel.now);
    }
    this.busy += pause;
  }

  /** Reads the clock like `read`, but returns Unix time in milliseconds. */
  readMilliseconds(): number {
    return START_OF_RUN + this.read() / 1000;
  }

  /** Keeps the program busy for this long. */
  spend(time: Micros): void {
    if (time === 0) return;
    this.spent += Math.ceil(time);
    this.busy += Math.ceil(time);
    this.busyUntil = this.now;
  }

  /**
   * Blocks the program after this step until the condition holds. `admit` checks it whenever an input or a timer is
   * due, so a program with nothing to do needs no wake-up for it.
   */
  waitUntil(condition: () => boolean): void {
    this.blockedOn = condition;
  }

  /** The number of the current event. */
  get event(): number {
    return this.out.event ?? 0;
  }

  /** The time of day, in milliseconds since 1970. */
  get milliseconds(): number {
    return START_OF_RUN + this.now / 1000;
  }

  /** Whether a timer, port or connection keeps the program alive. */
  get isKeptAlive(): boolean {
    const { ports, timers } = this;
    // Try the cached results first, because they need no search.
    return (
      ports.hasCachedKeepAlive ||
      timers.hasCachedKeepAlive ||
      ports.keepsProgramAlive ||
      timers.keepsProgramAlive
    );
  }

  /** A random number in `[0, 1)`. */
  randomFraction(): number {
    return this.random.int(0, 2 ** 53 - 1) / 2 ** 53;
  }

  /**
   * Sets a timer; to cancel it, set its `callback` to null. It keeps the program alive only if it has an
   * `owner` whose `hasRef` returns true.
   */
  after(delay: Micros, callback: () => void, owner: TimerOwner | null = null): Timer {
    const due = this.now + Math.max(0, Math.round(delay));
    return this.timers.add(due, this.tap?.timerSet(callback) ?? callback, owner, this.event);
  }

  send(to: NodeIndex, segment: Segment): void {
    if (this.spent === 0) this.out.send(to, segment);
    else this.whenFree(() => this.out.send(to, segment));
  }

  /** Runs an externally visible effect now, or once the program's busy time has elapsed. */
  whenFree(output: () => void): void {
    if (this.spent === 0) output();
    // The empty timer wakes the program when its busy time ends, and records which event has caused the outputs.
    else (this.held ??= { outputs: [], timer: this.after(0, () => undefined) }).outputs.push(output);
  }

  private release(): void {
    const { held } = this;
    if (held === null) return;
    this.held = null;
    held.timer.callback = null;
    for (const output of held.outputs) output();
  }

  note(observation: unknown): void {
    // Other programs may not see an operation's effects yet, so its completion waits for the busy time too.
    const isEnd = this.sharesFiles && (observation as { readonly kind?: unknown }).kind === 'operation-ok';
    if (isEnd) this.whenFree(() => this.out.note(observation));
    else this.out.note(observation);
  }

  respond(request: number, body: unknown): void {
    if (!this.isCrashing) this.whenFree(() => this.out.respond(request, body));
  }

  /** Begins a step. `isCrashing` stays set, because a program that has crashed never runs again. */
  begin(now: Micros, out: HostOutbox<ProcessTypes>): void {
    this.time = now;
    this.spent = 0;
    this.reads = 0;
    this.calls = 0;
    this.losesPower = false;
    this.out = out;
  }

  /**
   * Returns the input to handle in this step, or null if there is none. While the program is busy, inputs are
   * queued; afterwards they are handled one per step.
   */
  admit(input: ProgramInput): ProgramInput | null {
    const { postponed, time, held } = this;
    // A blocked program stays busy, and checks its condition again later. Only SIGKILL interrupts the wait.
    if (this.blockedOn !== null && time >= this.busyUntil) {
      const isKilled = input.kind === 'timer' && input.name === 'SIGKILL';
      if (isKilled || this.blockedOn()) this.blockedOn = null;
      else this.busyUntil = time + RETRY_MICROS;
    }
    // The common case: the program is idle and nothing is queued.
    if (time >= this.busyUntil && postponed.length === 0 && held === null) return input;
    // A wake-up means that one of the program's timers is due, or that its busy period has ended.
    const isWake = input.kind === 'timer' && !isFaultTimer(input.name);
    const since = this.event;
    // Wake-ups are not queued, because the timer queue holds their work. Faults go ahead of all other queued
    // inputs.
    if (isWake) this.wakeAt = null;
    else if (input.kind === 'timer') postponed.unshift({ input, at: 0, since });
    else postponed.push({ input, at: time, since });
    if (time < this.busyUntil) return null;
    if (held !== null) {
      // Releasing the held outputs is a step of its own, so that reports can show its cause.
      if (isWake) this.out.tell?.(() => ({ since: held.timer.since }));
      this.release();
      if (isWake) return null;
    }
    // Keep the order of arrival: a timer that was due before the oldest queued input runs first.
    const [first] = postponed;
    if (first === undefined || (isWake && this.timers.due(first.at) !== null)) return input;
    postponed.shift();
    if (isWake) this.out.tell?.(() => ({ since: first.since }));
    return first.input;
  }

  /**
   * Shuts the kernel down when the program exits: flushes held outputs, cancels all timers and closes all
   * sockets.
   *
   * The order matters: closing connections sets retransmission timers, which must be in the new queue. The
   * kernel still gets steps afterwards, for those and for the restart timer.
   */
  end(): void {
    this.release();
    this.timers = new TimerQueue();
    this.ports.closeAll();
  }

  /** Releases everything after the run. */
  dispose(): void {
    this.timers = new TimerQueue();
    this.ports.dispose();
  }

  /** Handles a wake-up: calls the next due timer. Each further timer gets its own step. */
  wake(): void {
    this.wakeAt = null;
    const timer = this.timers.take(this.time);
    const callback = timer?.callback;
    if (timer === null || callback === null || callback === undefined) return;
    timer.callback = null;
    this.out.tell?.(() => ({ since: timer.since }));
    callback();
  }

  /** Ends the step: flushes the connections and sets the wake-up timer. */
  settle(): void {
    this.ports.settle();
    if (this.childProcesses === null) return;
    const { ownWake } = this;
    const { nextWake } = this.childProcesses;
    const due = ownWake === null || nextWake === null ? (ownWake ?? nextWake) : Math.min(ownWake, nextWake);
    if (due === this.wakeAt) return;
    this.wakeAt = due;
    if (due === null) {
      this.out.clearTimer(0);
      return;
    }
    const delay = Math.max(0, due - this.time);
    this.out.setTimer(0, delay, delay);
  }

  /**
   * Records that the node's single wake-up timer is no longer set, because it has fired for another of the
   * node's processes or threads.
   */
  markWoken(): void {
    this.wakeAt = null;
  }

  /** Whether an input has arrived that the program was too busy to handle. */
  get hasQueuedInput(): boolean {
    return this.postponed.length > 0;
  }

  /** The time at which this program next has work to do, or null if it has none. */
  get ownWake(): Micros | null {
    const due = this.postponed.length > 0 ? this.time : this.timers.nextDue;
    return due === null ? null : Math.max(due, this.busyUntil);
  }
}
