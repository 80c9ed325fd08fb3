/** The functions that undo each sabotage. */
const repairs: (() => void)[] = [];

/**
 * Replaces a method of one of the simulator's classes, to plant a bug in it. The replacement receives the
 * object, the original method and the arguments. {@link repair} restores all methods.
 */
export function sabotage<Self extends object, Args extends unknown[], Result>(
  prototype: object,
  method: string,
  replacement: (self: Self, original: (...args: Args) => Result, ...args: Args) => Result,
): void {
  const was: unknown = Reflect.get(prototype, method);
  if (typeof was !== 'function') throw new Error(`there is no method ${method}`);
  const define = (value: unknown): void => {
    Object.defineProperty(prototype, method, { value, configurable: true, writable: true });
  };
  define(function (this: Self, ...args: Args): Result {
    return replacement(this, (...given) => Reflect.apply(was, this, given) as Result, ...args);
  });
  repairs.push(() => {
    define(was);
  });
}

/** Undoes every {@link sabotage}. */
export function repair(): void {
  for (let undo = repairs.pop(); undo !== undefined; undo = repairs.pop()) undo();
}
