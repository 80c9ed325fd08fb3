import type { Kernel } from '../../runtime/kernel.ts';
import type { GoBuild } from '../compile/build.ts';
import { nameOfCall } from '../linux/call-names.ts';
import { framesIn, ownFrames, shortFrame } from './frames.ts';

/** The most frames that a step has in the trace. */
const MAX_FRAMES = 6;

/** The system calls whose effects a trace shows at once. */
const SENDING: ReadonlySet<string> = new Set([
  'connect',
  'sendto',
  'sendmsg',
  'sendmmsg',
  'shutdown',
  'close',
]);

/** The system calls that may use the disk, so that they end in a later step. */
const WITH_DISK =
  /^(?:p?write|pread|f(?:data)?sync|msync|f?truncate|fallocate|(?:open|mkdir|unlink|(?:sym)?link|rename)at)/;

/** The frames of each stack that a build has had, by its program counters. */
const known = new WeakMap<GoBuild, Map<string, readonly string[]>>();

/**
 * Adds to each step of a traced run the stack behind it: that of the first system call which ends or begins in the step,
 * and which the program's own code has made. It does not affect the run.
 */
export class CallStacks {
  private readonly kernel: Kernel;
  private readonly packages: ReadonlySet<string>;
  private readonly stacks: Map<string, readonly string[]>;
  /** The program counters of the call that is about to begin; null if they are not needed. */
  private counters: string | null = null;
  /** The last event that has got a stack. */
  private lastEvent = 0;

  constructor(kernel: Kernel, build: GoBuild) {
    this.kernel = kernel;
    this.packages = build.packages;
    this.stacks = known.get(build) ?? new Map<string, readonly string[]>();
    known.set(build, this.stacks);
  }

  /** Whether the stack is needed of a system call with this number. */
  wants(number: number): boolean {
    const { kernel } = this;
    if (kernel.out.isTraced !== true) return false;
    const name = nameOfCall(number);
    return WITH_DISK.test(name) || (SENDING.has(name) && kernel.event !== this.lastEvent);
  }

  /** Takes the program counters of the next call. Returns whether `learn` must follow. */
  setCounters(counters: Buffer): boolean {
    this.counters = counters.toString('latin1');
    return !this.stacks.has(this.counters);
  }

  /** Takes the stack of those counters, as Go prints it. */
  learn(stack: string): void {
    const frames = ownFrames(framesIn(stack), this.packages).slice(0, MAX_FRAMES);
    if (this.counters !== null) this.stacks.set(this.counters, frames.map(shortFrame));
  }

  /** Records the stack of the call that begins. Returns the function that records it again when the call ends. */
  begin(): (() => void) | null {
    const stack = this.counters === null ? undefined : this.stacks.get(this.counters);
    this.counters = null;
    if (stack === undefined || stack.length === 0) return null;
    const record = (): void => {
      const { kernel } = this;
      if (kernel.event !== this.lastEvent) kernel.out.tell?.(() => ({ stack }));
      this.lastEvent = kernel.event;
    };
    record();
    return record;
  }
}
