import type { Socket } from './socket.ts';
import { nodeKeepAlive } from '../../os/tcp/keep-alive.ts';
import type { KeepAliveSettings } from '../../os/tcp/keep-alive.ts';

/** A dummy file descriptor, for packages that check whether the socket is open. */
const DESCRIPTOR = 20;

/** Replaces a socket's native handle. Some packages read it, patch its methods, or close it. */
export class Handle {
  readonly fd = DESCRIPTOR;
  /** Node's HTTP agent sets this while the socket is in its pool, and again when it takes the socket out. */
  declare onread?: () => void;
  readonly #socket: Socket;
  readonly #onClose: () => void;

  constructor(socket: Socket, onClose: () => void) {
    this.#socket = socket;
    this.#onClose = onClose;
  }

  get owner(): Socket {
    return this.#socket;
  }

  get reading(): boolean {
    return this.#socket.isReading;
  }

  /**
   * Ignores the flag that Node's HTTP code sets when it starts or stops reading. Here the stream controls
   * reading.
   */
  set reading(_isReading: boolean) {}

  get bytesRead(): number {
    return this.#socket.bytesRead;
  }

  get bytesWritten(): number {
    return this.#socket._bytesDispatched;
  }

  get writeQueueSize(): number {
    return this.#socket.queued;
  }

  close(done?: () => void): void {
    this.#onClose();
    if (done !== undefined) process.nextTick(done);
  }

  getAsyncId(): number {
    return 1;
  }

  getsockname(address: object): number {
    Object.assign(address, this.#socket.ends?.own);
    return 0;
  }

  getpeername(address: object): number {
    Object.assign(address, this.#socket.ends?.peer);
    return 0;
  }

  hasRef(): boolean {
    return this.#socket.isReferenced;
  }

  ref(): void {
    this.#socket.ref();
  }

  unref(): void {
    this.#socket.unref();
  }

  readStart(): void {}

  readStop(): void {}

  /** A no-op: Nagle's algorithm is not simulated. */
  setNoDelay(_isWanted: boolean): void {}

  setKeepAlive(enable: boolean, seconds: number, probes: Partial<KeepAliveSettings> = {}): void {
    this.#socket._keepAlive(enable ? { ...nodeKeepAlive(seconds), ...(seconds >= 1 && probes) } : null);
  }
}
