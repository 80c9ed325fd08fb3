import { http2Error } from './protocol/errors.ts';
import { PREFACE } from './protocol/frames.ts';
import { expectHeaders, REQUEST_PSEUDO_HEADERS, fieldsOf, headersFromList } from './protocol/headers.ts';
import type { Headers } from './protocol/headers.ts';
import { expectBoolean, expectObjectIfGiven } from '../internal/argument-errors.ts';
import { Http2Session } from './session.ts';
import type { SessionSocket, SessionOptions } from './session.ts';
import { ClientHttp2Stream } from './stream.ts';
import type { RequestOptions } from './stream.ts';

/** Max concurrent streams until the server's SETTINGS arrive. */
const MAX_CONCURRENT = 100;

/** Simulates `ClientHttp2Session`: the client's end of an HTTP/2 connection. */
export class ClientHttp2Session extends Http2Session {
  readonly type = 1;
  private readonly defaults: { readonly authority: string; readonly scheme: string };
  private readonly queuedStreams = new Set<ClientHttp2Stream>();
  private readonly initialMaxStreams: number;
  private next = 1;
  private hasRemoteSettings = false;

  /** @param defaults the default `:authority` and `:scheme` of requests */
  constructor(
    transport: SessionSocket,
    options: SessionOptions,
    defaults: { readonly authority: string; readonly scheme: string },
  ) {
    super(transport, options);
    this.defaults = defaults;
    this.initialMaxStreams = options.peerMaxConcurrentStreams ?? MAX_CONCURRENT;
    this.on('connect', () => this.openQueuedStreams());
    this.on('remoteSettings', () => {
      this.hasRemoteSettings = true;
      this.openQueuedStreams();
    });
  }

  request(given: Headers | readonly unknown[] = {}, options: RequestOptions = {}): ClientHttp2Stream {
    const { authority, scheme } = this.defaults;
    const refusal = this.destroyed
      ? 'ERR_HTTP2_INVALID_SESSION'
      : this.closed
        ? 'ERR_HTTP2_GOAWAY_SESSION'
        : null;
    expectHeaders(given);
    expectObjectIfGiven('options', options);
    const headers = Object.assign(
      Object.create(null) as Headers,
      Array.isArray(given) ? headersFromList(given) : given,
    );
    headers[':method'] ??= 'GET';
    if (headers[':method'] !== 'CONNECT' || headers[':protocol'] !== undefined) {
      if (headers['host'] === undefined) headers[':authority'] ??= authority;
      headers[':scheme'] ??= scheme;
      headers[':path'] ??= '/';
    } else {
      if (headers[':authority'] === undefined) throw http2Error('ERR_HTTP2_CONNECT_AUTHORITY');
      if (headers[':scheme'] !== undefined) throw http2Error('ERR_HTTP2_CONNECT_SCHEME');
      if (headers[':path'] !== undefined) throw http2Error('ERR_HTTP2_CONNECT_PATH');
    }
    if (options.endStream !== undefined) expectBoolean('options.endStream', options.endStream);
    const fields = fieldsOf(headers, REQUEST_PSEUDO_HEADERS, this.allowsRepeatedFields);
    const stream = new ClientHttp2Stream(this, headers, fields, options);
    if (refusal !== null) {
      process.nextTick(() => stream.destroy(http2Error(refusal)));
      return stream;
    }
    this.queuedStreams.add(stream);
    if (!this.connecting) this.openQueuedStreams();
    return stream;
  }

  override ended(stream: ClientHttp2Stream): void {
    this.queuedStreams.delete(stream);
    super.ended(stream);
    this.openQueuedStreams();
  }

  protected override get nextStream(): number {
    return this.next;
  }

  protected override get hasQueuedRequests(): boolean {
    return this.queuedStreams.size > 0;
  }

  protected override cancelQueuedRequests(reason: Error): void {
    for (const stream of [...this.queuedStreams]) stream.destroy(reason);
  }

  protected override begin(): void {
    this.write(PREFACE);
    super.begin();
  }

  /** Ignores HEADERS on an unknown stream, because a server cannot open one. */
  protected override handleNewStream(): void {}

  /** Opens queued streams, up to the server's concurrency limit. */
  private openQueuedStreams(): void {
    if (this.connecting || this.destroyed) return;
    const maxStreams = this.hasRemoteSettings
      ? this.remoteSettings.maxConcurrentStreams
      : this.initialMaxStreams;
    for (const stream of this.queuedStreams) {
      if (this.streams.size >= maxStreams) return;
      this.queuedStreams.delete(stream);
      this.streams.set(this.next, stream);
      this.next += 2;
      stream.open(this.next - 2, this);
    }
  }
}
