import type { Socket } from './socket.ts';

/** Takes what comes in the place of the stream: the option `onread` of a socket. */
export interface OnRead {
  readonly buffer: Uint8Array | (() => Uint8Array);
  readonly callback: (size: number, buffer: Uint8Array) => unknown;
}

const NOTHING = Buffer.alloc(0);

/** Puts what comes on a socket into a buffer of the program, as often as it takes. */
export class OnReadBuffer {
  private readonly socket: Socket;
  private readonly given: OnRead;
  private next: Uint8Array;
  private rest: Buffer = NOTHING;
  private isPaused = false;
  /** Called once all has been handed over. */
  private whenEmpty: (() => void) | null = null;

  constructor(socket: Socket, given: OnRead) {
    this.socket = socket;
    this.given = given;
    this.next = this.nextBuffer();
  }

  /** Returns whether more is welcome. */
  take(data: Buffer): boolean {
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
      if (this.take(NOTHING)) this.socket._read();
    });
  }

  /** Calls back now, or when the program has taken what is left, and wants more. */
  end(action: () => void): void {
    if (this.rest.length === 0 && !this.isPaused) action();
    else this.whenEmpty = action;
  }

  private nextBuffer(): Uint8Array {
    const { buffer } = this.given;
    return typeof buffer === 'function' ? buffer() : buffer;
  }
}
