import { toSignalName } from '../../runtime/signals.ts';
import { unknownSignal } from '../internal/argument-errors.ts';

/** Options of `fork`, `spawn`, `exec` and `execFile`. */
export interface ChildOptions {
  readonly cwd?: unknown;
  readonly env?: Readonly<Record<string, string>>;
  readonly uid?: number;
  readonly gid?: number;
  readonly shell?: unknown;
  readonly silent?: boolean;
  readonly stdio?: unknown;
  readonly signal?: AbortSignal;
  /** Milliseconds after which the child is killed. */
  readonly timeout?: number;
  /** The signal sent on timeout or abort. */
  readonly killSignal?: unknown;
  readonly serialization?: string;
  /** The value of `process.argv0` in the child process. */
  readonly argv0?: string;
  readonly execArgv?: readonly string[];
  /** Max bytes of buffered stdout, and of buffered stderr. */
  readonly maxBuffer?: number;
  readonly encoding?: string | null;
}

/** Returns the name of a signal that is given by name or number. @throws if the signal is unknown */
export function expectSignal(given: unknown): string {
  const name = toSignalName(typeof given === 'string' ? given.toUpperCase() : given);
  if (name === undefined) throw unknownSignal(given);
  return name;
}

type Call = (...given: unknown[]) => unknown;

const isRecord = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * An invalid signal. Node validates `killSignal` last, so it checks all other arguments and then throws instead of
 * spawning.
 */
const INVALID_SIGNAL = 'none';
/**
 * A working directory that cannot exist. It is passed to Node's real `spawn`, which is called only to
 * validate arguments, so that no real process can start.
 */
const INVALID_CWD = '/dev/null/nowhere';

/** Validates spawn arguments with Node's own function, `start`. @throws Node's validation error */
export function expectSpawnArguments(start: unknown, [file, ...given]: readonly unknown[]): void {
  const at = given[0] === undefined || given[0] === null || Array.isArray(given[0]) ? 1 : 0;
  const values = [...given];
  if (values[at] === undefined || isRecord(values[at])) {
    const options = { ...(values[at] as { readonly cwd?: unknown } | undefined) };
    const { cwd = INVALID_CWD } = options;
    values[at] = { ...options, cwd: typeof cwd === 'string' ? INVALID_CWD : cwd, killSignal: INVALID_SIGNAL };
  }
  try {
    (start as Call)(file, ...values);
  } catch (error) {
    if (!String(error).endsWith(`Unknown signal: ${INVALID_SIGNAL}`)) throw error;
  }
  const { killSignal } = Object(given[at]) as { readonly killSignal?: unknown };
  if (killSignal !== undefined && killSignal !== null) expectSignal(killSignal);
}

/** Returns the options among the arguments of `exec` or `execFile`. */
export const optionsIn = (given: readonly unknown[]): ChildOptions => given.find(isRecord) ?? {};

/** Returns the mode of each file descriptor for a `stdio` option. `fallback` applies if it is absent. */
export function normalizeStdio(given: unknown, fallback: string): readonly unknown[] {
  if (Array.isArray(given))
    return given.map((kind: unknown, at) => (kind === at ? 'inherit' : (kind ?? 'pipe')));
  return Array.from({ length: 3 }, () => given ?? fallback);
}
