import { EventEmitter } from 'node:events';
import { types } from 'node:util';
import vm from 'node:vm';
import { contexts } from '../context.ts';
import { patch } from '../patch.ts';
import type { AnyFunction } from '../patch.ts';
import { callerFiles, isUserFile } from '../stacks.ts';

type Collection = unknown[] | Map<unknown, unknown> | Set<unknown>;

/** The methods that add or remove entries, by the name of their class. */
const MUTATORS = {
  Array: ['push', 'unshift', 'pop', 'shift', 'splice'],
  Map: ['set', 'delete', 'clear'],
  Set: ['add', 'delete', 'clear'],
};
const PROTOTYPES = `({ ${Object.keys(MUTATORS)
  .map((name) => `${name}: ${name}.prototype`)
  .join()} })`;
/** This many frames reach the caller of a method, below the agent's own. */
const CALLER_FRAMES = 6;
const MAX_USER_MAPS = 200;

/** What is known of a collection that has been changed since the start of a request of the tests. */
interface Changes {
  /** The id of the first request that has changed it. */
  request: number | undefined;
  /** Its entries before the first change during the experiments. */
  entries: readonly unknown[] | null;
  /** The file of the code that has first changed it for a copy after another request had. */
  sharedBy: string | null;
  /** Whether a request of the tests has changed it during the experiments, as when one of its jobs has ended. */
  hasMovedOn: boolean;
}

/** The files whose code has changed shared collections for the copies of requests. */
export interface ChangingFiles {
  /** The user's files. Their collections have been put back. */
  readonly restored: readonly string[];
  /** The files of packages whose arrays have grown. They stay so, because their invariants are unknown. */
  readonly grown: readonly string[];
}

const entriesOf = (collection: Collection): readonly unknown[] =>
  types.isMap(collection) || types.isSet(collection)
    ? [...(collection as Iterable<unknown>)]
    : (Array.prototype.slice.call(collection) as unknown[]);

/**
 * Undoes what experiments do to the arrays, maps and sets that the user's code shares between requests, such as a queue
 * of payments that is sent later.
 *
 * A collection is _shared_ once two requests have changed it. Any other was either built by one request, and must stay
 * as that request has left it, or is garbage. The methods are replaced only from the start of a watched request to the
 * end of its experiments, because that slows them down.
 */
export class UndoneCollections {
  /** The prototypes of the main realm, and of the last one that a test runner such as Jest has created. */
  private realms = [vm.runInThisContext(PROTOTYPES) as Record<string, object>];
  private restoreMethods: (() => void)[] = [];
  private changes = new WeakMap<object, Changes>();
  private readonly shared: Collection[] = [];
  /** The maps that the user's code has changed for requests of the tests. Their values may be changed in place. */
  private userMaps: WeakRef<Map<unknown, unknown>>[] = [];
  /** The calls of `start` without a `stop`. */
  private users = 0;
  private isExperimenting = false;
  private isInside = false;

  install(): void {
    patch(vm, 'createContext', (_self, args, create) => {
      const context = create(...args) as vm.Context;
      if (callerFiles(CALLER_FRAMES).some((file) => /jest-environment|\/vitest\//.test(file)))
        this.realms = [
          ...this.realms.slice(0, 1),
          vm.runInContext(PROTOTYPES, context) as Record<string, object>,
        ];
      return context;
    });
  }

  /** Watches the collections until `stop` has been called as often. */
  start(): void {
    this.users += 1;
    if (this.users > 1) return;
    this.restoreMethods = this.realms.flatMap((realm) =>
      Object.entries(MUTATORS).flatMap(([kind, names]) =>
        names.map((name) => this.watch(realm[kind] ?? {}, name)),
      ),
    );
  }

  stop(): void {
    this.users -= 1;
    if (this.users > 0) return;
    for (const restore of this.restoreMethods) restore();
    this.changes = new WeakMap();
  }

  /** Returns the maps that the user's code has changed for requests of the tests. */
  recentMaps(): readonly unknown[] {
    const maps = [...new Set(this.userMaps.flatMap((map) => map.deref() ?? []))].slice(-MAX_USER_MAPS);
    this.userMaps = maps.map((map) => new WeakRef(map));
    return maps;
  }

  beginExperiments(): void {
    this.start();
    this.isExperimenting = true;
  }

  /** Puts back the entries of the user's shared collections. */
  endExperiments(): ChangingFiles {
    const [restored, grown]: [string[], string[]] = [[], []];
    this.isExperimenting = false;
    this.isInside = true;
    for (const collection of this.shared.splice(0)) {
      const { entries = null, sharedBy = null, hasMovedOn = false } = this.changes.get(collection) ?? {};
      if (entries === null || sharedBy === null) continue;
      // A pool may have replaced a connection that a fault has broken.
      if (holdsResources(entries) || holdsResources(entriesOf(collection))) continue;
      if (isUserFile(sharedBy)) {
        refill(collection, hasMovedOn ? remaining(collection, entries) : entries);
        restored.push(sharedBy);
      } else if (Array.isArray(collection) && hasGained(collection, entries)) grown.push(sharedBy);
    }
    this.changes = new WeakMap();
    this.isInside = false;
    this.stop();
    return { restored, grown };
  }

  /** Replaces a method, and returns the function that puts it back. */
  private watch(prototype: object, name: string): () => void {
    const original = Reflect.get(prototype, name) as AnyFunction;
    const beforeChange = (collection: unknown): void => this.beforeChange(collection);
    function watched(this: unknown, ...args: unknown[]): unknown {
      beforeChange(this);
      return Reflect.apply(original, this, args);
    }
    Reflect.set(prototype, name, watched);
    return () => void (Reflect.get(prototype, name) === watched && Reflect.set(prototype, name, original));
  }

  private beforeChange(target: unknown): void {
    if (this.isInside || typeof target !== 'object' || target === null) return;
    const context = contexts.getStore();
    if (context === undefined && !this.isExperimenting) return;
    const collection = target as Collection;
    this.isInside = true;
    try {
      let changes = this.changes.get(collection);
      if (changes === undefined)
        this.changes.set(
          collection,
          (changes = { request: undefined, entries: null, sharedBy: null, hasMovedOn: false }),
        );
      const isNewMap = changes.request === undefined && context?.isCopy === false && types.isMap(collection);
      if (isNewMap && isUserFile(callerFiles(CALLER_FRAMES)[0] ?? ''))
        this.userMaps.push(new WeakRef(collection));
      changes.request ??= context?.id;
      if (!this.isExperimenting) return;
      changes.entries ??= entriesOf(collection);
      changes.hasMovedOn ||= context?.isCopy === false;
      if (changes.sharedBy !== null || context?.isCopy !== true || context.id === changes.request) return;
      changes.sharedBy = callerFiles(CALLER_FRAMES)[0] ?? '';
      this.shared.push(collection);
    } finally {
      this.isInside = false;
    }
  }
}

function holdsResources(entries: readonly unknown[]): boolean {
  return entries.flat().some((entry) => entry instanceof EventEmitter);
}

function hasGained(array: readonly unknown[], entries: readonly unknown[]): boolean {
  const earlier = new Set(entries);
  return array.length > entries.length || array.some((entry) => !earlier.has(entry));
}

/** Returns those of a collection's earlier entries that it still has. */
function remaining(collection: Collection, entries: readonly unknown[]): readonly unknown[] {
  const keyOf = (entry: unknown): unknown => (types.isMap(collection) ? (entry as unknown[])[0] : entry);
  const keys = new Set(entriesOf(collection).map(keyOf));
  return entries.filter((entry) => keys.has(keyOf(entry)));
}

/** It uses the built-in methods, because those of a subclass may do more. */
function refill(collection: Collection, entries: readonly unknown[]): void {
  if (types.isMap(collection)) {
    Map.prototype.clear.call(collection);
    for (const entry of entries) Map.prototype.set.apply(collection, entry as [unknown, unknown]);
  } else if (types.isSet(collection)) {
    Set.prototype.clear.call(collection);
    for (const entry of entries) Set.prototype.add.call(collection, entry);
  } else Reflect.set(Object.assign(collection, entries), 'length', entries.length);
}
