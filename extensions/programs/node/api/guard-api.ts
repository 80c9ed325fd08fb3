import { isRunning } from '../../runtime/current.ts';
import { unsupported, unsupportedFunction, withUnsupportedStubs } from '../unsupported/unsupported.ts';
import { API_TABLE, isOfLanguage, tableRoots, treatmentsOf } from './api-table.ts';
import { watchMissingMember } from './missing-members.ts';
import {
  RealApi,
  findUnexported,
  isObject,
  keyOf,
  objectAt,
  qualifiedName,
  realRoot,
  rootOf,
} from './real-api.ts';
import type { Member } from './real-api.ts';
import { framesOutside } from '../internal/call-sites.ts';
import { simulatedUnexported } from './unexported-classes.ts';

type Callable = (...given: unknown[]) => unknown;

const NEWER_HINT = `Node ${process.version} has it, but this version of Lockstep does not know it. Update Lockstep, or do without it.`;
const REFUSED_HINT = 'docs/reference/node-api.md lists what is refused.';

/** The modules that warn when they are loaded or take long to load, and the classes that must be awaited. */
const COMPARED_LATER = ['http2', 'punycode', 'sqlite', 'unexported'];

/** Programs never get Node's own `process` or global object, and the simulator's libraries add members to both. */
const NEVER_SHARED = ['globalThis', 'process'];

/** The original `Reflect.defineProperty`, which the isolation does not take for a program's change. */
const { defineProperty } = Reflect;

const realApi = new RealApi();

/** The members of each compared module that programs must not use: the refused and the unlisted ones. */
const forbidden = new Map<string, readonly Member[]>();

function compare(roots: readonly string[]): void {
  const members = realApi.membersOf(roots).filter(({ treatment }) => (treatment ?? 'refused') === 'refused');
  for (const root of roots)
    forbidden.set(
      root,
      members.filter(({ path }) => rootOf(path) === root),
    );
  for (const member of members)
    if (member.treatment === null && !NEVER_SHARED.includes(member.path))
      guardShared(member.owner, member.key, qualifiedName(member));
}

/**
 * Compares the running Node with the table, once. Call it before a program starts: it changes objects that programs
 * share, and the isolation would undo that.
 */
export function guardRealApi(): void {
  if (forbidden.size > 0) return;
  compare(tableRoots().filter((root) => !COMPARED_LATER.includes(root)));
}

/** Guards the classes that no module exports. Call it before a run, because it waits for the real machine. */
export async function guardUnexported(): Promise<void> {
  if (forbidden.has('unexported')) return;
  await findUnexported();
  withApiGuards('unexported', simulatedUnexported());
}

/**
 * Makes a program's module, or its global object, agree with the table and with the running Node: what is refused or
 * unlisted cannot be used, and what this version of Node lacks is gone.
 */
export function withApiGuards<M>(root: string, simulated: M): M {
  if (!(root in API_TABLE) || !isObject(simulated)) return simulated;
  guardRealApi();
  if (!forbidden.has(root)) compare([root]);
  for (const member of forbidden.get(root) ?? []) {
    const object = objectAt(member.path, simulated);
    if (object !== null) guardSimulated(object, member);
  }
  for (const { path, key } of lackedBy(root)) Reflect.deleteProperty(objectAt(path, simulated) ?? {}, key);
  return simulated;
}

type Place = Pick<Member, 'path' | 'key'>;

/** Matches the members that Node has only on some systems, in some processes or with some options. */
const DEPENDS_ON_HOST =
  /^(?:process\.(?:send|disconnect|connected|channel|mainModule|\w+Deprecation|\w+ProcessWarnings|(?:get|set|init)e?(?:[ug]id|groups))|cluster\.\w+)$/;

const lacked = new Map<string, readonly Place[]>();

/** The members that only other versions of Node have. */
function lackedBy(root: string): readonly Place[] {
  let places = lacked.get(root);
  if (places === undefined) {
    const paths = Object.keys(API_TABLE).filter((path) => rootOf(path) === root && !isOfLanguage(path));
    places = paths.flatMap((path) => {
      const real = objectAt(path, realRoot(root));
      const keys = [...treatmentsOf(path).keys()]
        .filter((name) => !DEPENDS_ON_HOST.test(`${path}.${name}`))
        .map(keyOf);
      return keys.flatMap((key) => (real === null || key in real ? [] : [{ path, key }]));
    });
    lacked.set(root, places);
  }
  return places;
}

function guardSimulated(object: object, member: Member): void {
  const { key, owner, treatment } = member;
  const api = qualifiedName(member);
  if (!(key in object)) {
    watchMissingMember(object, member, treatment === null ? NEWER_HINT : REFUSED_HINT);
    return;
  }
  // A refused member that is present is a stub already, and `guardShared` has handled Node's own objects.
  if (treatment !== null || object === owner || !Object.hasOwn(object, key)) return;
  const real: unknown = Reflect.get(object, key);
  if (!isObject(real)) return;
  const stub = withUnsupportedStubs(api, real, NEWER_HINT);
  const value = typeof real === 'function' ? withStatics(unsupportedFunction(api, NEWER_HINT), stub) : stub;
  defineProperty(object, key, { value, writable: true });
}

function withStatics(callee: object, statics: object): object {
  for (const [key, value] of Object.entries(statics)) if (!(key in callee)) Reflect.set(callee, key, value);
  return callee;
}

/** How deep the members of an unlisted object are guarded. */
const MAX_DEPTH = 2;

/** Makes a member of one of Node's own objects refuse programs. It keeps working for Node and the simulator. */
function guardShared(owner: object, key: string | symbol, api: string, depth = 0): void {
  const property = Reflect.getOwnPropertyDescriptor(owner, key) ?? {};
  const get: unknown = Reflect.get(property, 'get');
  // On a prototype, a getter is the API. Elsewhere it only loads the value, and copying a module reads it.
  if (typeof get === 'function' && Object.hasOwn(owner, 'constructor')) {
    defineProperty(owner, key, { get: refusingPrograms(get as Callable, api) });
    return;
  }
  const value: unknown = Reflect.get(owner, key);
  if (typeof value === 'function')
    defineProperty(owner, key, { value: refusingPrograms(value as Callable, api), writable: true });
  if (!isObject(value) || depth === MAX_DEPTH || realApi.has(value)) return;
  for (const name of Object.getOwnPropertyNames(value))
    if (!(name in Function)) guardShared(value, name, `${api}.${name}`, depth + 1);
}

function refusingPrograms(real: Callable, api: string): Callable {
  const apply = (target: Callable, self: unknown, given: unknown[]): unknown => {
    if (isCalledByProgram(apply)) unsupported(api, NEWER_HINT, apply);
    return Reflect.apply(target, self, given);
  };
  const construct = (target: Callable, given: unknown[], type: unknown): object => {
    if (isCalledByProgram(construct)) unsupported(api, NEWER_HINT, construct);
    return Reflect.construct(target, given, type as Callable) as object;
  };
  return new Proxy(real, { apply, construct });
}

/** Whether a program has called a function, rather than Node's own code on the way to a listed member's result. */
function isCalledByProgram(callee: (...given: never[]) => unknown): boolean {
  if (!isRunning()) return false;
  const file = framesOutside(callee, 1)[0]?.getFileName() ?? '';
  return !file.startsWith('node:') || CALLS_BACK.test(file);
}

/** Matches Node's modules that call what a program passes to them, as `util.promisify` and `nextTick` do. */
const CALLS_BACK = /^node:(?:events|util|internal\/(?:util|process\/task_queues))$/;
