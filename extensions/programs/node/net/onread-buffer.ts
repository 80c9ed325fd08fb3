import type { Socket } from './socket.ts';

/** A socket's `onread` option, which receives data instead of the stream. */
export interface OnRead {
  readonly buffer: Uint8Array | (() => Uint8Array);
  readonly callback: (size: number, buffer: Uint8Array) => unknown;
}

const EMPTY_BUFFER = Buffer.alloc(0);

/** Delivers a socket's data through the program's `onread` buffer, in as many chunks as needed. */
export class OnReadBuffer {
  private readonly socket: Socket;
  private readonly given: OnRead;
  private next: Uint8Array;
  private rest: Buffer = EMPTY_BUFFER;
  private isPaused = false;
  /** The callback to run once all buffered data has been delivered. */
  private whenEmpty: (() => void) | null = null;

  constructor(socket: Socket, given: OnRead) {
    this.socket = socket;
    this.given = given;
    this.next = this.nextBuffer();
  }

  /** Delivers data. Returns false for backpressure. */
  deliver(data: Buffer): boolean {
    this.rest = this.rest.length === 0 ? data : Buffer.concat([this.rest, data]);
    while (this.rest.length > 0 && !this.isPaused) {
      const into = this.next;
      const part = this.rest.subarray(0, into.length);
      into.set(part);
      this.rest = this.rest.subarray(part.length);
      if (Reflect.apply(this.given.callback, this.socket, [part.length, into]) === false)
        this.isPaused = true;
      this.next = this.nextBuffer();
    }
    if (this.rest.length === 0 && !this.isPaused) this.whenEmpty?.();
    return !this.isPaused;
  }

  pause(): void {
    this.isPaused = true;
  }

  resume(): void {
    if (!this.isPaused) return;
    this.isPaused = false;
    process.nextTick(() => {
      if (this.deliver(EMPTY_BUFFER)) this.socket._read();
    });
  }

  /** Calls back now, or once the program has consumed the remaining data and is not paused. */
  end(action: () => void): void {
    if (this.rest.length === 0 && !this.isPaused) action();
    else this.whenEmpty = action;
  }

  private nextBuffer(): Uint8Array {
    const { buffer } = this.given;
    return typeof buffer === 'function' ? buffer() : buffer;
  }
}
