import type { EventEmitter } from 'node:events';
import { CODE, protocolError } from './protocol/errors.ts';
import { END_STREAM, FRAME, PREFACE } from './protocol/frames.ts';
import type { Field } from './protocol/header-block.ts';
import { headersOf, rawHeadersOf } from './protocol/headers.ts';
import { unsupportedFunction } from '../unsupported/unsupported.ts';
import { ServerHttp2Stream } from './server-stream.ts';
import { Http2Session } from './session.ts';
import type { SessionSocket, SessionOptions } from './session.ts';

const UNSUPPORTED_HINT =
  'Remove the call: simulated clients connect only to the address that their program specifies.';

/** Simulates `ServerHttp2Session`: the server's end of an HTTP/2 connection. */
export class ServerHttp2Session extends Http2Session {
  readonly type = 0;
  readonly altsvc = unsupportedFunction('http2.ServerHttp2Session.altsvc', UNSUPPORTED_HINT);
  readonly origin = unsupportedFunction('http2.ServerHttp2Session.origin', UNSUPPORTED_HINT);
  readonly server: EventEmitter | undefined;
  /** The part of the client preface that is still expected. */
  private remainingPreface = PREFACE;

  constructor(transport: SessionSocket, options: SessionOptions, server?: EventEmitter) {
    super(transport, options);
    this.server = server;
  }

  protected override get nextStream(): number {
    return 2;
  }

  protected override get hasQueuedRequests(): boolean {
    return false;
  }

  protected override cancelQueuedRequests(): void {}

  protected override handleData(data: Buffer): void {
    const { remainingPreface } = this;
    const first = data.subarray(0, remainingPreface.length);
    if (!first.equals(remainingPreface.subarray(0, first.length))) {
      this.destroy(protocolError(), CODE.protocol);
      return;
    }
    this.remainingPreface = remainingPreface.subarray(first.length);
    super.handleData(data.subarray(first.length));
  }

  protected override handleNewStream(id: number, fields: readonly Field[], flags: number): void {
    if (id <= this.lastStream) return;
    const isRefused = this.closed || this.streams.size >= this.localSettings.maxConcurrentStreams;
    if (isRefused) {
      const payload = Buffer.alloc(4);
      payload.writeUInt32BE(CODE.refused);
      this.send(FRAME.reset, 0, id, payload);
      return;
    }
    this.lastStream = id;
    const headers = headersOf(fields);
    const stream = new ServerHttp2Stream(this, id, headers);
    this.streams.set(id, stream);
    if ((flags & END_STREAM) !== 0) stream.endWithoutBody();
    this.emit('stream', stream, headers, flags, rawHeadersOf(fields));
  }
}
