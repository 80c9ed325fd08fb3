import { errorMonitor } from 'node:events';
import fs from 'node:fs';
import { Server as HttpServer } from 'node:http';
import { Server, Socket } from 'node:net';
import { encodeFrame } from './messages/frames.ts';
import { formatAddress } from './messages/messages.ts';
import type {
  Address,
  ConnectionAttempt,
  Greeting,
  OwnServer,
  Target,
  WriteOrigin,
} from './messages/messages.ts';
import { CONTEXT_HEADER } from './agent.ts';
import type { Agent } from './agent.ts';
import { now, sleep } from './clock.ts';
import { contexts, liveContext } from './context.ts';
import type { RequestContext } from './context.ts';
import type { CrashGuard } from './crashes.ts';
import { databaseKindOf, isOpenedByPool, protocolOf, unsupportedDriverOf } from './drivers.ts';
import { refuse } from './hub-link.ts';
import type { ForeignConnection } from './isolation.ts';
import type { NativeClients } from './native-clients.ts';
import { isAllowed, isLocal } from './own-servers.ts';
import { bytesOf, patch } from './patch.ts';
import type { AnyFunction } from './patch.ts';
import { callerFiles, callerNames, locate } from './stacks.ts';

/** The function is saved at startup, because tests may replace it. */
const { appendFileSync } = fs;

const MAIL_PORTS = [25, 587, 1025, 2525];
const REQUEST_LINE = /^[A-Z]+ \S+ HTTP\/1\.[01]\r\n/;
const MAX_REQUEST_LINE = 8192;
/** The field of the command with which MongoDB's driver monitors a server. No request waits for its reply. */
const MONGODB_HEARTBEAT = 'maxAwaitTimeMS';

/** A connection that this process has opened. */
interface Outgoing {
  readonly route:
    | { readonly to: 'database' }
    | { readonly to: 'own server'; readonly isHttp: boolean }
    | { readonly to: 'foreign server'; readonly connection: ForeignConnection };
  /**
   * The context of the last write. The reply is handled in this context, regardless of which request opened the
   * connection.
   */
  context: RequestContext | undefined;
}

/** Redirects database connections through the hub, discards mail, and keeps experiments from foreign servers. */
export class Sockets {
  private readonly agent: Agent;
  private readonly crashes: CrashGuard;
  private readonly native: NativeClients;
  private readonly noted = new Set<string>();
  private readonly outgoing = new WeakMap<Socket, Outgoing>();
  /** The servers that look up their host before they listen, each with the connections that wait for that. */
  private readonly starting = new Map<Server, (() => void)[]>();

  constructor(agent: Agent, crashes: CrashGuard, native: NativeClients) {
    this.agent = agent;
    this.crashes = crashes;
    this.native = native;
  }

  install(): void {
    const { prototype } = Socket;
    patch<Socket>(prototype, 'connect', (socket, args, connect) => this.connect(socket, args, connect));
    patch<Socket>(prototype, 'write', (socket, args, write) => this.write(socket, args, write));
    patch<Socket>(prototype, 'end', (socket, args, end) =>
      args[0] === undefined || args[0] === null || typeof args[0] === 'function'
        ? end(...args)
        : this.write(socket, args, end),
    );
    patch<Socket>(prototype, 'emit', (socket, args, emit) => this.emit(socket, args, emit));
    patch<Socket>(prototype, 'push', (socket, args, push) => {
      const route = this.stateOf(socket)?.route;
      this.agent.work.received(socket);
      if (route?.to === 'foreign server') this.received(route.connection, bytesOf(args));
      return push(...args);
    });
    // A test may connect before the event, as supertest does.
    patch<Server>(Server.prototype, 'listen', (server, args, listen) => {
      const result = listen(...args);
      // The server for copies hides its events from the agent.
      if (server.listening) this.agent.servers.add(ownServerOf(server));
      else if (!Object.hasOwn(server, 'emit')) this.starting.set(server, this.starting.get(server) ?? []);
      return result;
    });
    patch<Server>(Server.prototype, 'emit', (server, args, emit) => {
      if (args[0] === 'listening') this.listening(server);
      if (['listening', 'error', 'close'].includes(args[0] as string)) this.started(server);
      return emit(...args);
    });
  }

  /** Returns the state of an outgoing socket. A TLS socket shares the state of the socket that it wraps. */
  private stateOf(socket: Socket): Outgoing | undefined {
    return this.outgoing.get(socket) ?? this.outgoing.get(Reflect.get(socket, '_parent') as Socket);
  }

  private listening(server: Server): void {
    if (server.address() === null) return;
    const own = ownServerOf(server);
    this.agent.servers.add(own);
    void this.agent.hub.call('listening', own);
  }

  private started(server: Server): void {
    const waiting = this.starting.get(server) ?? [];
    this.starting.delete(server);
    for (const connect of waiting) connect();
  }

  private connect(socket: Socket, args: unknown[], connect: AnyFunction): unknown {
    const { settings, isolation, servers } = this.agent;
    const { address, callback } = parseConnectArguments(args);
    if (address === null) return connect(...args);
    const files = callerFiles();
    const connectTo = (port: number): unknown =>
      connect({ host: '127.0.0.1', port, noDelay: true }, callback);
    const track = (route: Outgoing['route']): void =>
      void this.outgoing.set(socket, { route, context: contexts.getStore() });

    const unsupported = unsupportedDriverOf(files);
    if (unsupported !== undefined)
      return fail(socket, refuse(settings, `the tests use ${unsupported}, whose database cannot be copied`));
    const kind = databaseKindOf(files, address, process.env);
    if (kind !== undefined) {
      if ('encrypted' in socket)
        return fail(
          socket,
          refuse(
            settings,
            `the connection to ${formatAddress(address)} uses TLS, so it cannot be redirected to a copy`,
          ),
        );
      this.outgoing.delete(socket);
      connectTo(settings.hubPort);
      socket.write(encodeFrame(this.greeting({ kind, address }, isOpenedByPool(callerNames()))));
      track({ to: 'database' });
      return socket;
    }

    const isMail =
      isolation.mailServers.has(formatAddress(address)) ||
      ('port' in address && MAIL_PORTS.includes(address.port)) ||
      files.some((file) => file.includes('/smtp-connection/'));
    const own = servers.at(address);
    if (own !== undefined && !isMail) {
      track({ to: 'own server', isHttp: own.isHttp });
      return connect(...args);
    }
    const isPermitted = own !== undefined || isAllowed(settings.allowed, address);
    // In a view, the kernel refuses the connection unless a program of the tests has started the server.
    const isLeftToView = !isPermitted && settings.hasView && isLocal(address) && !isMail;
    const isForbidden = !isPermitted && !isLeftToView;
    const [waiting] = this.starting.values();
    if (!isPermitted && !isMail && waiting !== undefined) {
      const context = contexts.getStore();
      Reflect.set(socket, 'connecting', true);
      waiting.push(
        () => void (socket.destroyed || contexts.run(context, () => this.connect(socket, args, connect))),
      );
      return socket;
    }
    const isKeptIn = isForbidden || isolation.applies;
    const isDiverted = isKeptIn && isMail && !('encrypted' in socket);
    if (isForbidden && !isDiverted) this.note({ address, wasRefused: true });
    if (isKeptIn && !isDiverted) return fail(socket, this.block(address));
    const isHttp2 = files.some((file) => /\/http2\/|\/grpc-js\//.test(file));
    const protocol = isMail ? 'smtp' : isHttp2 ? 'http2' : 'unknown';
    const connection: ForeignConnection = {
      address,
      protocol,
      isDiverted,
      isForbidden,
      activeAt: now(),
      awaitsReply: true,
    };
    track({ to: 'foreign server', connection });
    isolation.connections.set(socket, connection);
    if (isDiverted) return connectTo(settings.mailPort);
    if (settings.hasView && !isLocal(address)) return connectTo(this.native.portFor({ allowed: address }));
    if (isLeftToView)
      socket
        .once('connect', () => this.note({ address, wasRefused: false }))
        .once(errorMonitor, () => this.note({ address, wasRefused: true }));
    return connect(...args);
  }

  private note(attempt: ConnectionAttempt): void {
    const line = `${JSON.stringify(attempt)}\n`;
    if (this.noted.size < this.noted.add(line).size) appendFileSync(this.agent.settings.connectionFile, line);
  }

  private greeting(target: Target, isPooled: boolean): Greeting {
    return {
      purpose: 'database',
      token: this.agent.settings.token,
      ...this.agent.identity,
      target,
      isPooled,
    };
  }

  private write(socket: Socket, args: unknown[], write: AnyFunction): unknown {
    const state = this.stateOf(socket);
    if (state === undefined) return write(...args);
    const { route } = state;
    const callback = args.find((arg) => typeof arg === 'function');
    state.context = contexts.getStore();
    if (route.to !== 'database' || !bytesOf(args).includes(MONGODB_HEARTBEAT)) this.agent.work.sent(socket);
    switch (route.to) {
      case 'database': {
        const { context } = state;
        const isOfExperiment = this.agent.isolation.isCausedByExperiment;
        const origin: WriteOrigin =
          context === undefined
            ? {}
            : { request: context.id, ...locate(context), isOfMiddleware: context.isInEndHook === true };
        return write(
          encodeFrame(isOfExperiment ? { ...origin, isOfExperiment } : origin, bytesOf(args)),
          callback,
        );
      }
      case 'own server': {
        const context = liveContext();
        return context === undefined || !route.isHttp
          ? write(...args)
          : write(withContext(bytesOf(args), context), callback);
      }
      case 'foreign server': {
        const error = this.checkForeignWrite(route.connection, args);
        // Writing to a destroyed socket sends nothing, and reports the failure as usual.
        if (error !== null) socket.destroy(error);
        return write(...args);
      }
    }
  }

  private checkForeignWrite(connection: ForeignConnection, args: readonly unknown[]): Error | null {
    const { settings, isolation } = this.agent;
    const { address } = connection;
    if ((isolation.applies || connection.isForbidden) !== connection.isDiverted) return this.block(address);
    if (connection.protocol === 'unknown') {
      const bytes = bytesOf(args);
      const database = protocolOf(bytes);
      if (database !== undefined && isAllowed(settings.allowed, address))
        return refuse(
          settings,
          `a client that Lockstep does not know connects to ${database} at ${formatAddress(address)}, so it cannot be redirected to a copy`,
        );
      connection.protocol = REQUEST_LINE.test(bytes.toString('latin1', 0, MAX_REQUEST_LINE))
        ? 'http'
        : 'other';
    }
    connection.activeAt = now();
    connection.awaitsReply = true;
    const context = liveContext();
    if (context !== undefined && connection.protocol === 'other')
      context.foreignServer = formatAddress(address);
    return null;
  }

  private received(connection: ForeignConnection, bytes: Buffer): void {
    connection.activeAt = now();
    connection.awaitsReply = false;
    if (connection.protocol !== 'unknown' || !/^220[ -]/.test(bytes.toString('latin1', 0, 4))) return;
    connection.protocol = 'smtp';
    this.agent.isolation.mailServers.add(formatAddress(connection.address));
  }

  private emit(socket: Socket, args: unknown[], emit: AnyFunction): unknown {
    const state = this.stateOf(socket);
    if (state === undefined) return emit(...args);
    if (args[0] === 'close') {
      this.agent.isolation.connections.delete(socket);
      this.agent.work.received(socket);
    }
    return contexts.run(state.context, () =>
      state.route.to === 'database' ? this.crashes.inDriver(() => emit(...args)) : emit(...args),
    );
  }

  private block(address: Address): Error {
    const description = `a connection to ${formatAddress(address)}`;
    if (this.agent.isolation.isCausedByExperiment) void this.agent.hub.call('blocked', description);
    return Object.assign(new Error(`Lockstep blocks ${description} during experiments`), {
      code: 'ECONNREFUSED',
    });
  }
}

function ownServerOf(server: Server): OwnServer {
  const address = server.address();
  return {
    port: typeof address === 'string' ? address : Number(address?.port),
    isHttp: server instanceof HttpServer,
  };
}

/** Lets a connection attempt fail as a refused one does: later, and after the caller has added its listeners. */
function fail(socket: Socket, error: Error): Socket {
  Reflect.set(socket, 'connecting', true);
  void sleep(0).then(() => socket.destroy(error));
  return socket;
}

/**
 * Parses the arguments of `Socket.connect`, which `net.connect` passes as one array. The address is null if Node will
 * reject them.
 */
function parseConnectArguments(args: readonly unknown[]): {
  readonly address: Address | null;
  readonly callback: unknown;
} {
  const list: readonly unknown[] = Array.isArray(args[0]) ? args[0] : args;
  const [first, second] = list;
  const callback = list.find((arg) => typeof arg === 'function');
  const options =
    typeof first === 'object' ? first : Number(first) >= 0 ? { port: first, host: second } : { path: first };
  const { path, host, port } = (options ?? {}) as Readonly<Record<string, unknown>>;
  if (typeof path === 'string' && path !== '') return { address: { path }, callback };
  const address = { host: typeof host === 'string' && host !== '' ? host : 'localhost', port: Number(port) };
  return { address: Number.isInteger(address.port) ? address : null, callback };
}

/** Adds the context to the head of an HTTP request. Other bytes stay as they are. */
function withContext(bytes: Buffer, { id, isCopy }: RequestContext): Buffer {
  const [line] = REQUEST_LINE.exec(bytes.toString('latin1', 0, MAX_REQUEST_LINE)) ?? [];
  if (line === undefined) return bytes;
  const header = Buffer.from(`${CONTEXT_HEADER}: ${id} ${isCopy ? 'copy' : 'original'}\r\n`);
  return Buffer.concat([bytes.subarray(0, line.length), header, bytes.subarray(line.length)]);
}
