import type http2 from 'node:http2';

type Http2 = typeof http2;

let loaded: Http2 | null = null;

/**
 * Returns Node's real `node:http2`, for its constants and settings functions. It is loaded lazily, because
 * few programs need it and loading is slow.
 */
export function nodeHttp2(): Http2 {
  return (loaded ??= process.getBuiltinModule('node:http2'));
}

/** One of the numbers in `http2.constants`, which also has those of Node's native code as hidden properties. */
export function nodeConstant(name: string): number {
  return Reflect.get(nodeHttp2().constants, name) as number;
}
