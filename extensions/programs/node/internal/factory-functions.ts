type Callable = (...given: unknown[]) => unknown;

/**
 * Matches the names of Node's functions that create an object. Other functions are not wrapped, because each start
 * of a program would pay for hundreds of wrappers.
 */
const FACTORY = /^(?:create[A-Z]\w*|connect|request|get|spawn|fork|watch|randomBytes)$/;

/** Aliases such as `connect` and `createConnection` must stay the same function. */
const wrappers = new WeakMap<object, Callable>();

/**
 * Lets the replacement of one of Node's factories accept `new`, as in `new http.createServer()`. Node's are ordinary
 * functions, whereas an arrow function or a method would throw. Any other value is returned as it is.
 */
export function acceptingNew(key: PropertyKey, real: unknown, replacement: unknown): unknown {
  if (typeof replacement !== 'function' || Object.hasOwn(replacement, 'prototype')) return replacement;
  if (typeof real !== 'function' || real.prototype === undefined || !FACTORY.test(String(key)))
    return replacement;
  const wrapper = wrappers.get(replacement) ?? wrap(replacement as Callable);
  wrappers.set(replacement, wrapper);
  return wrapper;
}

function wrap(callee: Callable): Callable {
  function factory(this: unknown, ...given: unknown[]): unknown {
    return callee.apply(this, given);
  }
  return Object.defineProperties(factory, Object.getOwnPropertyDescriptors(callee));
}
