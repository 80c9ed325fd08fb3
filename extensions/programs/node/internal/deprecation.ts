import { program, currentProgramOrNull } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { invalidType } from './argument-errors.ts';

/**
 * The deprecation warnings that each start of a program has emitted, identified by their code or, without
 * one, by the deprecated function.
 */
const warned = new WeakMap<RunningProgram, Set<unknown>>();

/** Emits a deprecation warning in the program. */
export function emitDeprecationWarning(
  message: string,
  code: string | undefined,
  what: unknown = code,
): void {
  const own = program();
  const before = warned.get(own) ?? new Set();
  warned.set(own, before.add(code ?? what));
  own.process.emitWarning(message, 'DeprecationWarning', code);
}

/** Emits a deprecation warning once per program, unless `noDeprecation` is set. Does nothing outside programs. */
export function warnOnce(message: string, code: string | undefined, what: unknown = code): void {
  const own = currentProgramOrNull();
  if (own === null || warned.get(own)?.has(code ?? what) === true) return;
  const { noDeprecation } = own.process as { readonly noDeprecation?: boolean };
  if (noDeprecation !== true) emitDeprecationWarning(message, code, what);
}

/** Implements `util.deprecate`: wraps a function so that it warns on its first call in each program. */
export function deprecate<F extends (...given: never[]) => unknown>(
  callee: F,
  message: string,
  code?: string,
): F {
  if (code !== undefined && typeof code !== 'string') throw invalidType('code', 'of type string', code);
  const warn = (): void => warnOnce(message, code, callee);
  return new Proxy(callee, {
    apply(target, self, given) {
      warn();
      return Reflect.apply(target, self, given) as unknown;
    },
    construct(target, given, newTarget) {
      warn();
      return Reflect.construct(target, given, newTarget) as object;
    },
  });
}
