import { Duplex } from 'node:stream';
import { NO_ADDRESS } from './socket-endpoints.ts';
import type { Endpoint, Endpoints } from './socket-endpoints.ts';
import type { Handle } from './socket-handle.ts';
import type { SocketOptions } from './socket-options.ts';
import { expectInteger } from '../internal/argument-errors.ts';
import { SECOND } from '../../../../sim/index.ts';
import type { KeepAliveSettings } from '../../os/tcp/keep-alive.ts';

/**
 * The base class of `Socket`, which holds its addresses and TCP options but transfers no data. The subclasses
 * write `connecting`, `_handle` and `ends`, and reset them on destroy. Options can be set before there is a
 * connection, so they are stored for `applySocketOptions`.
 */
export class SocketDetails extends Duplex {
  connecting = false;
  _handle: Handle | null = null;
  // Internal fields of Node that packages read.
  _host: string | null = null;
  _hadError = false;
  _parent: object | null = null;
  _server: object | null = null;
  server: object | null | undefined = null;
  #ends: Endpoints | null = null;
  /** The peer's address, cached once the program has read it. It outlasts `ends`, until `undestroy`. */
  #knownPeer: Endpoint | undefined;
  #typeOfService = 0;
  #hasNoDelay: boolean;
  #keepsAlive: boolean;
  #keepAliveSeconds: number;
  #probes: Partial<KeepAliveSettings> = {};

  constructor(options: SocketOptions) {
    super(options);
    this._handle = options.handle ?? null;
    this.#hasNoDelay = Boolean(options.noDelay);
    this.#keepsAlive = Boolean(options.keepAlive);
    this.#keepAliveSeconds = Math.max(0, Math.trunc(Number(options.keepAliveInitialDelay ?? 0) / 1000));
  }

  /** The addresses of both ends, while there is a connection. */
  get ends(): Endpoints | null {
    return this.#ends;
  }

  set ends(ends: Endpoints | null) {
    this.#ends = ends;
  }

  get _connecting(): boolean {
    return this.connecting;
  }

  private get peer(): Endpoint {
    if (!this.connecting) this.#knownPeer ??= this.#ends?.peer;
    return this.#knownPeer ?? NO_ADDRESS;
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

  address(): Endpoint {
    return this.#ends?.own ?? {};
  }

  _getpeername(): Endpoint {
    return this.peer;
  }

  _getsockname(): Endpoint {
    return this.address();
  }

  setNoDelay(given: unknown = true): this {
    const enable = Boolean(given);
    if (enable !== this.#hasNoDelay) this._handle?.setNoDelay?.(enable);
    this.#hasNoDelay = enable;
    return this;
  }

  /** The type of service is only stored: the simulated network has no priorities. */
  setTypeOfService(tos: unknown): this {
    expectInteger('tos', tos, 0, 255);
    this.#typeOfService = tos;
    return this;
  }

  getTypeOfService(): number {
    return this.#typeOfService;
  }

  setKeepAlive(given?: unknown, delayMs = 0, interval?: unknown, count?: unknown): this {
    if (typeof given === 'object' && given !== null) {
      const options = given as {
        enable?: unknown;
        initialDelay?: number;
        interval?: unknown;
        count?: unknown;
      };
      return this.setKeepAlive(
        Boolean(options.enable),
        options.initialDelay,
        options.interval,
        options.count,
      );
    }
    const [enable, seconds] = [Boolean(given), Math.trunc(delayMs / 1000)];
    const isNew = enable !== this.#keepsAlive || (enable && seconds !== this.#keepAliveSeconds);
    this.#probes = {
      ...(Number(interval) >= 1000 && { interval: Math.trunc(Number(interval) / 1000) * SECOND }),
      ...(Number(count) >= 1 && { count: Number(count) }),
    };
    if (isNew || Object.keys(this.#probes).length > 0)
      this._handle?.setKeepAlive?.(enable, seconds, this.#probes);
    this.#keepsAlive = enable;
    this.#keepAliveSeconds = seconds;
    return this;
  }

  /** Makes a destroyed stream usable again, and forgets its peer. */
  protected undestroy(): void {
    (Reflect.get(this, '_undestroy') as () => void).call(this);
    this.#knownPeer = undefined;
  }

  /** Applies the stored options to the handle of a new connection. */
  protected applySocketOptions(): void {
    if (this.#hasNoDelay) this._handle?.setNoDelay(true);
    if (this.#keepsAlive) this._handle?.setKeepAlive(true, this.#keepAliveSeconds, this.#probes);
  }
}
