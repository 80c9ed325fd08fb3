import { http2Error } from './protocol/errors.ts';
import type { SessionSocket, Http2Session } from './session.ts';
import type { Http2Stream } from './stream.ts';

/** Socket methods that are forwarded to the session. */
const SESSION_METHODS: readonly PropertyKey[] = ['ref', 'setTimeout', 'unref'];

/** Socket methods that would interfere with the session. */
const FORBIDDEN: readonly PropertyKey[] = [
  'destroy',
  'emit',
  'end',
  'pause',
  'read',
  'resume',
  'setEncoding',
  'setKeepAlive',
  'setNoDelay',
  'write',
];

/** The proxy for `session.socket`, which forbids reading and writing. */
export function createSessionSocketProxy(transport: SessionSocket, session: Http2Session): object {
  const ownerOf = (name: PropertyKey): object => {
    if (name === 'destroy') return session;
    if (FORBIDDEN.includes(name)) throw http2Error('ERR_HTTP2_NO_SOCKET_MANIPULATION');
    return SESSION_METHODS.includes(name) ? session : transport;
  };
  return new Proxy(transport, {
    get(_carrier, name) {
      const owner = ownerOf(name);
      const value: unknown = Reflect.get(owner, name);
      return typeof value === 'function' ? (value.bind(owner) as unknown) : value;
    },
    set: (_carrier, name, value) => Reflect.set(ownerOf(name), name, value),
  });
}

/** Properties of a request's socket that are forwarded to the stream. */
const STREAM_PROPERTIES: readonly PropertyKey[] = [
  'destroy',
  'destroyed',
  'emit',
  'end',
  'on',
  'once',
  'readable',
  'writable',
];
const FORBIDDEN_FOR_STREAMS: readonly PropertyKey[] = ['pause', 'read', 'resume', 'write'];

/** The proxy for `request.socket` and `response.socket` in the compatibility API. */
export function createStreamSocketProxy(stream: Http2Stream): object {
  const ownerOf = (name: PropertyKey): object => {
    if (FORBIDDEN_FOR_STREAMS.includes(name)) throw http2Error('ERR_HTTP2_NO_SOCKET_MANIPULATION');
    const { session } = stream;
    if (session === undefined || STREAM_PROPERTIES.includes(name)) return stream;
    return name === 'setTimeout' ? session : session.transport;
  };
  return new Proxy(stream, {
    get(_stream, name) {
      const owner = ownerOf(name);
      const value: unknown = Reflect.get(owner, name);
      return typeof value === 'function' ? (value.bind(owner) as unknown) : value;
    },
    getPrototypeOf: () => Reflect.getPrototypeOf(stream.session?.transport ?? stream),
    has: (_stream, name) => name in stream || name in (stream.session?.transport ?? stream),
    set: (_stream, name, value) => Reflect.set(ownerOf(name), name, value),
  });
}
