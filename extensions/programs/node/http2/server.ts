import type { EventEmitter } from 'node:events';
import { http2Error } from './protocol/errors.ts';
import type { Headers } from './protocol/headers.ts';
import type { Settings } from './protocol/settings.ts';
import { packSettings } from './protocol/settings.ts';
import { expectInteger, expectObjectIfGiven, invalidType } from '../internal/argument-errors.ts';
import { Server as HttpServer } from '../http/http.ts';
import { Http2ServerRequest, Http2ServerResponse } from './messages.ts';
import type { ServerHttp2Stream } from './server-stream.ts';
import { ServerHttp2Session } from './server-session.ts';
import type { SessionSocket, SessionOptions } from './session.ts';
import { Server as PlainServer } from '../net/net.ts';
import { Timeout } from '../timers/timers.ts';
import { Server as TlsServer } from '../tls/tls.ts';

interface ServerOptions extends SessionOptions {
  /** Whether HTTP/1 clients are served. */
  readonly allowHTTP1?: boolean;
  readonly unknownProtocolTimeout?: number;
  readonly Http2ServerRequest?: typeof Http2ServerRequest;
  readonly Http2ServerResponse?: typeof Http2ServerResponse;
}

type SessionServer = EventEmitter & { timeout: number };

const UNKNOWN_PROTOCOL_MS = 10_000;

const FORBIDDEN =
  'HTTP/1.0 403 Forbidden\r\nContent-Type: text/plain\r\n\r\nThis server speaks HTTP/2 only.\n';

const MAX_CUSTOM_SETTINGS = 10;

/** Validates the option `remoteCustomSettings`. @throws if it is not an array, or is too long */
export function expectCustomSettings(options: object): void {
  const { remoteCustomSettings: given } = options as { remoteCustomSettings?: unknown };
  if (given === undefined) return;
  if (!Array.isArray(given)) throw invalidType('options.remoteCustomSettings', 'an instance of Array', given);
  if (given.length > MAX_CUSTOM_SETTINGS) throw http2Error('ERR_HTTP2_TOO_MANY_CUSTOM_SETTINGS');
}

const UINT32_OPTIONS = ['maxSessionInvalidFrames', 'maxSessionRejectedStreams', 'unknownProtocolTimeout'];

/** Validates the options of an HTTP/2 server. @throws if they are invalid */
function expectOptions(given: unknown): void {
  if (typeof given === 'function') return;
  expectObjectIfGiven('options', given);
  const options = (given ?? {}) as Readonly<Record<string, unknown>>;
  expectObjectIfGiven('options.settings', options['settings']);
  expectCustomSettings(options);
  for (const name of UINT32_OPTIONS)
    if (options[name] !== undefined) expectInteger(`options.${name}`, options[name], 0, 2 ** 32 - 1);
}

const isOptions = (value: unknown): value is ServerOptions => typeof value === 'object' && value !== null;

/** Accepts the connections of an HTTP/2 server and tracks its open sessions. */
class ServerSessions {
  private readonly server: SessionServer;
  private readonly options: ServerOptions;
  private readonly open = new Set<ServerHttp2Session>();
  private settings: Partial<Settings>;
  /** The fallback server for HTTP/1 clients, created on first use. */
  private http1Server: HttpServer | null = null;

  constructor(server: SessionServer, given: readonly unknown[]) {
    this.server = server;
    this.options = given.find(isOptions) ?? {};
    this.settings = this.options.settings ?? {};
    const onRequest = given.find((value) => typeof value === 'function');
    if (onRequest !== undefined) server.on('request', onRequest as () => void);
  }

  update(settings: Partial<Settings>): void {
    packSettings(settings);
    this.settings = { ...this.settings, ...settings };
  }

  accept(transport: SessionSocket): void {
    const { server, options, settings } = this;
    if (transport.alpnProtocol === false || transport.alpnProtocol === 'http/1.1') {
      this.acceptHttp1(transport);
      return;
    }
    const session = new ServerHttp2Session(transport, { ...options, settings }, server);
    this.open.add(session);
    session.on('close', () => this.open.delete(session));
    session.on('error', (error) => server.emit('sessionError', error, session));
    session.on('stream', (...given: [ServerHttp2Stream, Headers, number, readonly string[]]) =>
      this.serve(...given),
    );
    if (server.timeout > 0)
      session.setTimeout(server.timeout, () => {
        if (!server.emit('timeout', session)) session.destroy();
      });
    server.emit('session', session);
  }

  close(): void {
    for (const session of [...this.open]) session.close();
  }

  private serve(
    stream: ServerHttp2Stream,
    headers: Headers,
    flags: number,
    rawHeaders: readonly string[],
  ): void {
    const { server, options } = this;
    server.emit('stream', stream, headers, flags, rawHeaders);
    if (server.listenerCount('request') === 0) return;
    const Request = options.Http2ServerRequest ?? Http2ServerRequest;
    const Response = options.Http2ServerResponse ?? Http2ServerResponse;
    const request = new Request(stream, headers, undefined, rawHeaders);
    const response = new Response(stream, undefined, request);
    if (headers['expect'] === '100-continue') {
      if (server.emit('checkContinue', request, response)) return;
      response.writeContinue();
    }
    server.emit('request', request, response);
  }

  private acceptHttp1(transport: SessionSocket): void {
    const { server, options } = this;
    if (options.allowHTTP1 === true) {
      this.http1Server ??= new HttpServer((...given: unknown[]) => server.emit('request', ...given));
      this.http1Server.emit('connection', transport);
      return;
    }
    if (server.emit('unknownProtocol', transport)) return;
    const { unknownProtocolTimeout = UNKNOWN_PROTOCOL_MS } = options;
    const timer = new Timeout(() => transport.destroy(), unknownProtocolTimeout, [], false).unref();
    transport.once('close', () => timer.close());
    transport.end(FORBIDDEN);
  }
}

type ServerClass = new (...given: unknown[]) => PlainServer;

/** The members that an HTTP/2 server adds to its base class. */
interface Http2ServerMembers {
  timeout: number;
  setTimeout(ms: number, listener?: () => void): this;
  updateSettings(settings: Partial<Settings>): void;
}

/**
 * Creates a server class that starts an HTTP/2 session on each `event`. `optionsOf` returns the options of the base
 * class.
 */
function createHttp2ServerClass(
  Base: ServerClass,
  event: 'connection' | 'secureConnection',
  optionsOf: (given: ServerOptions) => object,
): new (...given: unknown[]) => PlainServer & Http2ServerMembers {
  return class extends Base implements Http2ServerMembers {
    timeout = 0;
    private readonly sessions: ServerSessions;

    constructor(...given: unknown[]) {
      expectOptions(given[0]);
      super(optionsOf(given.find(isOptions) ?? {}));
      this.sessions = new ServerSessions(this, given);
      this.on(event, (transport: SessionSocket) => this.sessions.accept(transport));
    }

    setTimeout(ms: number, listener?: () => void): this {
      this.timeout = ms;
      if (listener !== undefined) this.on('timeout', listener);
      return this;
    }

    updateSettings(settings: Partial<Settings>): void {
      this.sessions.update(settings);
    }

    override close(done?: (error?: Error) => void): this {
      super.close(done);
      this.sessions.close();
      return this;
    }
  };
}

/** Simulates `Http2Server`, which serves HTTP/2 over plain TCP. */
export class Http2Server extends createHttp2ServerClass(PlainServer, 'connection', (options) => options) {}

/** Simulates `Http2SecureServer`, which serves HTTP/2 over TLS. */
export class Http2SecureServer extends createHttp2ServerClass(TlsServer, 'secureConnection', (options) => ({
  ...options,
  ...(!('ALPNCallback' in options) && {
    ALPNProtocols: options.allowHTTP1 === true ? ['h2', 'http/1.1'] : ['h2'],
  }),
})) {}
