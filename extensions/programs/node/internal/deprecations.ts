import { deprecate, warnOnce } from './deprecation.ts';

/** The name of a function in its module, its deprecation code, and Node's message. */
type Deprecation = readonly [name: string, code: string, text: string];

/**
 * The deprecated functions of Node's modules. Node warns once per process, which would reach only one program.
 *
 * Functions of which only some calls are deprecated emit their own warnings.
 */
const DEPRECATIONS: Readonly<Record<string, readonly Deprecation[]>> = {
  crypto: [
    ['Hash', 'DEP0179', 'crypto.Hash constructor is deprecated.'],
    ['Hmac', 'DEP0181', 'crypto.Hmac constructor is deprecated.'],
  ],
  util: [
    ['_extend', 'DEP0060', 'The `util._extend` API is deprecated. Please use Object.assign() instead.'],
    ['isArray', 'DEP0044', 'The `util.isArray` API is deprecated. Please use `Array.isArray()` instead.'],
  ],
};

/** Wraps the deprecated functions in a program's own copy of a module, so that each warns once. */
export function withDeprecations<M>(name: string, module: M): M {
  if (name === 'sys') warnOnce('sys is deprecated. Use `node:util` instead.', 'DEP0025');
  for (const [key, code, text] of DEPRECATIONS[name] ?? []) {
    const callee = Reflect.get(module as object, key) as () => unknown;
    Reflect.defineProperty(module as object, key, { value: deprecate(callee, text, code) });
  }
  return module;
}
