import type { RunningProgram } from '../../runtime/running-program.ts';
import { toSignalName } from '../../runtime/signals.ts';

/** The dispositions of a signal, as `overlay/runtime/events.go` numbers them. */
const [DEFAULT, HANDLED] = [0, 1];

/** The signals that end a Go program by default. Go's runtime ignores the others. */
const FATAL = /^SIG(?:HUP|INT|QUIT|ILL|TRAP|ABRT|BUS|FPE|KILL|SEGV|TERM|STKFLT|SYS)$/;

/** Connects package `os/signal` to the signals of the simulated process. */
export class Signals {
  private readonly running: RunningProgram;
  private readonly handle: (signal: number) => void;
  private readonly listeners = new Map<number, () => void>();

  constructor(running: RunningProgram, handle: (signal: number) => void) {
    this.running = running;
    this.handle = handle;
  }

  setDisposition(signal: number, disposition: number): void {
    const { process } = this.running;
    const name = toSignalName(signal);
    if (name === undefined || name === 'SIGKILL' || name === 'SIGSTOP') return;
    const previous = this.listeners.get(signal);
    if (previous !== undefined) process.off(name, previous);
    this.listeners.delete(signal);
    if (disposition === DEFAULT) return;
    const listener = disposition === HANDLED ? () => this.handle(signal) : () => undefined;
    this.listeners.set(signal, listener);
    process.on(name, listener);
  }

  /** Sends a signal from the process to itself. It arrives after the current step. */
  raise(signal: number): void {
    const { kernel, process, termination } = this.running;
    const name = toSignalName(signal) ?? '';
    if (this.listeners.has(signal) || FATAL.test(name))
      kernel.after(0, () => termination.signal(process, name));
  }
}
