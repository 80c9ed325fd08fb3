import type { EventEmitter } from 'node:events';
import { isIP, isIPv4 } from 'node:net';
import type { Server } from 'node:net';
import { boundHostOf, nodeOf, resolvedAddressOf } from '../../os/tcp/addresses.ts';
import { program } from '../../runtime/current.ts';
import type { Connection } from '../../os/tcp/connection.ts';
import { withCode, invalidType, invalidValue } from '../internal/argument-errors.ts';
import { captureContext } from '../timers/timers.ts';
import { currentClusterWorker } from '../children/cluster-worker-state.ts';
import { publishTo } from '../diagnostics/diagnostics-channel.ts';
import { Socket } from './socket.ts';
import { endpointsOf } from './socket-endpoints.ts';
import { normalizeArgs } from './socket-options.ts';
import { expectHost, expectPort, isOwnAddress } from './socket-target.ts';
import { createSocketFile, pathIn, portAt, removeSocketFile } from './unix-socket.ts';
import type { BlockList } from 'node:net';
import { isBlocked } from './block-list.ts';
import { EVERYWHERE } from '../../os/tcp/bindings.ts';
import type { Binding } from '../../os/tcp/bindings.ts';
import { refuseSharing } from './shared-ports.ts';

/** A dummy file descriptor, for packages that check whether the server is open. */
const DESCRIPTOR = 19;

interface ListenOptions {
  readonly port?: unknown;
  readonly host?: string;
  /** The file descriptor of an already open socket to listen on. */
  readonly fd?: number;
  readonly backlog?: number;
  readonly exclusive?: boolean;
  readonly ipv6Only?: boolean;
  readonly reusePort?: boolean;
  readonly signal?: AbortSignal;
  readonly readableAll?: boolean;
  readonly writableAll?: boolean;
  /** The handle of another server, whose port this server takes over. */
  readonly _handle?: unknown;
}

function notASocketError(): Error {
  const details = { errno: -22, code: 'EINVAL', syscall: 'listen' };
  return Object.assign(new Error('listen EINVAL: invalid argument'), details);
}

/** The error for listening on a host; null if the host is the program's own machine. */
function listenHostError(host: string, port: number): Error | null {
  if (isOwnAddress(host)) return null;
  const isKnown = isIP(host) !== 0 || nodeOf(program().kernel, host) !== null;
  const details = isKnown
    ? { code: 'EADDRNOTAVAIL', errno: -99, syscall: 'listen', address: host, port }
    : { errno: -3008, code: 'ENOTFOUND', syscall: 'getaddrinfo', hostname: host };
  const text = isKnown
    ? `listen EADDRNOTAVAIL: address not available ${host}:${port}`
    : `getaddrinfo ENOTFOUND ${host}`;
  return Object.assign(new Error(text), details);
}

/** The port in the arguments of `listen`. */
function portOf([first]: readonly unknown[]): number {
  if (typeof first === 'object' && first !== null && 'port' in first) return Number(first.port ?? 0);
  return typeof first === 'number' || typeof first === 'string' ? Number(first) : 0;
}

/** Validates the arguments of `listen`. @throws if they do not specify a valid address */
function expectListenAddress([first, second]: readonly unknown[]): void {
  if (first === undefined || first === null || typeof first === 'function' || pathIn(first) !== null) return;
  if (first instanceof ServerHandle) return;
  const options = (
    typeof first === 'object' ? first : { port: first, ...(typeof second === 'string' && { host: second }) }
  ) as ListenOptions;
  const { port, host, fd, signal } = options;
  if (signal !== undefined && !(signal instanceof AbortSignal))
    throw invalidType('options.signal', 'an instance of AbortSignal', signal);
  const isAny = port === null || (port === undefined && 'port' in options);
  if (isAny || '_handle' in options || 'handle' in options || (typeof fd === 'number' && fd >= 0)) return;
  if (typeof port === 'number' || typeof port === 'string') {
    expectPort('options.port', port);
    if (typeof first === 'object') expectHost(host);
    return;
  }
  const isMissing = !('port' in options) && !('path' in options);
  throw invalidValue('options', options, isMissing ? 'must have the property "port" or "path"' : undefined);
}

/** Takes a new connection. `inContext` runs an action in that connection's own async context. */
type Accept = (connection: Connection, inContext: (action: () => void) => void) => void;

/** Handles each connection in the async context of the `listen` call. */
function inServersContext(accept: Accept, hasPath: boolean): (connection: Connection) => void {
  const inServers = captureContext(hasPath ? 'PIPESERVERWRAP' : 'TCPSERVERWRAP');
  return (connection, inOwn = captureContext(hasPath ? 'PIPEWRAP' : 'TCPWRAP')) =>
    inServers(() => accept(connection, inOwn));
}

/** The internal fields of a server, which Node's own methods read. */
interface ServerInternals extends EventEmitter {
  /** Null unless the server is listening. `Listener.begin` sets it, and Node's `close` clears it. */
  _handle: ServerHandle | null;
  _connections: number;
  readonly _unref: boolean;
  /** A counter that identifies the current `listen` call. Node increments it when the server is closed. */
  _listeningId: number;
  readonly noDelay: boolean;
  readonly keepAlive: boolean;
  /** The initial delay of TCP keep-alive probes, in seconds. */
  readonly keepAliveInitialDelay: number;
  _connectionKey?: string;
  _pipeName?: string;
  readonly allowHalfOpen: boolean;
  readonly pauseOnConnect: boolean;
  readonly highWaterMark: number;
  readonly maxConnections?: number;
  readonly blockList?: BlockList;
  _emitCloseIfDrained(): void;
  close(): unknown;
  address: Server['address'];
}

/** Replaces a server's native handle, which Node's own methods call. */
class ServerHandle {
  readonly port: number | string;
  readonly host: string;
  readonly binding: Binding;
  readonly #onClose: () => void;
  #isReferenced = true;
  readonly fd = DESCRIPTOR;
  /** Writes the server's address into the given object. A Unix domain socket's handle lacks this method. */
  getsockname?: (address: object) => number;

  constructor(port: number | string, host: string, binding: Binding, onClose: () => void) {
    this.binding = binding;
    this.port = port;
    this.host = host;
    this.#onClose = onClose;
    if (typeof port === 'number')
      this.getsockname = (address) => {
        Object.assign(address, { address: host, family: isIPv4(host) ? 'IPv4' : 'IPv6', port });
        return 0;
      };
  }

  getAsyncId(): number {
    return 1;
  }

  hasRef(): boolean {
    return this.#isReferenced;
  }

  ref(): void {
    this.#setReferenced(true);
  }

  unref(): void {
    this.#setReferenced(false);
  }

  close(done?: () => void): void {
    this.#onClose();
    if (done !== undefined) process.nextTick(done);
  }

  /** Sets whether the server keeps the program alive. */
  #setReferenced(isReferenced: boolean): void {
    this.#isReferenced = isReferenced;
    program().kernel.ports.setPortRef(this.port, isReferenced, this.binding.host);
  }
}

/** Implements `listen` for a `net.Server`, whose other methods are Node's own. */
export class Listener {
  private readonly server: ServerInternals;
  /** The maximum length of the accept queue; 0 selects the default. */
  private backlog = 0;

  constructor(server: EventEmitter) {
    this.server = server as ServerInternals;
  }

  listen(given: readonly unknown[]): void {
    const { server } = this;
    if (server._handle !== null)
      throw withCode(
        new Error('Listen method has been called more than once without closing.'),
        'ERR_SERVER_ALREADY_LISTEN',
      );
    expectListenAddress(given);
    if ('maxHeaderSize' in server) server.maxHeaderSize ??= program().loader?.project.mode.maxHeaderBytes;
    const [first, second] = given;
    const options = (typeof first === 'object' && first !== null ? first : {}) as ListenOptions;
    publishTo('tracing:net.server.listen:asyncStart', { server, options: normalizeArgs(given)[0] });
    const listener = given.find((value) => typeof value === 'function');
    if (listener !== undefined) server.once('listening', listener as () => void);
    this.backlog = options.backlog ?? given.slice(1, 3).find((value) => typeof value === 'number') ?? 0;
    const flags = {
      isIpv6Only: options.ipv6Only === true,
      isShared:
        (currentClusterWorker() !== undefined && options.exclusive !== true) || options.reusePort === true,
    };
    const { signal } = options;
    const close = (): void => void server.close();
    if (signal?.aborted === true) process.nextTick(close);
    else signal?.addEventListener('abort', close, { once: true });
    const path = pathIn(first);
    const host = options.host ?? (typeof second === 'string' ? second : undefined);
    const open = options._handle ?? first;
    const attempt = (server._listeningId += 1);
    if (open instanceof ServerHandle) {
      program().kernel.ports.stopListening(open.port, open.binding.host);
      this.begin(open.port, open.host, open.binding);
    } else if (path !== null)
      this.begin(portAt(path), path, { ...flags, ...EVERYWHERE }, createSocketFile(path, options));
    else if (options.fd !== undefined) this.begin(0, '', EVERYWHERE, notASocketError());
    else if (host === undefined || host === '') this.begin(portOf(given), '::', { ...flags, ...EVERYWHERE });
    // Node resolves the host first.
    else
      process.nextTick(() => {
        if (Object.is(attempt, server._listeningId))
          this.begin(
            portOf(given),
            host,
            { ...flags, host: boundHostOf(host) },
            listenHostError(host, portOf(given)),
          );
      });
  }

  /**
   * Binds the port at once, and emits `listening` or `error` in the next tick. A string as `requestedPort` is
   * a Unix domain socket, and `host` is then its path as given. With `listenError`, nothing is bound.
   */
  private begin(
    requestedPort: number | string,
    host: string,
    binding: Binding,
    listenError: Error | null = null,
  ): void {
    const { server } = this;
    const isAsGiven = isIP(host) !== 0 || typeof requestedPort === 'string';
    const address = isAsGiven ? host : resolvedAddressOf(host, program().kernel.self);
    const port = listenError === null ? this.open(requestedPort, binding) : null;
    if (port === null) {
      const error = listenError ?? addressInUseError(address, requestedPort);
      publishTo('tracing:net.server.listen:error', { server, error });
      process.nextTick(() => server.emit('error', error));
      return;
    }
    program().kernel.ports.setBacklog(port, this.backlog, binding.host);
    server._handle = new ServerHandle(port, address, binding, () => this.stopListening(port, binding));
    if (typeof port === 'string') server._pipeName = host;
    else server._connectionKey = `${isIP(address)}:${address}:${Number(requestedPort)}`;
    if (server._unref) server._handle.unref();
    publishTo('tracing:net.server.listen:asyncEnd', { server });
    program().servers.add(server);
    const worker = currentClusterWorker();
    worker?.servers.add(server);
    if (worker !== undefined) server.once('listening', () => worker.listening(server.address()));
    process.nextTick(() => {
      // The server may have been closed meanwhile.
      if (server._handle !== null) server.emit('listening');
    });
  }

  /**
   * Binds the port and returns it, or returns null if it is in use. The workers of a cluster share their
   * ports.
   */
  private open(requestedPort: number | string, binding: Binding): number | string | null {
    const worker = binding.isShared === true ? currentClusterWorker() : undefined;
    const isAny = worker !== undefined && requestedPort === 0;
    const shared = isAny ? worker.anyPorts[worker.anyPortRequests] : undefined;
    const accept = inServersContext(
      (each, inOwn) => this.accept(each, inOwn),
      typeof requestedPort === 'string',
    );
    const port = program().kernel.ports.listen(shared ?? requestedPort, accept, binding);
    if (port === null && worker === undefined) refuseSharing({ ...binding, port: requestedPort }, 'tcp');
    if (port === null || !isAny) return port;
    if (shared === undefined) worker.anyPorts.push(Number(port));
    worker.anyPortRequests += 1;
    return port;
  }

  private accept(connection: Connection, inOwn: (action: () => void) => void): void {
    const { server } = this;
    const { allowHalfOpen, pauseOnConnect, highWaterMark, maxConnections, noDelay, keepAlive } = server;
    const host = server._handle?.host;
    if (typeof maxConnections === 'number' && server._connections >= maxConnections) {
      const { own, peer } = endpointsOf(program().kernel, connection, host);
      connection.close();
      server.emit('drop', {
        localAddress: own.address,
        localPort: own.port,
        localFamily: own.family,
        remoteAddress: peer.address,
        remotePort: peer.port,
        remoteFamily: peer.family,
      });
      return;
    }
    if (
      server.blockList &&
      isBlocked(server.blockList, endpointsOf(program().kernel, connection, host).peer.address ?? '')
    ) {
      connection.close();
      return;
    }
    const socket = Socket.fromAccepted(
      connection,
      server,
      {
        allowHalfOpen,
        pauseOnConnect,
        highWaterMark,
        host,
        noDelay,
        keepAlive,
        keepAliveInitialDelay: server.keepAliveInitialDelay * 1000,
      },
      inOwn,
    );
    server._connections += 1;
    socket.whenClosed.push(() => {
      server._connections -= 1;
      server._emitCloseIfDrained();
    });
    server.emit('connection', socket);
    publishTo('net.server.socket', { socket });
  }

  /** Stops accepting connections. Existing ones stay open. */
  private stopListening(port: number | string, { host }: Binding): void {
    const { server } = this;
    program().kernel.ports.stopListening(port, host);
    if (typeof port === 'string') removeSocketFile(port);
    program().servers.delete(server);
    currentClusterWorker()?.servers.delete(server);
  }
}

function addressInUseError(address: string, port: number | string): Error {
  const details = { code: 'EADDRINUSE', errno: -98, syscall: 'listen', address, port };
  return Object.assign(new Error(`listen EADDRINUSE: address already in use ${address}:${port}`), details);
}
