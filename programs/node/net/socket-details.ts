import { Duplex } from 'node:stream';
import { NOWHERE } from './socket-ends.ts';
import type { End, Ends } from './socket-ends.ts';
import type { Handle } from './socket-handle.ts';
import type { SocketOptions } from './socket-options.ts';

/** The addresses and options of a socket, without its data transfer. */
export class SocketDetails extends Duplex {
  connecting = false;
  _handle: Handle | null = null;
  // Internal fields of Node that packages read.
  _host: string | null = null;
  _hadError = false;
  _parent: object | null = null;
  _server: object | null = null;
  server: object | null | undefined = null;
  #ends: Ends | null = null;
  /** The peer's address, cached once the program has read it. */
  #knownPeer: End | undefined;
  #hasNoDelay: boolean;
  #keepsAlive: boolean;
  #keepAliveSeconds: number;

  constructor(options: SocketOptions) {
    super(options);
    this._handle = options.handle ?? null;
    this.#hasNoDelay = Boolean(options.noDelay);
    this.#keepsAlive = Boolean(options.keepAlive);
    this.#keepAliveSeconds = Math.max(0, Math.trunc(Number(options.keepAliveInitialDelay ?? 0) / 1000));
  }

  /** The addresses of both ends, while there is a connection. */
  get ends(): Ends | null {
    return this.#ends;
  }

  set ends(ends: Ends | null) {
    this.#ends = ends;
  }

  get _connecting(): boolean {
    return this.connecting;
  }

  private get peer(): End {
    if (!this.connecting) this.#knownPeer ??= this.#ends?.peer;
    return this.#knownPeer ?? NOWHERE;
  }

  get remoteAddress(): string | undefined {
    return this.peer.address;
  }

  get remoteFamily(): string | undefined {
    return this.peer.family;
  }

  get remotePort(): number | undefined {
    return this.peer.port;
  }

  get localAddress(): string | undefined {
    return this.#ends?.own.address;
  }

  get localFamily(): string | undefined {
    return this.#ends?.own.family;
  }

  get localPort(): number | undefined {
    return this.#ends?.own.port;
  }

  address(): End {
    return this.#ends?.own ?? {};
  }

  _getpeername(): End {
    return this.peer;
  }

  _getsockname(): End {
    return this.address();
  }

  setNoDelay(given: unknown = true): this {
    const isWanted = Boolean(given);
    if (isWanted !== this.#hasNoDelay) this._handle?.setNoDelay?.(isWanted);
    this.#hasNoDelay = isWanted;
    return this;
  }

  setKeepAlive(given?: unknown, delayMs = 0): this {
    const [isWanted, seconds] = [Boolean(given), Math.trunc(delayMs / 1000)];
    const isNew = isWanted !== this.#keepsAlive || (isWanted && seconds !== this.#keepAliveSeconds);
    if (isNew) this._handle?.setKeepAlive?.(isWanted, seconds);
    this.#keepsAlive = isWanted;
    this.#keepAliveSeconds = seconds;
    return this;
  }

  /** Applies the stored options to the handle of a new connection. */
  protected tune(): void {
    if (this.#hasNoDelay) this._handle?.setNoDelay(true);
    if (this.#keepsAlive) this._handle?.setKeepAlive(true, this.#keepAliveSeconds);
  }
}
