import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

const loaded = new WeakMap<RunningProgram, Map<string, object>>();

/**
 * Registers the program's copy of a module whose functions Node calls through the module object, so that patches
 * apply.
 */
export function replaceable<M extends object>(name: string, module: M): M {
  const own = program();
  loaded.set(own, (loaded.get(own) ?? new Map<string, object>()).set(name, module));
  return module;
}

/**
 * A module's function as the program may have patched it, such as a caching `dns.lookup`; `usual` if the module is
 * not loaded.
 */
export function asReplaced<F>(module: string, name: string, usual: F): F {
  const found = loaded.get(program())?.get(module);
  return found === undefined ? usual : (Reflect.get(found, name) as F);
}
