import { inspect } from 'node:util';

const show = (value) => inspect(value, { depth: 4, breakLength: Infinity, compact: true });

/** The parts of an error that do not depend on its stack. */
export const summaryOf = (error) =>
  error instanceof Error ? `${error.name} ${error.code} ${error.message}` : error;

async function outcomeOf(call, given) {
  let how = 'throws';
  try {
    const result = call(...given);
    how = 'rejects';
    return show(await result);
  } catch (error) {
    return `${how} ${summaryOf(error)}`;
  }
}

/** Calls a function with every combination of one value from each column, and prints each outcome. */
export async function printTable(name, call, ...columns) {
  const rows = columns.reduce(
    (all, column) => all.flatMap((row) => column.map((value) => [...row, value])),
    [[]],
  );
  for (const row of rows) console.log(name, show(row), await outcomeOf(call, row));
}

/** Resolves to the arguments of the callback that `call` is given. A synchronous error stays synchronous. */
export function callbackOf(call) {
  let done;
  const called = new Promise((resolve) => (done = resolve));
  call((...given) => done(given.map(summaryOf)));
  return called;
}

/** Resolves to the arguments of the next event of this name. Unlike `events.once`, it ignores `error` events. */
export const eventOf = (emitter, name) => callbackOf((done) => emitter.once(name, done));

/** A property's descriptor, with only the types of its value and accessors. */
export function attributesOf(owner, key) {
  const { value, get, set, ...flags } = Object.getOwnPropertyDescriptor(owner, key) ?? {};
  return [typeof value, typeof get, typeof set, flags];
}

/** Does nothing. */
export function noop() {}

/** One value of each type that argument validation distinguishes. */
export const ANY = [undefined, null, true, 1, 'text', {}, [], noop];
