import { Readable, Stream } from 'node:stream';
import { http2Error } from './protocol/errors.ts';
import type { Headers } from './protocol/headers.ts';
import { unsupportedFunction } from '../unsupported/unsupported.ts';
import { withCode } from '../internal/argument-errors.ts';
import { createStreamSocketProxy } from './socket.ts';
import type { ServerHttp2Stream } from './server-stream.ts';

type Done = () => void;

/** `http2.Http2ServerRequest`: the compatibility API for `node:http` handlers. */
export class Http2ServerRequest extends Readable {
  readonly httpVersion = '2.0';
  readonly httpVersionMajor = 2;
  readonly httpVersionMinor = 0;
  readonly stream: ServerHttp2Stream;
  readonly headers: Headers;
  readonly rawHeaders: readonly string[];
  readonly trailers: Headers = {};
  readonly rawTrailers: string[] = [];
  readonly socket: object | undefined;
  aborted = false;
  private isClosed = false;
  /** Whether `_read` has added the stream's `data` listener. It stays set while the request is paused. */
  private isReading = false;

  constructor(stream: ServerHttp2Stream, headers: Headers, _options: unknown, rawHeaders: readonly string[]) {
    super({ autoDestroy: false });
    this.stream = stream;
    this.headers = headers;
    this.rawHeaders = rawHeaders;
    this.socket = createStreamSocketProxy(stream);
    stream.on('trailers', (trailers: Headers, _flags: number, raw: readonly string[]) => {
      Object.assign(this.trailers, trailers);
      this.rawTrailers.push(...raw);
    });
    stream.on('end', () => stream.isTruncated || this.push(null));
    // Request handlers learn of a failure through other events.
    stream.on('error', () => {});
    stream.on('timeout', () => this.emit('timeout'));
    stream.on('aborted', () => {
      this.aborted = true;
      this.emit('aborted');
    });
    stream.on('close', () => {
      this.isClosed = true;
      if (stream.isTruncated) {
        this.destroy();
        return;
      }
      this.push(null);
      if (!this.isReading) this.resume();
      this.emit('close');
    });
    this.on('pause', () => stream.pause());
    this.on('resume', () => stream.resume());
  }

  get connection(): object | undefined {
    return this.socket;
  }

  get complete(): boolean {
    return this.aborted || this.readableEnded || this.isClosed || this.stream.destroyed;
  }

  get method(): string {
    return this.headers[':method'] as string;
  }

  set method(method: string) {
    this.headers[':method'] = method;
  }

  get url(): string {
    return this.headers[':path'] as string;
  }

  set url(url: string) {
    this.headers[':path'] = url;
  }

  get authority(): string {
    return (this.headers[':authority'] ?? this.headers['host']) as string;
  }

  get scheme(): string {
    return this.headers[':scheme'] as string;
  }

  setTimeout(ms: number, listener?: () => void): this {
    if (!this.isClosed) this.stream.setTimeout(ms, listener);
    return this;
  }

  override _read(): void {
    if (this.isReading) {
      process.nextTick(() => this.stream.resume());
      return;
    }
    this.isReading = true;
    this.stream.on('data', (data: Buffer) => {
      if (!this.push(data)) this.stream.pause();
    });
  }
}

/** `http2.Http2ServerResponse`: the compatibility API for `node:http` handlers. */
export class Http2ServerResponse extends Stream {
  writable = true;
  sendDate = true;
  statusMessage = '';
  readonly createPushResponse = unsupportedFunction(
    'http2.Http2ServerResponse.createPushResponse',
    'Let the client request the resource.',
  );
  readonly req: Http2ServerRequest | undefined;
  readonly stream: ServerHttp2Stream;
  private readonly headers = Object.create(null) as Headers;
  private readonly trailers = Object.create(null) as Headers;
  private status = 200;
  private guardedSocket: object | undefined;
  /**
   * Whether `end` has been called. It is set after the last chunk, which `write` would otherwise refuse, and
   * before `flushHeaders`, so that a response without a body is sent with `endStream`.
   */
  private isEnding = false;
  private isClosed = false;

  constructor(stream: ServerHttp2Stream, _options?: unknown, request?: Http2ServerRequest) {
    super();
    this.stream = stream;
    this.req = request;
    stream.on('drain', () => this.emit('drain'));
    stream.on('timeout', () => this.emit('timeout'));
    stream.on('wantTrailers', () => stream.sendTrailers(this.trailers));
    stream.on('close', () => {
      this.isClosed = true;
      this.emit('finish');
      this.emit('close');
    });
  }

  get socket(): object | undefined {
    return this.isClosed ? undefined : (this.guardedSocket ??= createStreamSocketProxy(this.stream));
  }

  get connection(): object | undefined {
    return this.socket;
  }

  get headersSent(): boolean {
    return this.stream.headersSent;
  }

  /** Whether the headers have been sent. Some packages read this internal property of Node. */
  get _header(): boolean {
    return this.headersSent;
  }

  get finished(): boolean {
    return this.isEnding;
  }

  get writableEnded(): boolean {
    return this.isEnding;
  }

  get writableFinished(): boolean {
    return this.stream.writableFinished;
  }

  get writableLength(): number {
    return this.stream.writableLength;
  }

  get writableHighWaterMark(): number {
    return this.stream.writableHighWaterMark;
  }

  get writableNeedDrain(): boolean {
    return this.stream.writableNeedDrain;
  }

  get writableCorked(): number {
    return this.stream.writableCorked;
  }

  get statusCode(): number {
    return this.status;
  }

  set statusCode(code: number) {
    if (code >= 100 && code < 200)
      throw withCode(
        new RangeError('Informational status codes cannot be used'),
        'ERR_HTTP2_INFO_STATUS_NOT_ALLOWED',
      );
    if (!(code >= 200 && code <= 599))
      throw withCode(new RangeError(`Invalid status code: ${code}`), 'ERR_HTTP2_STATUS_INVALID');
    this.status = Math.trunc(code);
  }

  setHeader(name: string, value: unknown): void {
    this.expectUnsent();
    const key = validateHeader(name, value);
    // HTTP/2 has no `connection` header.
    if (key !== 'connection') this.headers[key] = value;
  }

  appendHeader(name: string, value: unknown): void {
    const before = this.getHeader(name);
    this.setHeader(name, before === undefined ? value : [before, value].flat());
  }

  getHeader(name: string): unknown {
    return this.headers[name.trim().toLowerCase()];
  }

  getHeaders(): Headers {
    return Object.assign(Object.create(null) as Headers, this.headers);
  }

  getHeaderNames(): readonly string[] {
    return Object.keys(this.headers);
  }

  hasHeader(name: string): boolean {
    return this.getHeader(name) !== undefined;
  }

  removeHeader(name: string): void {
    this.expectUnsent();
    const key = name.trim().toLowerCase();
    if (key === 'date') this.sendDate = false;
    else Reflect.deleteProperty(this.headers, key);
  }

  setTrailer(name: string, value: unknown): void {
    this.trailers[validateHeader(name, value)] = value;
  }

  addTrailers(trailers: Headers): void {
    for (const [name, value] of Object.entries(trailers)) this.setTrailer(name, value);
  }

  flushHeaders(): void {
    if (!this.isClosed && !this.headersSent) this.writeHead(this.status);
  }

  writeHead(status: number, ...given: readonly unknown[]): this {
    const { stream } = this;
    if (this.isClosed || stream.destroyed || stream.closed) return this;
    this.expectUnsent();
    const headers = given.find((value) => typeof value === 'object' && value !== null) ?? {};
    const entries = Array.isArray(headers) ? pairsOf(headers) : Object.entries(headers);
    for (const [name] of entries) Reflect.deleteProperty(this.headers, name.toLowerCase());
    for (const [name, value] of entries) this.appendHeader(name, value);
    this.statusCode = status;
    this.headers[':status'] = this.status;
    const { isEnding: endStream, sendDate } = this;
    stream.respond(this.headers, { endStream, sendDate, waitForTrailers: true });
    return this;
  }

  writeContinue(): boolean {
    if (this.headersSent || this.isClosed) return false;
    this.stream.additionalHeaders({ ':status': 100 });
    return true;
  }

  writeEarlyHints(hints: Headers): boolean {
    if (this.headersSent || this.isClosed) return false;
    this.stream.additionalHeaders({ ...hints, ':status': 103 });
    return true;
  }

  write(chunk: string | Uint8Array, ...given: readonly unknown[]): boolean {
    const done = given.find((value) => typeof value === 'function') as
      | ((error?: Error | null) => void)
      | undefined;
    const failure = this.isEnding
      ? http2Error('ERR_STREAM_WRITE_AFTER_END')
      : this.isClosed
        ? http2Error('ERR_HTTP2_INVALID_STREAM')
        : null;
    if (failure !== null) {
      if (done !== undefined) process.nextTick(done, failure);
      this.destroy(failure);
      return false;
    }
    this.flushHeaders();
    const encoding = typeof given[0] === 'string' ? (given[0] as BufferEncoding) : 'utf8';
    return this.stream.write(chunk, encoding, done);
  }

  end(...given: readonly unknown[]): this {
    const { stream } = this;
    const [chunk, encoding] = given;
    const done = given.find((value) => typeof value === 'function') as Done | undefined;
    if (this.isClosed || this.isEnding) {
      if (done !== undefined) process.nextTick(done);
      return this;
    }
    if (typeof chunk !== 'function' && chunk !== null && chunk !== undefined)
      this.write(chunk as string, encoding);
    this.isEnding = true;
    if (done !== undefined) stream.once('finish', done);
    this.flushHeaders();
    stream.end();
    return this;
  }

  cork(): void {
    this.stream.cork();
  }

  uncork(): void {
    this.stream.uncork();
  }

  destroy(error?: Error): void {
    this.stream.destroy(error);
  }

  setTimeout(ms: number, listener?: () => void): void {
    if (!this.isClosed) this.stream.setTimeout(ms, listener);
  }

  private expectUnsent(): void {
    if (this.headersSent) throw http2Error('ERR_HTTP2_HEADERS_SENT');
  }
}

/** Header pairs, from pairs or from alternating names and values. */
function pairsOf(list: readonly unknown[]): readonly (readonly [string, unknown])[] {
  if (Array.isArray(list[0])) return list as readonly (readonly [string, unknown])[];
  return list.flatMap((name, at) => (at % 2 === 0 ? [[String(name), list[at + 1]] as const] : []));
}

/** Validates a header, and returns its normalized name. */
function validateHeader(name: string, value: unknown): string {
  const key = name.trim().toLowerCase();
  if (key.startsWith(':'))
    throw withCode(new TypeError('Cannot set HTTP/2 pseudo-headers'), 'ERR_HTTP2_PSEUDOHEADER_NOT_ALLOWED');
  if (value === undefined || value === null)
    throw withCode(
      new TypeError(`Invalid value "${String(value)}" for header "${name}"`),
      'ERR_HTTP2_INVALID_HEADER_VALUE',
    );
  return key;
}
