import { Interface, createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import { running } from '../current.ts';

/** What both kinds of interface have in common. */
const SHARED = Object.getPrototypeOf(Interface.prototype) as object;

/** Where an interface notes when it has seen a carriage return, by the real clock; 0: the last character was none. */
const FIELD = fieldOfReturn();

/** The same by the clock of its program; null: none. */
const seenAt = new WeakMap<object, number | null>();

/**
 * Has `readline` measure `crlfDelay` on the virtual clock while programs run. Otherwise the speed of the real machine would decide
 * whether a line end that arrives in two pieces is one or two. Returns what undoes it.
 */
export function useVirtualReadlineClock(): () => void {
  const now = (): number => running()?.kernel.milliseconds ?? Date.now();
  Object.defineProperty(SHARED, FIELD, {
    configurable: true,
    set(this: object, at: number) {
      seenAt.set(this, at === 0 ? null : now());
    },
    get(this: { readonly crlfDelay: number }) {
      const at = seenAt.get(this) ?? null;
      if (at === null) return 0;
      // Node subtracts this from the real time: with these, it is always recent, or never.
      return now() - at <= this.crlfDelay ? Infinity : -Infinity;
    },
  });
  return () => void Reflect.deleteProperty(SHARED, FIELD);
}

function fieldOfReturn(): symbol {
  const lines = createInterface({ input: new PassThrough() });
  lines.close();
  return (
    Object.getOwnPropertySymbols(lines).find(({ description }) => description === '_sawReturnAt') ??
    Symbol('unknown')
  );
}
