import { types } from 'node:util';
import { promiseHooks } from 'node:v8';
import { contexts } from '../context.ts';
import { Closures } from './closures.ts';

/** Only this many values, and this many functions, are followed before each request's experiments. */
const MAX_VALUES = 50_000;
const MAX_FUNCTIONS = 300;
const MAX_HANDLERS = 100;
const SHUTDOWN_EVENTS = ['SIGTERM', 'SIGINT', 'SIGHUP', 'SIGUSR2', 'beforeExit', 'exit', 'disconnect'];

type Fields = ReadonlyMap<string, unknown>;

/** What has been reached from some functions: the fields of records, the entries of arrays, and the variables of functions. */
interface Snapshot {
  readonly records: Map<object, Fields>;
  readonly arrays: Map<unknown[], readonly unknown[]>;
  readonly variables: Map<object, Fields>;
}

const emptySnapshot = (): Snapshot => ({ records: new Map(), arrays: new Map(), variables: new Map() });

/** Whether a value is an array or an object literal, in whichever realm. */
export function isPlain(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  return Array.isArray(value) || Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value) === null;
}

/** A flag, a null or an instance may stand for a lock or a connection, whose state cannot be put back with it. */
const isData = (value: unknown): boolean =>
  ['number', 'bigint', 'string'].includes(typeof value) || types.isDate(value) || isPlain(value);

const isSame = (array: readonly unknown[], entries: readonly unknown[]): boolean =>
  array.length === entries.length && entries.every((entry, at) => Object.is(entry, array[at]));

function hasGrown(before: unknown, after: unknown): boolean {
  if (typeof before === 'number' && typeof after === 'number') return after > before;
  return (
    typeof before === 'string' && typeof after === 'string' && after !== before && after.startsWith(before)
  );
}

/** Returns the enumerable properties of an object. It calls no getter, and gives that function as the value. */
function fieldsOf(record: object): Fields {
  return new Map(
    Object.keys(record).map((name) => {
      const field: { value?: unknown; get?: unknown } = Object.getOwnPropertyDescriptor(record, name) ?? {};
      return [name, field.get ?? field.value];
    }),
  );
}

/**
 * Undoes what experiments do to the data in the user's _records_: object literals and instances of the user's classes,
 * such as a cache that is saved in a file, or the usage that each customer is to be billed for.
 *
 * An assignment cannot be intercepted, so the records are saved beforehand. They are found through the variables of the
 * functions that may change or send them: handlers of requests, callbacks of timers, and listeners for the shutdown.
 */
export class UndoneRecords {
  private readonly closures = new Closures();
  private handlers: readonly unknown[] = [];
  private saved = emptySnapshot();
  /** The variables that the shutdown may read. */
  private readAtShutdown: Snapshot['variables'] = new Map();
  /** Whether a request of the tests has gone on during the experiments, so that a change may be the end of its job. */
  private hasMovedOn = false;
  private stopWatching = (): void => undefined;

  /** Remembers the functions that have handled a request of the tests. */
  addHandlers(handlers: readonly unknown[]): void {
    this.handlers = [...new Set([...handlers, ...this.handlers])].slice(0, MAX_HANDLERS);
  }

  /** `roots` are further functions and maps that lead to records. */
  beginExperiments(roots: readonly unknown[]): void {
    this.stopWatching();
    this.saved = emptySnapshot();
    this.save(SHUTDOWN_EVENTS.flatMap((event) => process.listeners(event as NodeJS.Signals)));
    this.readAtShutdown = new Map(this.saved.variables);
    this.save([...this.handlers.flatMap((handler) => this.unwrap(handler)), ...roots]);
    this.hasMovedOn = false;
    this.stopWatching = promiseHooks.onSettled(() => {
      this.hasMovedOn ||= contexts.getStore()?.isCopy === false;
    }) as () => void;
  }

  /** Puts the data back. Returns whether the shutdown reads a variable that has grown, which cannot be assigned. */
  endExperiments(): boolean {
    this.stopWatching();
    this.stopWatching = () => undefined;
    for (const [record, fields] of this.saved.records) this.restore(record, fields);
    // A record may have got back an array that a flush had replaced, with the entry of a single copy in it.
    for (const [array, entries] of this.hasMovedOn ? [] : this.saved.arrays)
      if (array.every(isData) && !isSame(array, entries))
        Object.assign(array, entries, { length: entries.length });
    const hasLeftovers = [...this.readAtShutdown].some(([code, before]) =>
      [...this.closures.variablesOf(code)].some(([name, value]) => hasGrown(before.get(name), value)),
    );
    this.saved = emptySnapshot();
    this.readAtShutdown.clear();
    return hasLeftovers;
  }

  /** A package may have wrapped the user's handler, as for the errors of an async function. */
  private unwrap(handler: unknown): readonly unknown[] {
    if (typeof handler !== 'function' || this.closures.isUsers(handler)) return [handler];
    return [...this.closures.variablesOf(handler).values()].filter((each) => typeof each === 'function');
  }

  private save(roots: readonly unknown[]): void {
    const values = new Set(roots);
    for (const value of values)
      for (const inner of this.visit(value)) {
        if (values.size >= MAX_VALUES) break;
        if (Object(inner) === inner) values.add(inner);
      }
  }

  /** Saves a value if it is the user's record or function, and returns the values to which it leads. */
  private visit(value: unknown): Iterable<unknown> {
    const { records, arrays, variables } = this.saved;
    if (Object(value) !== value || types.isProxy(value) || value === process.env || value === globalThis)
      return [];
    const object = value as object;
    if (records.has(object) || variables.has(object)) return [];
    if (typeof value === 'function') {
      if (variables.size >= MAX_FUNCTIONS || !this.closures.isUsers(value)) return [];
      const named = this.closures.variablesOf(value);
      variables.set(value, named);
      return named.values();
    }
    if (Array.isArray(value) && isPlain(Object.getPrototypeOf(value))) {
      const entries = value.slice(0, MAX_VALUES) as unknown[];
      if (entries.length === value.length && entries.every(isData) && !Object.isSealed(value))
        arrays.set(value, entries);
      return entries;
    }
    if (types.isMap(value)) return Map.prototype.values.call(value);
    if (types.isModuleNamespaceObject(value)) return initializedExports(object);
    const classes = classesOf(object);
    // The invariants of a package's class are unknown, also in a subclass.
    if (!classes.every((each) => typeof each === 'function' && this.closures.isUsers(each))) return [];
    const fields = fieldsOf(object);
    const isOfPackage = (field: unknown): boolean =>
      typeof field === 'function' && !this.closures.isUsers(field);
    // An object literal with a package's function is that package's state or exports.
    if (classes.length === 0 && [...fields.values()].some(isOfPackage)) return [];
    records.set(object, fields);
    return [...classes, ...fields.values()];
  }

  private restore(record: object, before: Fields): void {
    const after = fieldsOf(record);
    for (const [name, value] of before) {
      const current = after.get(name);
      const isUndone = this.hasMovedOn
        ? hasGrown(value, current)
        : isData(value) && (!after.has(name) || isData(current));
      if (isUndone && !Object.is(value, current)) Reflect.set(record, name, value);
    }
    if (this.hasMovedOn) return;
    for (const [name, value] of after)
      if (!before.has(name) && (isData(value) || typeof value === 'boolean'))
        Reflect.deleteProperty(record, name);
  }
}

/** Returns the class of an object and its base classes, apart from `Object`. */
function classesOf(object: object): readonly unknown[] {
  const prototype = Reflect.getPrototypeOf(object);
  if (prototype === null || Reflect.getPrototypeOf(prototype) === null) return [];
  return [Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value, ...classesOf(prototype)];
}

function initializedExports(namespace: object): readonly unknown[] {
  try {
    return Object.values(namespace);
  } catch {
    // The module is still being evaluated.
    return [];
  }
}
