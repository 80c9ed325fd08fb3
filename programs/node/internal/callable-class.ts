type Class = abstract new (...given: never[]) => object;

/**
 * A class that can be called without `new`, as Node's own can, also with an object of an older kind: `net.Server.call(this)`, after
 * `util.inherits`. `lowest`: the class among its ancestors that extends one of Node, which is a function and can make such an object
 * its own.
 */
export function callable<C extends Class>(made: C, lowest: Class = made): C {
  const simulated = new Proxy(made, {
    apply(target, self: unknown, given) {
      if (self instanceof target) {
        const real = Object.getPrototypeOf(lowest) as () => void;
        // For this one call of `super`, which takes the object that it returns for the new one.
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
  Object.defineProperty(made.prototype, 'constructor', {
    value: simulated,
    writable: true,
    configurable: true,
  });
  return simulated;
}
