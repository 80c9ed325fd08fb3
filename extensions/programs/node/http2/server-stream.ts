import { http2Error } from './protocol/errors.ts';
import { END_STREAM } from './protocol/frames.ts';
import { expectHeaders, fieldsOf, headersFromList } from './protocol/headers.ts';
import type { Headers } from './protocol/headers.ts';
import type { Field } from './protocol/header-block.ts';
import { unsupportedFunction } from '../unsupported/unsupported.ts';
import { withCode, expectObjectIfGiven } from '../internal/argument-errors.ts';
import { dateHeader } from '../http/http.ts';
import type { Http2Session } from './session.ts';
import { Http2Stream } from './stream.ts';

/** The options of `respond`. */
export interface ResponseOptions {
  readonly endStream?: boolean;
  readonly waitForTrailers?: boolean;
  readonly sendDate?: boolean;
}

/** Status codes without a body. */
const BODYLESS_STATUSES: readonly number[] = [204, 205, 304];

const SEND_FILE_HINT = 'Send the file as a stream: fs.createReadStream(path).pipe(stream).';

/** Simulates `ServerHttp2Stream`: the server's end of one request and its response. */
export class ServerHttp2Stream extends Http2Stream {
  readonly pushAllowed = false;
  readonly pushStream = unsupportedFunction(
    'http2.ServerHttp2Stream.pushStream',
    'Let the client request the resource.',
  );
  readonly respondWithFD = unsupportedFunction('http2.ServerHttp2Stream.respondWithFD', SEND_FILE_HINT);
  readonly respondWithFile = unsupportedFunction('http2.ServerHttp2Stream.respondWithFile', SEND_FILE_HINT);
  readonly sentInfoHeaders: Headers[] = [];

  constructor(session: Http2Session, id: number, headers: Headers) {
    super(session);
    this.assignId(id, session);
    this.headRequest = headers[':method'] === 'HEAD';
  }

  respond(given: Headers | readonly unknown[] = {}, options: ResponseOptions = {}): void {
    if (this.destroyed || this.closed) throw http2Error('ERR_HTTP2_INVALID_STREAM');
    if (this.headersSent) throw http2Error('ERR_HTTP2_HEADERS_SENT');
    expectObjectIfGiven('options', options);
    expectHeaders(given);
    const headers = { ...(Array.isArray(given) ? headersFromList(given) : (given as Headers)) };
    const status = Number(headers[':status'] ?? 200);
    if (!(status >= 200 && status <= 599))
      throw withCode(new RangeError(`Invalid status code: ${status}`), 'ERR_HTTP2_STATUS_INVALID');
    headers[':status'] = status;
    if (options.sendDate !== false) headers['date'] ??= dateHeader();
    const fields = fieldsOf(headers, [':status'], this.session?.allowsRepeatedFields);
    const isEmpty = options.endStream === true || BODYLESS_STATUSES.includes(status) || this.headRequest;
    this.headersSent = true;
    this.sentHeaders = headers;
    this.waitsForTrailers = options.waitForTrailers === true;
    this.holdHeaders(fields, isEmpty && !this.waitsForTrailers);
    if (isEmpty) this.end();
  }

  /** Sends an informational (1xx) response. */
  additionalHeaders(headers: Headers): void {
    if (this.destroyed || this.closed) throw http2Error('ERR_HTTP2_INVALID_STREAM');
    if (this.headersSent) throw http2Error('ERR_HTTP2_HEADERS_AFTER_RESPOND');
    expectObjectIfGiven('headers', headers);
    const sent = { ...headers };
    const given = sent[':status'];
    if (given !== undefined && given !== null) {
      const status = Math.trunc(Number(given)) || 0;
      if (status === 101) throw http2Error('ERR_HTTP2_STATUS_101');
      if (status < 100 || status >= 200)
        throw withCode(
          new RangeError(`Invalid informational status code: ${status}`),
          'ERR_HTTP2_INVALID_INFO_STATUS',
        );
      sent[':status'] = status;
    }
    const fields = fieldsOf(sent, [':status'], this.session?.allowsRepeatedFields);
    this.sentInfoHeaders.push(sent);
    this.sendHeaders(fields, false);
  }

  /** Handles the trailers of the request. */
  override handleHeaders(fields: readonly Field[], flags: number): void {
    if (this.destroyed) return;
    this.touch();
    this.emitHeaders('trailers', fields, flags);
    if ((flags & END_STREAM) !== 0 && !this.destroyed) this.markEndReceived();
  }

  /** Ends the readable side, for a request whose HEADERS frame announced that it has no body. */
  endWithoutBody(): void {
    this.endAfterHeaders = true;
    this.markEndReceived();
  }

  override _write(...given: Parameters<Http2Stream['_write']>): void {
    this.respondIfNeeded();
    super._write(...given);
  }

  override _final(...given: Parameters<Http2Stream['_final']>): void {
    this.respondIfNeeded();
    super._final(...given);
  }

  protected override get isUnread(): boolean {
    return this.readableFlowing === null;
  }

  private respondIfNeeded(): void {
    if (!this.headersSent && !this.closed && !this.destroyed) this.respond();
  }
}
