import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

const loaded = new WeakMap<RunningProgram, Map<string, object>>();

/** Notes a module of Node as the program has it, whose functions Node itself calls by way of the module. */
export function replaceable<M extends object>(name: string, module: M): M {
  const own = program();
  loaded.set(own, (loaded.get(own) ?? new Map<string, object>()).set(name, module));
  return module;
}

/** What the program has put in the place of a function, such as a cache for `dns.lookup`, or else the usual one. */
export function asReplaced<F>(module: string, name: string, usual: F): F {
  const found = loaded.get(program())?.get(module);
  return found === undefined ? usual : (Reflect.get(found, name) as F);
}
