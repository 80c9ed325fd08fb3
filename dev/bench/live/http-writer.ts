import { connect } from 'node:net';
import type { Socket } from 'node:net';
import type { Writer } from './write-load.ts';

const HEAD_END = Buffer.from('\r\n\r\n');
const CHUNKS_END = Buffer.from('\r\n0\r\n\r\n');

/** Returns writers for the given number of HTTP clients, each with its own connection. */
export function httpWriters(port: number, clients: number): readonly Writer[] {
  return Array.from({ length: clients }, () => new HttpWriter(port));
}

/** Sends `PUT /KEY` over HTTP/1.1, one request at a time. */
class HttpWriter implements Writer {
  private readonly socket: Socket;
  private response = Buffer.alloc(0);
  private resolve: (isAcknowledged: boolean) => void = () => {};
  private reject: (error: Error) => void = () => {};

  constructor(port: number) {
    this.socket = connect(port, '127.0.0.1').setNoDelay(true);
    this.socket.on('data', (piece: Buffer<ArrayBuffer>) => {
      this.response = this.response.length === 0 ? piece : Buffer.concat([this.response, piece]);
      if (!isComplete(this.response)) return;
      const status = Number(this.response.toString('latin1', 9, 12));
      this.response = Buffer.alloc(0);
      this.resolve(status < 300);
    });
    this.socket.on('error', (error) => {
      this.reject(error);
    });
    this.socket.on('close', () => {
      this.reject(new Error('the store has closed a connection'));
    });
  }

  write(key: string, value: string): Promise<boolean> {
    return new Promise((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
      const head = `PUT ${key} HTTP/1.1\r\nhost: localhost\r\ncontent-length: ${String(value.length)}\r\n\r\n`;
      this.socket.write(head + value, 'latin1');
    });
  }

  close(): void {
    this.socket.destroy();
  }
}

function isComplete(response: Buffer): boolean {
  const end = response.indexOf(HEAD_END);
  if (end < 0) return false;
  const head = response.toString('latin1', 0, end).toLowerCase();
  if (head.includes('transfer-encoding: chunked'))
    return response.subarray(-CHUNKS_END.length).equals(CHUNKS_END);
  const length = Number(/content-length: (\d+)/.exec(head)?.[1] ?? 0);
  return response.length >= end + HEAD_END.length + length;
}
