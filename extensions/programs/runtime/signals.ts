import { osConstants } from '../os/linux/constants.ts';

/**
 * The signals that a plan can send. Each is modelled as a timer of the process, which the world fires when a
 * fault sends that signal.
 */
export const SIGNALS = ['SIGTERM', 'SIGKILL'] as const;

/** A signal that can be sent to a program. */
export type Signal = (typeof SIGNALS)[number];

/** The numbers of all Linux signals, by name. Programs on one machine can send most of them to each other. */
export const SIGNAL_NUMBERS: Readonly<Record<string, number>> = osConstants.signals;

/** Signals that do not terminate a program, even without a listener. */
export const NON_TERMINATING_SIGNALS = ['SIGCHLD', 'SIGCONT', 'SIGPIPE', 'SIGURG', 'SIGUSR1', 'SIGWINCH'];

/** Signals that suspend a program until SIGCONT. */
export const STOP_SIGNALS = ['SIGSTOP', 'SIGTSTP', 'SIGTTIN', 'SIGTTOU'];

/** Whether a timer stands for a signal. */
export function isSignal(timer: string | undefined): timer is Signal {
  return SIGNALS.some((signal) => signal === timer);
}

/** The name of a signal that is given by name or number; undefined if there is none. */
export function toSignalName(nameOrNumber: unknown): string | undefined {
  return Object.keys(SIGNAL_NUMBERS).find(
    (name) => name === nameOrNumber || SIGNAL_NUMBERS[name] === nameOrNumber,
  );
}

/** The faults that end one connection. Like signals, they arrive as timers of the process. */
const CONNECTION_FAULTS = ['reset', 'terminate', 'blackhole'] as const;

/** The timers by which a crash keeps a program down after its signal, and starts it again. */
export const RESTART_CONTROLS = ['hold', 'release'] as const;

/** The timers that stand for faults. Stored traces have their indexes, so a new one goes last. */
export const FAULT_TIMERS: readonly string[] = [
  ...SIGNALS,
  ...CONNECTION_FAULTS,
  ...RESTART_CONTROLS,
  'abandon',
  'holdResponse',
  'releaseResponse',
  'loseResponse',
  'blackholeNext',
];

/**
 * Returns whether a timer name stands for an injected fault rather than for something that the program is
 * waiting for.
 */
export function isFaultTimer(timer: string | undefined): boolean {
  return timer !== undefined && FAULT_TIMERS.includes(timer);
}
