import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

const loaded = new WeakMap<RunningProgram, Map<string, object>>();

/**
 * Registers the current program's copy of a Node module, such as `dns`, so that simulated code can look up
 * functions that the program has monkey-patched on it. Node's own code calls these functions through the
 * module object too.
 */
export function registerPatchable<M extends object>(name: string, module: M): M {
  const own = program();
  loaded.set(own, (loaded.get(own) ?? new Map<string, object>()).set(name, module));
  return module;
}

/**
 * A module's function as the program may have patched it, such as a caching `dns.lookup`; `fallback` if the module is
 * not loaded.
 */
export function patchedFunction<F>(module: string, name: string, fallback: F): F {
  const found = loaded.get(program())?.get(module);
  return found === undefined ? fallback : (Reflect.get(found, name) as F);
}
