import type http2 from 'node:http2';

type Http2 = typeof http2;

let loaded: Http2 | null = null;

/** Node's own module, for its constants and settings. Loaded lazily: few programs need it, and loading is slow. */
export function nodeHttp2(): Http2 {
  return (loaded ??= process.getBuiltinModule('node:http2'));
}
