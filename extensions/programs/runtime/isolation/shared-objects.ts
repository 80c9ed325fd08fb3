import { EventEmitter } from 'node:events';

/** A property that differs from its snapshot. An undefined descriptor stands for a missing property. */
export interface PropertyChange {
  readonly target: object;
  readonly key: PropertyKey;
  readonly before: PropertyDescriptor | undefined;
  readonly after: PropertyDescriptor | undefined;
}

/**
 * Returns whether Lockstep itself sets this property while programs run, in `patches/` or in `node:domain`.
 */
function isManaged(target: object, key: PropertyKey): boolean {
  if (target === Error) return key === 'prepareStackTrace' || key === 'stackTraceLimit';
  if (target === EventEmitter) return key === 'init';
  return key === 'constructor' || ((key === 'stream' || key === 'textStream') && target === Blob.prototype);
}

/**
 * Returns whether a property is one of Node's accessors that only store a value. These are compared and
 * restored like data properties.
 */
function isSetting(target: object, key: PropertyKey): boolean {
  return target === EventEmitter && (key === 'defaultMaxListeners' || key === 'captureRejections');
}

/** The key under which an object's prototype is compared and restored like a property. */
const PROTOTYPE = Symbol('[[Prototype]]');

function propertyOf(target: object, key: PropertyKey): PropertyDescriptor {
  if (key === PROTOTYPE) return { value: Reflect.getPrototypeOf(target) };
  if (isSetting(target, key)) return { value: Reflect.get(target, key) as unknown, writable: true };
  return Reflect.getOwnPropertyDescriptor(target, key) ?? {};
}

function setProperty(target: object, key: PropertyKey, property: PropertyDescriptor | undefined): boolean {
  if (property === undefined) return Reflect.deleteProperty(target, key);
  if (key === PROTOTYPE) return Reflect.setPrototypeOf(target, property.value as object | null);
  return isSetting(target, key)
    ? Reflect.set(target, key, property.value)
    : defineProperty(target, key, property);
}

/** The own properties of an object, as they were last seen. */
class Snapshot {
  /**
   * Whether the object must be compared property by property at the next update, because one of its accessors
   * may have changed. The usual quick comparison would not notice that.
   */
  isSuspect = false;
  private readonly target: object;
  /** The number of the target's own keys, including the managed ones, which `properties` leaves out. */
  private count = 0;
  private readonly properties = new Map<PropertyKey, PropertyDescriptor>();

  constructor(target: object) {
    this.target = target;
    this.read();
  }

  /** Returns the changes since the last snapshot, and takes a new one. */
  update(): readonly PropertyChange[] {
    if (!this.isSuspect && this.looksUnchanged()) return [];
    const { target } = this;
    const old = new Map(this.properties);
    this.read();
    return [...new Set([...old.keys(), ...this.properties.keys()])]
      .map((key) => ({ target, key, before: old.get(key), after: this.properties.get(key) }))
      .filter(({ before, after }) => !isSame(before, after));
  }

  /** Changes the property and its snapshot. */
  set(key: PropertyKey, property: PropertyDescriptor | undefined): void {
    const { target, properties } = this;
    if (!setProperty(target, key, property)) return;
    this.count += Number(property !== undefined) - Number(properties.has(key));
    if (property) properties.set(key, property);
    else properties.delete(key);
  }

  private read(): void {
    const { target } = this;
    const keys = Reflect.ownKeys(target);
    this.count = keys.length;
    this.isSuspect = false;
    this.properties.clear();
    for (const key of [...keys, PROTOTYPE])
      if (!isManaged(target, key)) this.properties.set(key, propertyOf(target, key));
  }

  /** The quick comparison: it checks only the prototype, the number of keys and the values of writable data properties. */
  private looksUnchanged(): boolean {
    const target = this.target as Record<PropertyKey, unknown>;
    if (Reflect.ownKeys(target).length !== this.count) return false;
    if (Reflect.getPrototypeOf(target) !== this.properties.get(PROTOTYPE)?.value) return false;
    for (const [key, { value, writable }] of this.properties)
      if (writable === true && !Object.is(target[key], value)) return false;
    return true;
  }
}

/** The original `Reflect.defineProperty`, saved before `builtin-changes.ts` wraps it. */
const { defineProperty } = Reflect;

function isSame(a: PropertyDescriptor | undefined, b: PropertyDescriptor | undefined): boolean {
  if (a === undefined || b === undefined) return a === b;
  return (['value', 'get', 'set'] as const).every((part) =>
    Object.is(Reflect.get(a, part), Reflect.get(b, part)),
  );
}

/** Objects that all programs of the process share, with snapshots by which changes to them are found and undone. */
export class SharedObjects {
  private readonly snapshots = new Map<object, Snapshot>();

  /**
   * Starts watching an object for changes. For a class, the prototype chain of its instances is watched too.
   */
  watch(value: unknown): void {
    const isObject = typeof value === 'function' || (typeof value === 'object' && value !== null);
    if (!isObject || this.snapshots.has(value)) return;
    this.snapshots.set(value, new Snapshot(value));
    if (typeof value !== 'function') return;
    let prototype: unknown = Reflect.get(value, 'prototype');
    // `Function.prototype` is a function.
    for (; Object(prototype) === prototype; prototype = Object.getPrototypeOf(prototype))
      this.watch(prototype);
  }

  has(value: unknown): boolean {
    return this.snapshots.has(value as object);
  }

  /** Makes the next `changes` compare an object in full. Returns false if it is not watched. */
  markSuspect(target: object): boolean {
    const snapshot = this.snapshots.get(target);
    if (snapshot !== undefined) snapshot.isSuspect = true;
    return snapshot !== undefined;
  }

  /** The property changes since the last call. */
  changes(): readonly PropertyChange[] {
    const changes: PropertyChange[] = [];
    for (const snapshot of this.snapshots.values()) changes.push(...snapshot.update());
    return changes;
  }

  /**
   * Reapplies changes, given oldest first. Like `undo`, it updates the snapshots, so `changes` omits them.
   */
  apply(changes: readonly PropertyChange[]): void {
    for (const { target, key, after } of changes) this.snapshots.get(target)?.set(key, after);
  }

  undo(changes: readonly PropertyChange[]): void {
    for (const { target, key, before } of changes.toReversed()) this.snapshots.get(target)?.set(key, before);
  }
}
