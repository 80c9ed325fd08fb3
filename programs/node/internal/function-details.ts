/** Unwrapped: these are no changes of a program, for `isolation/` to undo. */
const { defineProperty } = Reflect;

/** What has them already: most functions are the same ones for all programs. */
const detailed = new WeakSet<object>();

/**
 * Gives the functions and classes of a simulated module the name and the number of parameters that Node's own have, and lists methods
 * where Node does: libraries that wrap functions look at them. What is Node's own stays as it is.
 */
export function withDetailsOf<M>(own: unknown, simulated: M): M {
  if (!isObject(own) || !isObject(simulated) || (own as unknown) === simulated) return simulated;
  if ('promises' in simulated) withDetailsOf(Reflect.get(own, 'promises'), simulated.promises);
  for (const key of Reflect.ownKeys(simulated)) {
    const [real, made] = [own, simulated].map((module) => valueOf(module, key));
    const isFree = Reflect.getOwnPropertyDescriptor(simulated, key)?.configurable === true;
    if (made !== undefined && isFree && key in own) defineProperty(simulated, key, likeOwn(own, key, made));
    if (typeof real !== 'function' || typeof made !== 'function') continue;
    if (real === made || detailed.has(made)) continue;
    detailed.add(made);
    describe(made, real);
    if (isObject(real.prototype) && isObject(made.prototype)) describeMethods(made.prototype, real.prototype);
  }
  return simulated;
}

/**
 * A property of this value in the form that it has in Node, where it may be read by a getter, or not be listed. `isReplaceable`: whether
 * that getter stays. Others with a setter go when they are first read.
 */
export function likeOwn(
  own: object,
  key: PropertyKey,
  value: unknown,
  isReplaceable = false,
): PropertyDescriptor {
  const form = Reflect.getOwnPropertyDescriptor(own, key);
  const { enumerable = false, configurable = true } = form ?? {};
  const isRead = form?.get !== undefined && (form.set === undefined || isReplaceable);
  if (!isRead) return { value, writable: form?.writable ?? true, enumerable, configurable };
  let current = value;
  const get = Object.defineProperty(() => current, 'name', { value: form.get?.name });
  if (form.set === undefined) return { get, enumerable, configurable };
  const set = (next: unknown): void => {
    current = next;
  };
  return { get, set, enumerable, configurable };
}

function isObject(value: unknown): value is object {
  return (typeof value === 'object' && value !== null) || typeof value === 'function';
}

/** Without a call of a getter. */
function valueOf(owner: object, key: PropertyKey): unknown {
  return Reflect.getOwnPropertyDescriptor(owner, key)?.value;
}

function describe(made: object, real: object): void {
  for (const key of ['name', 'length']) {
    const value = valueOf(real, key);
    // Stacks name functions by it: those of Node without a name have one there from where they stand.
    if (value !== '') defineProperty(made, key, { value, configurable: true });
  }
}

function describeMethods(made: object, real: object): void {
  for (const key of Reflect.ownKeys(made)) {
    const property = Reflect.getOwnPropertyDescriptor(real, key);
    if (property === undefined || key === 'constructor') continue;
    const [method, own] = [valueOf(made, key), property.value as unknown];
    if (method === own) continue;
    defineProperty(made, key, { enumerable: property.enumerable === true });
    if (typeof method === 'function' && typeof own === 'function') describe(method, own);
  }
}
