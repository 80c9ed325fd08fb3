import { connect } from 'node:net';
import type { Socket } from 'node:net';
import type { Writer } from './write-load.ts';

/** Bytes are kept as latin1 text here: joining short strings is cheaper than joining buffers. */
const bytes = String.fromCharCode;

const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
const FRAME_HEAD = 9;
const FRAME = { data: 0, headers: 1, reset: 3, settings: 4, ping: 6, goAway: 7, windowUpdate: 8 } as const;
const FLAG = { endStream: 1, ack: 1, endHeaders: 4 } as const;

/** Room for the responses of some twenty million writes on one connection. */
const RECEIVE_WINDOW = 2 ** 30;

/** HPACK: `:method POST` and `:scheme http` from the static table. */
const POST = bytes(0x83, 0x86);

/** The first request puts `:path`, `:authority`, `content-type` and `te` into the dynamic table. */
const FIRST_HEADERS = [
  POST,
  bytes(0x44) + sized('/etcdserverpb.KV/Put'),
  bytes(0x41) + sized('localhost'),
  bytes(0x5f) + sized('application/grpc'),
  bytes(0x40) + sized('te') + sized('trailers'),
].join('');

/** The others name them by their places there. */
const LATER_HEADERS = POST + bytes(0xc1, 0xc0, 0xbf, 0xbe);

interface Call {
  hasMessage: boolean;
  readonly answered: (isAcknowledged: boolean) => void;
  readonly failed: (error: Error) => void;
}

/** So many clients of etcd at a port. They share one connection, with which etcd is faster than with one for each. */
export function grpcWriters(port: number, clients: number): readonly Writer[] {
  return new Array<Writer>(clients).fill(new GrpcWriter(port));
}

/**
 * etcd's `KV.Put` as HTTP/2 frames on a socket: `node:http2` would take processor time from etcd. Keys and values have less
 * than 128 bytes, so the writes of some hundred clients always fit into the window of the server.
 */
class GrpcWriter implements Writer {
  private readonly socket: Socket;
  /** By stream. */
  private readonly calls = new Map<number, Call>();
  private nextStream = 1;
  private received = Buffer.alloc(0);
  /** Acknowledgements wait here for the next request, and requests of one moment for each other. */
  private unsent =
    PREFACE + frame(FRAME.settings, 0, 0, '') + frame(FRAME.windowUpdate, 0, 0, uint32(RECEIVE_WINDOW));
  private isSending = false;

  constructor(port: number) {
    this.socket = connect(port, '127.0.0.1').setNoDelay(true);
    this.socket.on('data', (piece) => {
      this.receive(this.received.length === 0 ? piece : Buffer.concat([this.received, piece]));
    });
    this.socket.on('error', (error) => {
      this.fail(error);
    });
    this.socket.on('close', () => {
      this.fail(new Error('etcd has closed a connection'));
    });
  }

  write(key: string, value: string): Promise<boolean> {
    const stream = this.nextStream;
    this.nextStream += 2;
    // A PutRequest has the key as field 1 and the value as field 2. gRPC puts "not compressed" and the length before it.
    const request = bytes(0x0a) + sized(key) + bytes(0x12) + sized(value);
    this.unsent +=
      frame(FRAME.headers, FLAG.endHeaders, stream, stream === 1 ? FIRST_HEADERS : LATER_HEADERS) +
      frame(FRAME.data, FLAG.endStream, stream, bytes(0) + uint32(request.length) + request);
    if (!this.isSending) process.nextTick(this.send);
    this.isSending = true;
    return new Promise((answered, failed) => this.calls.set(stream, { hasMessage: false, answered, failed }));
  }

  close(): void {
    this.socket.destroy();
  }

  private readonly send = (): void => {
    this.socket.write(this.unsent, 'latin1');
    this.unsent = '';
    this.isSending = false;
  };

  private receive(data: Buffer<ArrayBuffer>): void {
    let at = 0;
    while (at + FRAME_HEAD <= data.length) {
      const end = at + FRAME_HEAD + data.readUIntBE(at, 3);
      if (end > data.length) break;
      this.handle(data, at, end);
      at = end;
    }
    this.received = data.subarray(at);
  }

  private handle(data: Buffer, at: number, end: number): void {
    const type = data.readUInt8(at + 3);
    const flags = data.readUInt8(at + 4);
    const stream = data.readUInt32BE(at + 5);
    const call = this.calls.get(stream);
    if (call !== undefined) {
      if (type === FRAME.data && end > at + FRAME_HEAD) call.hasMessage = true;
      if (type === FRAME.reset || (type === FRAME.headers && (flags & FLAG.endStream) !== 0)) {
        this.calls.delete(stream);
        // A call that fails ends without a message.
        call.answered(call.hasMessage);
      }
    } else if (type === FRAME.goAway) {
      this.fail(new Error(`etcd has ended a connection with error ${String(data.readUInt32BE(at + 13))}`));
    } else if ((type === FRAME.settings || type === FRAME.ping) && (flags & FLAG.ack) === 0) {
      const payload = type === FRAME.ping ? data.toString('latin1', at + FRAME_HEAD, end) : '';
      this.unsent += frame(type, FLAG.ack, 0, payload);
    }
  }

  private fail(error: Error): void {
    for (const { failed } of this.calls.values()) failed(error);
    this.calls.clear();
  }
}

function frame(type: number, flags: number, stream: number, payload: string): string {
  return bytes(0, payload.length >> 8, payload.length & 0xff, type, flags) + uint32(stream) + payload;
}

function uint32(value: number): string {
  return bytes(value >>> 24, (value >> 16) & 0xff, (value >> 8) & 0xff, value & 0xff);
}

/** A short text after its length, as both HPACK and Protocol Buffers write it. */
function sized(text: string): string {
  if (text.length >= 127) throw new RangeError('the length of a text has to fit into one byte');
  return bytes(text.length) + text;
}
