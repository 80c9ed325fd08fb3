import { Interface, createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import { currentProgramOrNull } from '../current.ts';

/** The prototype that the `Interface` classes of `node:readline` and `node:readline/promises` share. */
const SHARED_PROTOTYPE = Object.getPrototypeOf(Interface.prototype) as object;

/**
 * The key under which a `readline` interface stores the real time of a carriage return, or 0 if the last
 * character was not one.
 */
const SAW_RETURN_AT = findSawReturnAtSymbol();

/**
 * For each `readline` interface, the time of its last carriage return on the program's clock, or null if the
 * last character was not one.
 */
const seenAt = new WeakMap<object, number | null>();

/**
 * Makes `readline` measure `crlfDelay` on the virtual clock while programs run. Otherwise the speed of the real
 * machine would decide whether a split CRLF is one line end or two. Returns a function that undoes the patch.
 */
export function useVirtualReadlineClock(): () => void {
  const now = (): number => currentProgramOrNull()?.kernel.milliseconds ?? Date.now();
  Object.defineProperty(SHARED_PROTOTYPE, SAW_RETURN_AT, {
    configurable: true,
    set(this: object, at: number) {
      seenAt.set(this, at === 0 ? null : now());
    },
    get(this: { readonly crlfDelay: number }) {
      const at = seenAt.get(this) ?? null;
      if (at === null) return 0;
      // Node subtracts this value from the real time, so an infinite value decides its comparison regardless
      // of the real clock.
      return now() - at <= this.crlfDelay ? Infinity : -Infinity;
    },
  });
  return () => void Reflect.deleteProperty(SHARED_PROTOTYPE, SAW_RETURN_AT);
}

function findSawReturnAtSymbol(): symbol {
  const lines = createInterface({ input: new PassThrough() });
  lines.close();
  return (
    Object.getOwnPropertySymbols(lines).find(({ description }) => description === '_sawReturnAt') ??
    Symbol('unknown')
  );
}
