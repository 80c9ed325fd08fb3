import { connect } from 'node:net';
import type { Socket } from 'node:net';
import type { Writer } from './write-load.ts';

const HEAD_END = Buffer.from('\r\n\r\n');
const CHUNKS_END = Buffer.from('\r\n0\r\n\r\n');

/** So many clients of the store at a port, each with a connection of its own. */
export function httpWriters(port: number, clients: number): readonly Writer[] {
  return Array.from({ length: clients }, () => new HttpWriter(port));
}

/** `PUT /KEY` over HTTP/1.1, one request at a time. */
class HttpWriter implements Writer {
  private readonly socket: Socket;
  private answer = Buffer.alloc(0);
  private answered: (isAcknowledged: boolean) => void = () => {};
  private failed: (error: Error) => void = () => {};

  constructor(port: number) {
    this.socket = connect(port, '127.0.0.1').setNoDelay(true);
    this.socket.on('data', (piece) => {
      this.answer = this.answer.length === 0 ? piece : Buffer.concat([this.answer, piece]);
      if (!isComplete(this.answer)) return;
      const status = Number(this.answer.toString('latin1', 9, 12));
      this.answer = Buffer.alloc(0);
      this.answered(status < 300);
    });
    this.socket.on('error', (error) => {
      this.failed(error);
    });
    this.socket.on('close', () => {
      this.failed(new Error('the store has closed a connection'));
    });
  }

  write(key: string, value: string): Promise<boolean> {
    return new Promise((answered, failed) => {
      this.answered = answered;
      this.failed = failed;
      const head = `PUT ${key} HTTP/1.1\r\nhost: localhost\r\ncontent-length: ${String(value.length)}\r\n\r\n`;
      this.socket.write(head + value, 'latin1');
    });
  }

  close(): void {
    this.socket.destroy();
  }
}

function isComplete(answer: Buffer): boolean {
  const end = answer.indexOf(HEAD_END);
  if (end < 0) return false;
  const head = answer.toString('latin1', 0, end).toLowerCase();
  if (head.includes('transfer-encoding: chunked'))
    return answer.subarray(-CHUNKS_END.length).equals(CHUNKS_END);
  const length = Number(/content-length: (\d+)/.exec(head)?.[1] ?? 0);
  return answer.length >= end + HEAD_END.length + length;
}
