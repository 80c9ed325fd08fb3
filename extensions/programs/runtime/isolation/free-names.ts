/**
 * The names that have been added to the real global object in this run, as accessors that forward to the
 * running program's global object.
 */
const freeNames = new Set<string>();

/**
 * The enumerable properties that the real global object had when the run's first program started; null before
 * that.
 */
let realNames: ReadonlySet<string> | null = null;

/**
 * Makes the properties of a program's global object readable as bare names, as in Node, and hides them from other
 * programs. `onChange` is called when the program reassigns one. `currentGlobal` returns the global object of whichever
 * program is running.
 */
export function withFreeNames(
  global: object,
  onChange: (name: string) => void,
  currentGlobal: () => object,
): object {
  realNames ??= new Set(Object.keys(globalThis));
  const notify = (name: string | symbol, succeeded: boolean): boolean => {
    if (typeof name === 'string') onChange(name);
    return succeeded;
  };
  const adopt = (name: string | symbol): void => {
    if (!(name in global) && Object.hasOwn(globalThis, name)) adoptImplicitGlobals(proxy);
  };
  const proxy: object = new Proxy(global, {
    get: (target, name, receiver) => (adopt(name), Reflect.get(target, name, receiver) as unknown),
    has: (target, name) => (adopt(name), Reflect.has(target, name)),
    defineProperty(target, name, descriptor) {
      if (typeof name === 'string' && (!(name in globalThis) || isImplicit(name)))
        defineFreeName(name, currentGlobal);
      return notify(name, Reflect.defineProperty(target, name, descriptor));
    },
    // A setter may handle the assignment, bypassing `defineProperty`.
    set: (target, name, value, receiver) => notify(name, Reflect.set(target, name, value, receiver)),
    deleteProperty: (target, name) => notify(name, Reflect.deleteProperty(target, name)),
  });
  for (const name of ['globalThis', 'global']) Reflect.set(global, name, proxy);
  return proxy;
}

function isImplicit(name: string): boolean {
  return realNames?.has(name) === false && Object.prototype.propertyIsEnumerable.call(globalThis, name);
}

/**
 * Moves implicit globals to the program's own `global`. Non-strict code creates them on the real global
 * object by assigning to undeclared names.
 */
export function adoptImplicitGlobals(global: object): void {
  if (realNames === null) return;
  for (const name of Object.keys(globalThis))
    if (!realNames.has(name)) Reflect.set(global, name, Reflect.get(globalThis, name));
}

function defineFreeName(name: string, own: () => object): void {
  freeNames.add(name);
  Object.defineProperty(globalThis, name, {
    configurable: true,
    enumerable: false,
    get: () => Reflect.get(own(), name) as unknown,
    set: (value: unknown) => Reflect.set(own(), name, value),
  });
}

/** After a run: removes the programs' names from the real global object. */
export function removeFreeNames(): void {
  for (const name of freeNames) Reflect.deleteProperty(globalThis, name);
  freeNames.clear();
  realNames = null;
}
