import type { EventEmitter } from 'node:events';
import type { IncomingMessage } from 'node:http';
import type { Micros } from '../../../../sim/index.ts';
import { program } from '../../runtime/current.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import type { Socket } from '../net/socket.ts';

/** A server's request timeouts, which its program can change at any time. 0 disables one. */
interface Limits {
  /** The time limit, in milliseconds, from a request's first byte to the end of its headers. */
  readonly headersTimeout: number;
  /** The time limit, in milliseconds, from a request's first byte to the end of its body. */
  readonly requestTimeout: number;
  /** Whether the server is listening. Node stops checking timeouts once the server is closed. */
  readonly listening: boolean;
}

type TimeoutKind = Exclude<keyof Limits, 'listening'>;

/** `HTTPParser.kOnMessageBegin`: the key of one of a parser's callbacks. */
const ON_MESSAGE_BEGIN = 0;

/** A server's connection, with the fields that Node's HTTP implementation adds to it. */
export type ServedSocket = Socket & {
  /** The connection's HTTP parser. It is removed when the connection switches to another protocol. */
  readonly parser?: {
    readonly incoming: IncomingMessage | null;
    /** Called at the first byte of each request. Node resets it before it reuses the parser. */
    [ON_MESSAGE_BEGIN]?: () => void;
  } | null;
};

/** Node's default `connectionsCheckingInterval`. */
const DEFAULT_INTERVAL_MS = 30_000;

/** Enforces `headersTimeout` and `requestTimeout` instead of Node, which would use the real clock. */
export class RequestLimits {
  private readonly limits: Limits;
  private readonly interval: Micros;
  /** When the server started listening. */
  private since: Micros = 0;

  constructor(limits: Limits, intervalMs = DEFAULT_INTERVAL_MS) {
    this.limits = limits;
    this.interval = intervalMs * 1000;
  }

  begin(): void {
    this.since = program().kernel.now;
  }

  /** Starts enforcing the timeouts on a new connection. */
  watch(socket: ServedSocket): void {
    if (this.interval <= 0) return;
    const { kernel } = program();
    // The timeout that currently applies: first for the headers, then for the whole request, and none between
    // requests.
    let part: TimeoutKind | null = 'headersTimeout';
    let last: IncomingMessage | null = null;
    // The request after which the latest one has begun.
    let followed: IncomingMessage | null = null;
    const { parser } = socket;
    if (parser) parser[ON_MESSAGE_BEGIN] = () => void (followed = parser.incoming);
    let startedAt = kernel.now;
    let timer: Timer | null = null;
    const wait = (next: TimeoutKind | null): void => {
      part = next;
      if (timer !== null) timer.callback = null;
      timer = null;
      const { headersTimeout, requestTimeout } = this.limits;
      const limit = next === 'headersTimeout' && headersTimeout > 0 ? headersTimeout : requestTimeout;
      if (next === null || limit <= 0) return;
      timer = kernel.after(this.nextCheckAt(startedAt + limit * 1000) - kernel.now, () => {
        if (this.limits.listening) raiseRequestTimeout(socket);
      });
    };
    wait(part);
    afterParsing(socket, () => {
      const incoming = socket.parser?.incoming ?? null;
      if (part === null) startedAt = kernel.now;
      if (!socket.parser) wait(null);
      else if (incoming !== null && (incoming !== last || part === 'requestTimeout')) {
        // The beginning of the next request may have come with the end of this one.
        const isFollowed = incoming === followed;
        if (isFollowed) startedAt = kernel.now;
        wait(isFollowed ? 'headersTimeout' : incoming.complete ? null : 'requestTimeout');
      } else if (part === null) wait('headersTimeout');
      last = incoming;
    });
    whenClosed(socket, () => wait(null));
  }

  /** The time of Node's first periodic check at or after `time`. */
  private nextCheckAt(time: Micros): Micros {
    return this.since + Math.ceil((time - this.since) / this.interval) * this.interval;
  }
}

/**
 * Calls back each time Node's HTTP server has parsed data, which a stream may have buffered for a while. It wraps the
 * listener that the server has just added. The property `listener` lets Node remove the wrapper, as for `once`.
 */
function afterParsing(socket: ServedSocket, action: () => void): void {
  const listener = socket.listeners('data').at(-1) as ((data: Buffer) => void) | undefined;
  if (listener === undefined) return;
  const wrapper = (data: Buffer): void => {
    listener(data);
    action();
  };
  socket.removeListener('data', listener).on('data', Object.assign(wrapper, { listener }));
}

/** Passes the timeout to Node's socket error handler, which responds with 408. */
function raiseRequestTimeout(socket: ServedSocket): void {
  const error = Object.assign(new Error('Request timeout'), { code: 'ERR_HTTP_REQUEST_TIMEOUT' });
  const handle = socket.listeners('error').find(({ name }) => name === 'socketOnError');
  if (handle !== undefined && !socket.destroyed) Reflect.apply(handle, socket, [error]);
}

/** Calls back when a connection closes. Programs may pass any stream to a server as a connection. */
export function whenClosed(
  socket: Partial<Pick<Socket, 'whenClosed'>> & EventEmitter,
  action: () => void,
): void {
  if (socket.whenClosed === undefined) socket.once('close', action);
  else socket.whenClosed.push(action);
}
