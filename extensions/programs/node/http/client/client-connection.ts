import { HTTPParser } from 'http-parser-js';
import type { Bytes, FailureCode, Transport, ConnectionUser } from '../../../os/tcp/transport.ts';
import { headerOf } from './header-of.ts';
import { ResponseBody } from './response-body.ts';
import type { BodySource } from './response-body.ts';
import { parseWholeResponse } from './whole-response.ts';
import type { ResponseHead } from './whole-response.ts';

/** A response's status, headers and body. */
export interface ClientResponse {
  readonly status: number;
  readonly statusText: string;
  /** Alternating names and values, as received. */
  readonly headers: readonly string[];
  readonly body: ResponseBody;
}

/** The server's end of a connection, with the names that a socket has for it. */
export interface Peer {
  readonly remoteAddress: string;
  readonly remotePort: number;
}

/** A request in flight. */
export interface Exchange {
  readonly method: string;
  /** The serialized request: request line, headers and body. */
  readonly bytes: Bytes;
  /** Called if the request needs a new connection. */
  connecting?(): void;
  /** Called when the request has a connection. */
  sent?(peer: Peer | undefined): void;
  onResponse(response: ClientResponse): void;
  /** Called when a body is still incomplete after new data, and when reading resumes. `isPaused` is its backpressure. */
  awaitsBody?(isPaused: boolean): void;
  /** Called if the request fails before the response's headers arrive. */
  failed(error: Error): void;
  /** Called once the exchange is over, whether it succeeded or failed. */
  ended(trailers?: readonly string[]): void;
}

/** The pool's callbacks for a connection. */
export interface ConnectionOwner {
  /** Needed only for {@link Exchange.sent}. */
  readonly peer?: Peer;
  /**
   * Called when the connection can be reused. `keepFor` is the server's keep-alive timeout in seconds, if it
   * sent one.
   */
  release(connection: ClientConnection, keepFor: number | null): void;
  /** Called when the connection has closed. */
  onClosed(connection: ClientConnection): void;
  failure(code: FailureCode, isConnecting: boolean): Error;
}

type Parser = InstanceType<typeof HTTPParser>;

/** Whether a parser is between responses, with no partial line buffered. */
function isBetweenResponses(parser: Parser): boolean {
  return Reflect.get(parser, 'state') === 'RESPONSE_LINE' && Reflect.get(parser, 'line') === '';
}

// Header values may have any byte.
HTTPParser.encoding = 'latin1';

/** An HTTP/1.1 client connection, for one request at a time. */
export class ClientConnection implements ConnectionUser, BodySource {
  private readonly owner: ConnectionOwner;
  private readonly connection: Transport;
  /** The parser of the current response, or null between responses. */
  private parser: Parser | null = null;
  /** The request in flight, or null. It is cleared before its `ended` is called, which thus happens once. */
  private exchange: Exchange | null = null;
  /** Set from the final response's headers to its end. Meanwhile, a failure goes here, not to `exchange`. */
  private body: ResponseBody | null = null;
  isConnecting = true;
  /** False from the data that has filled the body's buffer until reading resumes. */
  private hasRoom = true;
  /** Whether the connection can be reused. Each response's headers set it, and `keepFor`, in seconds. */
  private staysOpen = false;
  private keepFor: number | null = null;

  constructor(owner: ConnectionOwner, connection: Transport) {
    this.owner = owner;
    this.connection = connection;
    connection.use(this);
  }

  /** Sends a request. The connection must be new, or have been passed to the owner's `release`. */
  send(exchange: Exchange): void {
    this.exchange = exchange;
    this.body = null;
    if (!this.isConnecting) exchange.sent?.(this.owner.peer);
    this.connection.write(exchange.bytes);
  }

  /** Closes the connection, abandoning any pending response. */
  close(): void {
    const { exchange } = this;
    this.exchange = null;
    exchange?.ended();
    this.connection.close();
    this.owner.onClosed(this);
  }

  resume(): void {
    if (!this.hasRoom && this.body !== null) this.exchange?.awaitsBody?.(false);
    this.hasRoom = true;
    this.connection.resume();
  }

  connected(): void {
    this.isConnecting = false;
    this.exchange?.sent?.(this.owner.peer);
  }

  received(data: Buffer): boolean {
    this.hasRoom = true;
    const parser = (this.parser ??= this.newParser());
    const result = parser.execute(data);
    if (result instanceof Error) this.fail(result);
    else if (isBetweenResponses(parser)) this.parser = null;
    if (this.body !== null) this.exchange?.awaitsBody?.(!this.hasRoom);
    return this.hasRoom;
  }

  receivedText(data: string): boolean {
    const { exchange, parser } = this;
    const whole =
      parser === null && exchange !== null && exchange.method !== 'HEAD' ? parseWholeResponse(data) : null;
    if (whole === null) return this.received(Buffer.from(data, 'latin1'));
    this.onHeadersComplete(whole);
    const hasRoom = whole.body === '' || (this.body?.add(Buffer.from(whole.body, 'latin1')) ?? true);
    this.onMessageComplete();
    return hasRoom;
  }

  ended(): void {
    const { exchange } = this;
    if (exchange === null) {
      this.close();
      return;
    }
    // A response without a length ends when the connection does, so this call may complete it.
    this.parser?.finish();
    if (this.exchange === exchange) this.fail(closedByServerError());
  }

  drained(): void {
    // Requests are written whole: nothing waits for room.
  }

  failed(code: FailureCode): void {
    this.fail(this.owner.failure(code, this.isConnecting));
  }

  /** Returns whether the connection keeps the program alive. An idle keep-alive connection does not. */
  hasRef(): boolean {
    return this.exchange !== null || this.body !== null;
  }

  private newParser(): Parser {
    const parser = new HTTPParser(HTTPParser.RESPONSE);
    parser[HTTPParser.kOnHeadersComplete] = (response) => this.onHeadersComplete(response);
    parser[HTTPParser.kOnBody] = (chunk, offset, length) => {
      this.hasRoom = this.body?.add(chunk.subarray(offset, offset + length)) ?? true;
    };
    let trailers: readonly string[] = [];
    parser[HTTPParser.kOnHeaders] = (fields) => void (trailers = fields);
    parser[HTTPParser.kOnMessageComplete] = () => this.onMessageComplete(trailers);
    return parser;
  }

  /** Returns the parser's instruction: 1 to skip the body, and otherwise 0. */
  private onHeadersComplete(response: ResponseHead): number {
    const { exchange } = this;
    const { statusCode: status, statusMessage: statusText, headers } = response;
    // A 1xx response is followed by another.
    if (exchange === null || status < 200) return 0;
    // The parser does not know that a response to HEAD has no body, and would wait for the connection to close.
    const isHead = exchange.method === 'HEAD';
    const closes = headerOf(headers, 'connection')?.toLowerCase() === 'close';
    this.staysOpen = response.shouldKeepAlive || (isHead && response.versionMinor > 0 && !closes);
    this.keepFor = keepAliveSeconds(headers);
    this.body = new ResponseBody(this);
    exchange.onResponse({ status, statusText, headers, body: this.body });
    return isHead ? 1 : 0;
  }

  private onMessageComplete(trailers?: readonly string[]): void {
    const { exchange, body } = this;
    if (exchange === null || body === null) return;
    this.exchange = null;
    this.body = null;
    body.end();
    exchange.ended(trailers);
    if (this.staysOpen) this.owner.release(this, this.keepFor);
    else this.close();
  }

  /** Closes the connection and fails the pending request or body. */
  fail(error: Error): void {
    const { exchange, body } = this;
    this.exchange = null;
    this.body = null;
    this.connection.close();
    this.owner.onClosed(this);
    body?.fail(new TypeError('terminated', { cause: error }));
    if (body === null) exchange?.failed(error);
    exchange?.ended();
  }
}

/** undici's error for a connection closed before the response was complete. */
function closedByServerError(): Error {
  return Object.assign(new Error('other side closed'), { name: 'SocketError', code: 'UND_ERR_SOCKET' });
}

/**
 * Parses the timeout, in seconds, from a header such as `Keep-Alive: timeout=5`. Returns null if there is
 * none.
 */
function keepAliveSeconds(headers: readonly string[]): number | null {
  const seconds = /timeout=(\d+)/.exec(headerOf(headers, 'keep-alive') ?? '')?.[1];
  return seconds === undefined ? null : Number(seconds);
}
