import { connect } from 'node:net';
import type { Socket } from 'node:net';
import type { Writer } from './write-load.ts';

/** Builds a latin1 string from bytes. Concatenating short strings is cheaper than concatenating buffers. */
const bytes = String.fromCharCode;

const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
const FRAME_HEAD = 9;
const FRAME = { data: 0, headers: 1, reset: 3, settings: 4, ping: 6, goAway: 7, windowUpdate: 8 } as const;
const FLAG = { endStream: 1, ack: 1, endHeaders: 4 } as const;

/** The HTTP/2 receive window in bytes, enough for the responses to about twenty million writes. */
const RECEIVE_WINDOW = 2 ** 30;

/** HPACK: `:method POST` and `:scheme http` from the static table. */
const POST = bytes(0x83, 0x86);

/** The first request puts `:path`, `:authority`, `content-type` and `te` into the dynamic table. */
const FIRST_HEADERS = [
  POST,
  bytes(0x44) + withLengthPrefix('/etcdserverpb.KV/Put'),
  bytes(0x41) + withLengthPrefix('localhost'),
  bytes(0x5f) + withLengthPrefix('application/grpc'),
  bytes(0x40) + withLengthPrefix('te') + withLengthPrefix('trailers'),
].join('');

/** Later requests refer to these headers by their indexes in the dynamic table. */
const LATER_HEADERS = POST + bytes(0xc1, 0xc0, 0xbf, 0xbe);

interface Call {
  hasMessage: boolean;
  readonly resolve: (isAcknowledged: boolean) => void;
  readonly reject: (error: Error) => void;
}

/**
 * Returns writers for the given number of etcd clients. They share one connection, because etcd is faster
 * that way.
 */
export function grpcWriters(port: number, clients: number): readonly Writer[] {
  return new Array<Writer>(clients).fill(new GrpcWriter(port));
}

/**
 * Sends etcd's `KV.Put` as raw HTTP/2 frames, because `node:http2` would take CPU time from etcd. Keys and
 * values are shorter than 128 bytes, so the writes of a few hundred clients always fit into the server's
 * flow-control window.
 */
class GrpcWriter implements Writer {
  private readonly socket: Socket;
  /** The pending calls, by stream id. */
  private readonly calls = new Map<number, Call>();
  private nextStream = 1;
  private received = Buffer.alloc(0);
  /**
   * The send buffer. Acknowledgements wait in it for the next request, and requests of the same tick are sent
   * together.
   */
  private unsent =
    PREFACE + frame(FRAME.settings, 0, 0, '') + frame(FRAME.windowUpdate, 0, 0, uint32(RECEIVE_WINDOW));
  private isSending = false;

  constructor(port: number) {
    this.socket = connect(port, '127.0.0.1').setNoDelay(true);
    this.socket.on('data', (piece: Buffer<ArrayBuffer>) => {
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
    const request = bytes(0x0a) + withLengthPrefix(key) + bytes(0x12) + withLengthPrefix(value);
    this.unsent +=
      frame(FRAME.headers, FLAG.endHeaders, stream, stream === 1 ? FIRST_HEADERS : LATER_HEADERS) +
      frame(FRAME.data, FLAG.endStream, stream, bytes(0) + uint32(request.length) + request);
    if (!this.isSending) process.nextTick(this.send);
    this.isSending = true;
    return new Promise((resolve, reject) => this.calls.set(stream, { hasMessage: false, resolve, reject }));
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
        call.resolve(call.hasMessage);
      }
    } else if (type === FRAME.goAway) {
      this.fail(new Error(`etcd has ended a connection with error ${String(data.readUInt32BE(at + 13))}`));
    } else if ((type === FRAME.settings || type === FRAME.ping) && (flags & FLAG.ack) === 0) {
      const payload = type === FRAME.ping ? data.toString('latin1', at + FRAME_HEAD, end) : '';
      this.unsent += frame(type, FLAG.ack, 0, payload);
    }
  }

  private fail(error: Error): void {
    for (const { reject } of this.calls.values()) reject(error);
    this.calls.clear();
  }
}

function frame(type: number, flags: number, stream: number, payload: string): string {
  return bytes(0, payload.length >> 8, payload.length & 0xff, type, flags) + uint32(stream) + payload;
}

function uint32(value: number): string {
  return bytes(value >>> 24, (value >> 16) & 0xff, (value >> 8) & 0xff, value & 0xff);
}

/** Prefixes a short string with its length, as both HPACK and Protocol Buffers do. */
function withLengthPrefix(text: string): string {
  if (text.length >= 127) throw new RangeError('the length of a text has to fit into one byte');
  return bytes(text.length) + text;
}
