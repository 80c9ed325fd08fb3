import { basename } from 'node:path';
import { patch } from '../patch.ts';
import type { AnyFunction } from '../patch.ts';
import type { Files } from './files.ts';

/** These packages only compute, talk to a database that is redirected, or build the code before it runs. */
const WRITES_NO_FILES =
  /^(?:bcrypt|argon2|@node-rs\/.*|sodium-native|re2|bufferutil|utf-8-validate|snappy|@napi-rs\/(?:snappy|nice).*|@?msgpackr-extract.*|cpu-features|kerberos|@mongodb-js\/zstd|\.prisma|@?prisma.*|@(?:swc|rollup|rolldown|oxc-\w+|unrs|parcel|tailwindcss|nx)\/.*|lightningcss.*|fsevents)$/;
/** Paths are looked for this deep in the arguments of a call, as in `{ input: { file } }`. */
const MAX_DEPTH = 3;

/** Whether a value is an array or an object literal, in whichever realm. */
function isPlain(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  return Array.isArray(value) || Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value) === null;
}

/** Diverts the paths that an experiment passes to a function of an addon, so that native code sees the experiment's files. */
export function divertAddons(files: Files): void {
  const diverted = (value: unknown, depth: number): unknown => {
    if (typeof value === 'string') return files.divertIfPath(value);
    if (depth > MAX_DEPTH || !isPlain(value)) return value;
    const changed = Object.entries(value).flatMap(([key, each]) => {
      const next = diverted(each, depth + 1);
      return Object.is(each, next) ? [] : [[key, next] as const];
    });
    if (changed.length === 0) return value;
    const copy = Array.isArray(value) ? [...(value as unknown[])] : { ...value };
    return Object.assign(copy, Object.fromEntries(changed));
  };
  const apply = (call: AnyFunction, self: unknown, args: unknown[]): unknown =>
    Reflect.apply(call, self, files.isDiverting ? (diverted(args, 0) as unknown[]) : args);
  patch(process, 'dlopen', (_self, args, load) => {
    const [module, file] = args as [{ exports: unknown }, string];
    load(...args);
    const name = /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file)?.[1] ?? basename(file);
    if (WRITES_NO_FILES.test(name) || file.includes('query_engine')) return;
    const exports = Object(module.exports) as object;
    for (const [key, { value }] of Object.entries(Object.getOwnPropertyDescriptors(exports)))
      if (typeof value === 'function' && /^[a-z]/.test(key))
        Reflect.set(exports, key, new Proxy(value as AnyFunction, { apply }));
  });
}
