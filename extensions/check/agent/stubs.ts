import { liveContext } from './context.ts';

/** For each stub and request line, what the stub has given to the last such request of the tests, in order. */
const served = new WeakMap<object, Map<string, unknown[]>>();

/**
 * Uses a stub whose state changes with each use, as when it serves only one call. The copy of a request gets what the
 * original got, and leaves the state alone.
 */
export function useStub(stub: object, use: () => unknown): unknown {
  const context = liveContext();
  if (context === undefined) return use();
  const { line, stubUses, isCopy } = context;
  const count = stubUses.get(stub) ?? 0;
  const byLine = served.get(stub) ?? new Map<string, unknown[]>();
  const values = byLine.get(line) ?? [];
  stubUses.set(stub, count + 1);
  if (isCopy) return count < values.length ? values[count] : use();
  const value = use();
  values.splice(count, Infinity, value);
  served.set(stub, byLine.set(line, values));
  return value;
}
