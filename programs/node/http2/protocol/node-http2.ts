import type http2 from 'node:http2';

type Http2 = typeof http2;

let loaded: Http2 | null = null;

/** Node's own module, whose constants and settings are used: few programs need it, and it takes a while to load. */
export function nodeHttp2(): Http2 {
  return (loaded ??= process.getBuiltinModule('node:http2'));
}
