import { currentProgramOrNull } from '../current.ts';

/**
 * The warning types that Node emits once per process. They are dropped, because a second run would not get
 * them.
 */
const ONCE_PER_PROCESS: readonly unknown[] = ['DeprecationWarning', 'ExperimentalWarning'];

/**
 * The deprecation codes that Node emits on every call rather than once: for key options, and for promisifying
 * a function that returns a promise.
 */
const AT_EACH_CALL: readonly unknown[] = ['DEP0154', 'DEP0174'];

/**
 * Redirects Node's own warnings during a program's step, such as too many listeners, to that program. Returns a
 * function that undoes it.
 */
export function redirectWarnings(): () => void {
  const real: unknown = Reflect.get(process, 'emitWarning');
  Reflect.set(process, 'emitWarning', (...args: Parameters<typeof process.emitWarning>) => {
    const program = currentProgramOrNull();
    if (program === null) Reflect.apply(real as typeof process.emitWarning, process, args);
    else if (
      !ONCE_PER_PROCESS.includes(typeOf(args)) ||
      AT_EACH_CALL.includes((args as readonly unknown[])[2])
    )
      program.process.emitWarning(...(args as [Error]));
  });
  return () => void Reflect.set(process, 'emitWarning', real);
}

function typeOf([warning, options]: readonly unknown[]): unknown {
  if (warning instanceof Error) return warning.name;
  return typeof options === 'object' && options !== null ? Reflect.get(options, 'type') : options;
}
