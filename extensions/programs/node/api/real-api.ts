import { API_TABLE, isOfLanguage, treatmentsOf } from './api-table.ts';
import type { Treatment } from './table/table-types.ts';
import { realUnexported } from './unexported-classes.ts';

/** A public member of the running Node's API. */
export interface Member {
  /** The path in the table of the object that has or inherits the member. */
  readonly path: string;
  readonly key: string | symbol;
  /** The key as the table spells it. */
  readonly name: string;
  /** Node's object that defines the member. */
  readonly owner: object;
  /** Null if the table does not list the member. */
  readonly treatment: Treatment | null;
}

/** The members that every function has. */
const STRUCTURAL = new Set(['arguments', 'caller', 'length', 'name', 'prototype']);

/** The symbols through which syntax calls a method. */
const PROTOCOLS = new Map<symbol, string>([
  [Symbol.iterator, '[Symbol.iterator]'],
  [Symbol.asyncIterator, '[Symbol.asyncIterator]'],
  [Symbol.dispose, '[Symbol.dispose]'],
  [Symbol.asyncDispose, '[Symbol.asyncDispose]'],
]);

/** Matches names such as `Z_FINISH` and `ZSTD_fast`. */
const CONSTANT = /^[A-Z][A-Z\d]*(?:_\w+)?$/;

function isConstant(owner: object, key: string): boolean {
  if (!CONSTANT.test(key)) return false;
  // A getter is not called, because some warn, such as that of `fs.F_OK`.
  const property = Reflect.getOwnPropertyDescriptor(owner, key) ?? {};
  return 'value' in property ? !isObject(property.value) : key.includes('_');
}

/** The name of a public member; null for a private or structural one, and for a constant. */
function publicName(owner: object, key: string | symbol): string | null {
  if (typeof key === 'symbol') return PROTOCOLS.get(key) ?? null;
  const isStructural = key === 'constructor' || (typeof owner === 'function' && STRUCTURAL.has(key));
  return /^[_$]/.test(key) || isStructural || isConstant(owner, key) ? null : key;
}

/** The key of a member that the table lists by this name. */
export function keyOf(name: string): string | symbol {
  return name.startsWith('[') ? ([...PROTOCOLS].find(([, each]) => each === name)?.[0] ?? name) : name;
}

/** Whether a value can have members. */
export function isObject(value: unknown): value is object {
  return (typeof value === 'object' && value !== null) || typeof value === 'function';
}

/** The module, `globalThis` or `unexported`, with which a path starts. */
export function rootOf(path: string): string {
  return path.split('.', 1)[0] as string;
}

/** The object at a path, given the one with which the path starts; null if there is none. */
export function objectAt(path: string, root: unknown): object | null {
  const found = path
    .split('.')
    .slice(1)
    .reduce((owner, key): unknown => (isObject(owner) ? memberOf(owner, key) : null), root);
  return isObject(found) ? found : null;
}

/** Reads a member. A prototype is read by its descriptor, which does not load a class that is loaded on use. */
function memberOf(owner: object, key: string): unknown {
  return key === 'prototype' ? Reflect.getOwnPropertyDescriptor(owner, key)?.value : Reflect.get(owner, key);
}

/** A member's name as programs write it: `fs.Dir.prototype.read`, `Temporal.Now.instant`. */
export function qualifiedName({ path, name }: Pick<Member, 'path' | 'name'>): string {
  return `${path}${name.startsWith('[') ? '' : '.'}${name}`.replace(/^(?:globalThis|unexported)\./, '');
}

/**
 * Lists the members of the running Node. It lists each object once, and so leaves out what an object inherits from
 * another one in the table.
 */
export class RealApi {
  private readonly visited = new Set<object>([Object.prototype, Function.prototype]);

  /** Lists the members of these modules, or of `globalThis`. */
  membersOf(roots: readonly string[]): readonly Member[] {
    const objects = Object.keys(API_TABLE).flatMap((path) => {
      const root = rootOf(path);
      const object = roots.includes(root) ? objectAt(path, realRoot(root)) : null;
      return object === null ? [] : [{ path, object }];
    });
    for (const { object } of objects) this.visited.add(object);
    const members = objects.flatMap(({ path, object }) => this.membersAt(path, object));
    return [...members, ...members.flatMap((member) => this.membersOfBareClass(member))];
  }

  /** Whether an object is among those whose members have been listed. */
  has(object: object): boolean {
    return this.visited.has(object);
  }

  private membersAt(path: string, object: object): readonly Member[] {
    const treatments = treatmentsOf(path);
    const members: Member[] = [];
    for (let owner: object | null = object; owner !== null; owner = Reflect.getPrototypeOf(owner)) {
      if (owner !== object && this.visited.has(owner)) break;
      this.visited.add(owner);
      for (const key of Reflect.ownKeys(owner)) {
        const name = publicName(owner, key);
        if (name === null) continue;
        const treatment = treatments.get(name) ?? null;
        if (treatment === null && isOfLanguage(path) && isPolyfill(owner, key)) continue;
        members.push({ path, key, name, owner, treatment });
      }
    }
    return members;
  }

  /** The table leaves out a class or prototype without members, but a newer Node may add the first one. */
  private membersOfBareClass({ path, key, name, owner, treatment }: Member): readonly Member[] {
    const value: unknown = Reflect.getOwnPropertyDescriptor(owner, key)?.value;
    const isClass = typeof value === 'function' && /^[A-Z]/.test(name);
    if (!isClass || treatment === null || treatment === 'refused') return [];
    return [`${path}.${name}`, `${path}.${name}.prototype`].flatMap((each, at) => {
      const object: unknown = at === 0 ? value : value.prototype;
      return isObject(object) && !this.visited.has(object) ? this.membersAt(each, object) : [];
    });
  }
}

let unexported: object | undefined;

/** Makes the paths that start with `unexported` available. */
export async function findUnexported(): Promise<void> {
  unexported ??= await realUnexported();
}

/** Node's own object with which a path starts: a module, the global object, or its unexported classes. */
export function realRoot(root: string): unknown {
  if (root === 'unexported') return unexported;
  return root === 'globalThis' ? globalThis : process.getBuiltinModule(`node:${root}`);
}

/** Whether a library in the simulator's process, such as `reflect-metadata`, has added a member. */
function isPolyfill(owner: object, key: string | symbol): boolean {
  const property = Reflect.getOwnPropertyDescriptor(owner, key) ?? {};
  const code: unknown = Reflect.get(property, 'get') ?? property.value;
  return typeof code === 'function' && !Function.prototype.toString.call(code).includes('[native code]');
}
