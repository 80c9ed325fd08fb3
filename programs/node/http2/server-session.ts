import type { EventEmitter } from 'node:events';
import { CODE, protocolError } from './protocol/errors.ts';
import { END_STREAM, FRAME, PREFACE } from './protocol/frames.ts';
import type { Field } from './protocol/header-block.ts';
import { headersOf, rawHeadersOf } from './protocol/headers.ts';
import { unsupportedFunction } from '../unsupported/unsupported.ts';
import { ServerHttp2Stream } from './server-stream.ts';
import { Http2Session } from './session.ts';
import type { SessionSocket, SessionOptions } from './session.ts';

const UNSUPPORTED_HINT = 'Leave it out: clients go where their programs tell them to.';

/** `ServerHttp2Session`. */
export class ServerHttp2Session extends Http2Session {
  readonly type = 0;
  readonly altsvc = unsupportedFunction('http2.ServerHttp2Session.altsvc', UNSUPPORTED_HINT);
  readonly origin = unsupportedFunction('http2.ServerHttp2Session.origin', UNSUPPORTED_HINT);
  readonly server: EventEmitter | undefined;
  /** The part of the client preface that is still expected. */
  private awaited = PREFACE;

  constructor(carrier: SessionSocket, options: SessionOptions, server?: EventEmitter) {
    super(carrier, options);
    this.server = server;
  }

  protected override get nextStream(): number {
    return 2;
  }

  protected override get hasWaiting(): boolean {
    return false;
  }

  protected override cancelWaiting(): void {}

  protected override take(data: Buffer): void {
    const { awaited } = this;
    const first = data.subarray(0, awaited.length);
    if (!first.equals(awaited.subarray(0, first.length))) {
      this.destroy(protocolError(), CODE.protocol);
      return;
    }
    this.awaited = awaited.subarray(first.length);
    super.take(data.subarray(first.length));
  }

  protected override takeNew(id: number, fields: readonly Field[], flags: number): void {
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
    if ((flags & END_STREAM) !== 0) stream.withoutBody();
    this.emit('stream', stream, headers, flags, rawHeadersOf(fields));
  }
}
