type Class = abstract new (...given: never[]) => object;

/**
 * Makes a simulated class callable without `new`, as Node's own constructors are. This includes initializing
 * an existing object, as in `net.Server.call(this)` after `util.inherits`. `lowest` is the class in the
 * inheritance chain of `wrapped` that directly extends a constructor of Node.
 */
export function makeCallable<C extends Class>(wrapped: C, lowest: Class = wrapped): C {
  const simulated = new Proxy(wrapped, {
    apply(target, self: unknown, given) {
      if (self instanceof target) {
        const real = Object.getPrototypeOf(lowest) as () => void;
        // Replaces the base constructor for one `super` call, which adopts the returned object as `this`.
        const adopt = function (...values: unknown[]): object {
          Object.setPrototypeOf(lowest, real);
          Reflect.apply(real, self, values as []);
          return self;
        };
        Object.setPrototypeOf(lowest, adopt);
      }
      return Reflect.construct(target, given) as unknown;
    },
  });
  Object.defineProperty(wrapped.prototype, 'constructor', {
    value: simulated,
    writable: true,
    configurable: true,
  });
  return simulated;
}
