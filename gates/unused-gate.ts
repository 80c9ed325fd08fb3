import * as vitest from 'vitest';

/**
 * Returns the options of a gate, and fails the current test if it ends without having read them. Such a test has run
 * nothing. `call` is the expression that has made them.
 */
export function mustBeUsed<G extends object>(options: G, call: string): G {
  const unused = new Error(`${call} only describes a gate, so nothing was tested: write gate(${call})`);
  let isUsed = false;
  try {
    vitest.onTestFinished(() => {
      if (!isUsed) throw unused;
    });
  } catch {
    // Outside a test, any later test may use them.
    return options;
  }
  return new Proxy(options, {
    get(target, key): unknown {
      isUsed ||= Object.hasOwn(target, key);
      return Reflect.get(target, key);
    },
  });
}
