import { createHash } from 'node:crypto';
import { types } from 'node:util';

const MAX_ENTRIES = 10_000;
const MAX_RESULT_BYTES = 1024;

type Result = string | boolean | Buffer;

/** Results of expensive pure functions, such as password hashes, for all runs of this thread. The oldest entry is evicted first. */
const results = new Map<string, Result>();

/** The cache key of a call; null if an argument is anything but plain data. */
export function cacheKeyOf(name: string, args: readonly unknown[]): string | null {
  const text = canonicalize(args, 0);
  return text === null ? null : createHash('sha256').update(`${name} ${text}`).digest('base64');
}

function canonicalize(value: unknown, depth: number): string | null {
  if (typeof value === 'string' || value === null) return JSON.stringify(value);
  if (typeof value === 'number' || typeof value === 'boolean' || value === undefined) return String(value);
  if (types.isUint8Array(value)) return `<${Buffer.from(value).toString('hex')}>`;
  if (typeof value !== 'object' || depth > 1) return null;
  const prototype: unknown = Object.getPrototypeOf(value);
  const isPlain = prototype === null || Object.getPrototypeOf(prototype) === null;
  if (!isPlain && !Array.isArray(value)) return null;
  const fields: string[] = [];
  for (const key of Object.keys(value).sort()) {
    const text = canonicalize(Reflect.get(value, key), depth + 1);
    if (text === null) return null;
    fields.push(`${JSON.stringify(key)}:${text}`);
  }
  return `${Array.isArray(value) ? '[' : '{'}${fields.join()}}`;
}

/** Copies a result if it is a buffer, because callers may modify it. */
const copyOf = (result: Result): Result => {
  if (typeof result !== 'object') return result;
  // Like the original, the copy must not be a slice of Node's shared buffer pool.
  const copy = Buffer.alloc(result.length);
  result.copy(copy);
  return copy;
};

/** Returns a copy of the cached result for a key, or undefined if there is none. */
export function cachedResult(key: string | null): Result | undefined {
  const result = results.get(key ?? '');
  return result === undefined ? undefined : copyOf(result);
}

/** Keeps a result, if it is a boolean, a short string or a short buffer. */
export function cacheResult(key: string | null, result: unknown): void {
  const isShort =
    (typeof result === 'string' || Buffer.isBuffer(result)) && result.length <= MAX_RESULT_BYTES;
  if (key === null || !(isShort || typeof result === 'boolean')) return;
  if (results.size >= MAX_ENTRIES) results.delete(results.keys().next().value ?? '');
  results.set(key, copyOf(result));
}

/** Wraps a synchronous pure function so that its results are cached across runs. */
export function withCache(
  name: string,
  compute: (...args: never[]) => unknown,
): (...args: unknown[]) => unknown {
  return (...args) => {
    const key = cacheKeyOf(name, args);
    const cached = cachedResult(key);
    if (cached !== undefined) return cached;
    const result: unknown = Reflect.apply(compute, undefined, args);
    cacheResult(key, result);
    return result;
  };
}
