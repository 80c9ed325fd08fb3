import { running } from '../current.ts';

/** Node gives these once in each process: a second run would not hear of them. */
const ONCE: readonly unknown[] = ['DeprecationWarning', 'ExperimentalWarning'];

/** Except for these, which it gives at each call: of options for keys, and of functions that return promises already. */
const AT_EACH_CALL: readonly unknown[] = ['DEP0154', 'DEP0174'];

/** What Node's own code warns of while a program runs, such as too many listeners, is a warning of the program. Returns what undoes it. */
export function setWarnings(): () => void {
  const real: unknown = Reflect.get(process, 'emitWarning');
  Reflect.set(process, 'emitWarning', (...given: Parameters<typeof process.emitWarning>) => {
    const program = running();
    if (program === null) Reflect.apply(real as typeof process.emitWarning, process, given);
    else if (!ONCE.includes(typeOf(given)) || AT_EACH_CALL.includes((given as readonly unknown[])[2]))
      program.process.emitWarning(...(given as [Error]));
  });
  return () => void Reflect.set(process, 'emitWarning', real);
}

function typeOf([warning, options]: readonly unknown[]): unknown {
  if (warning instanceof Error) return warning.name;
  return typeof options === 'object' && options !== null ? Reflect.get(options, 'type') : options;
}
