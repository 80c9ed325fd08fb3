import type { EventEmitter } from 'node:events';
import { Server } from '../http/http.ts';

/** The events that concern an HTTP/1 server itself. All others go to the listeners of its HTTP/2 server. */
const OWN_EVENTS: readonly unknown[] = ['connection', 'listening', 'newListener', 'removeListener'];

/** The settings that an HTTP/2 server with `allowHTTP1` shares with its HTTP/1 server. */
const SETTINGS = [
  'connectionsCheckingInterval',
  'headersTimeout',
  'keepAliveTimeout',
  'keepAliveTimeoutBuffer',
  'maxHeaderSize',
  'requestTimeout',
  'timeout',
];

const servers = new WeakMap<object, Server>();

function closeIdleConnections(this: object): void {
  servers.get(this)?.closeIdleConnections();
}

/**
 * Replaces the parts of `node:http` with which an HTTP/2 server serves HTTP/1 clients. They would use the real clock, so a
 * simulated server takes those connections.
 */
export const http1Fallback = {
  Server: { prototype: { closeIdleConnections } },
  httpServerPreClose: (server: object): void => closeIdleConnections.call(server),

  storeHTTPOptions(this: EventEmitter, options: object): void {
    const server = new Server(options);
    const emit = server.emit.bind(server) as EventEmitter['emit'];
    Object.assign(server, {
      emit: (event: string, ...values: unknown[]) =>
        OWN_EVENTS.includes(event) ? emit(event, ...values) : this.emit(event, ...values),
      listenerCount: (event: string) => this.listenerCount(event),
    });
    for (const name of SETTINGS) {
      Reflect.set(this, name, Reflect.get(server, name));
      Object.defineProperty(server, name, { get: () => Reflect.get(this, name) as unknown });
    }
    servers.set(this, server);
  },

  setupConnectionsTracking(this: object): void {
    servers.get(this)?.emit('listening');
  },

  _connectionListener(this: object, socket: object): void {
    servers.get(this)?.emit('connection', socket);
  },
};
