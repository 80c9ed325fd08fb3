type Builtin = (...args: unknown[]) => unknown;

/** Replaces a static function of `Object` or `Reflect`. */
export function wrap(owner: object, name: string, wrapper: (real: Builtin) => Builtin): void {
  // Libraries check that these are native, and a bound function passes for that.
  const value = wrapper(Reflect.get(owner, name) as Builtin).bind(undefined);
  Reflect.set(owner, name, Object.defineProperty(value, 'name', { value: name }));
}
