import { ImpureProcessError } from '../../../../sim/index.ts';
import { PRISMA_HINT, isPrismaEngine } from '../../runtime/addons/prisma.ts';
import { isRunning, program } from '../../runtime/current.ts';
import { ProgramLocal } from '../../runtime/program-local.ts';

type Callee = (...values: never[]) => unknown;

/**
 * The number of stack frames to capture. Libraries call from deep in the stack, and the trace must reach the
 * user's code.
 */
const MAX_FRAMES = 60;

/**
 * Ends the run: a program uses an API that is not simulated, so its result would be unpredictable.
 *
 * @param api as programs call it: `child_process.spawn`
 * @param hint what to do instead, as a sentence
 * @param callee the function that the program called, for the source location
 */
export function unsupported(api: string, hint: string, callee: Callee): never {
  const error = unsupportedError(api, hint, callee);
  program().termination.failRun(error);
  throw error;
}

/** A trace note: a program has used something that is not simulated, and has continued without it. */
export interface IgnoredNote {
  readonly kind: 'api-ignored';
  /** Such as `the option timeout of dns.Resolver`. */
  readonly what: string;
  readonly hint: string;
}

const reported = new ProgramLocal(() => new Set<string>());

/** Warns in the run's report, once per start of a program, that it uses something which has no effect here. */
export function reportUnsimulated(what: string, hint: string): void {
  if (!isRunning() || reported.get().has(what)) return;
  reported.get().add(what);
  program().kernel.note({ kind: 'api-ignored', what, hint } satisfies IgnoredNote);
}

function errorAt(message: string, callee: Callee): Error {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = MAX_FRAMES;
  const at = new Error(message);
  Error.captureStackTrace(at, callee);
  Error.stackTraceLimit = stackTraceLimit;
  return at;
}

function packageAtTop({ stack }: Error): string | null {
  const [frame = ''] = /^\s+at .*/m.exec(String(stack)) ?? [];
  const [, name = null] = /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)\//.exec(frame) ?? [];
  return name === 'lockstep' ? null : name;
}

/** The installed package whose code has called a function; null for the project's own code. */
export function callingPackage(callee: Callee): string | null {
  return packageAtTop(errorAt('', callee));
}

/** The error of {@link unsupported}, for APIs that programs may probe: it ends the run only if uncaught. */
export function unsupportedError(api: string, hint: string, callee: Callee): ImpureProcessError {
  const at = errorAt(api, callee);
  const caller = packageAtTop(at);
  const blame = caller === null || api.includes(caller) ? '' : ` The package ${caller} calls it.`;
  const advice = isPrismaEngine(at.stack) ? PRISMA_HINT : hint + blame;
  return new ImpureProcessError(
    'call',
    `${program().name} uses ${api}, which is not simulated. ${advice}`,
    at,
  );
}

/** A stub for a function or class that is not simulated. It can be passed around and extended, but not called. */
export function unsupportedFunction(api: string, hint: string): Callee {
  const callee = function (): never {
    return unsupported(api, hint, callee);
  };
  return Object.defineProperty(callee, 'name', { value: api.slice(api.lastIndexOf('.') + 1) });
}

/**
 * A stub for a module or object, in which only the `kept` members can be called. Its constants are the real ones,
 * since libraries read them while loading.
 */
export function withUnsupportedStubs(api: string, real: object, hint: string, kept: object = {}): object {
  const stub: Record<string, unknown> = {};
  for (const name of Object.getOwnPropertyNames(real)) {
    if (name === 'default' || name in kept) continue;
    const read = (): unknown => {
      const value: unknown = Reflect.get(real, name);
      return typeof value === 'function' ? unsupportedFunction(`${api}.${name}`, hint) : value;
    };
    // Getters stay lazy, because Node emits a warning when some of them are read.
    if (Object.getOwnPropertyDescriptor(real, name)?.get === undefined) stub[name] = read();
    else Object.defineProperty(stub, name, { get: read, enumerable: true, configurable: true });
  }
  return Object.defineProperties(stub, Object.getOwnPropertyDescriptors(kept));
}
