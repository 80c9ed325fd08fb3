import { publishTo } from '../diagnostics/diagnostics-channel.ts';
import type { Bytes } from '../../os/tcp/transport.ts';
import type { ClientResponse, Peer } from './client/client-connection.ts';
import type { OutgoingRequest } from './dispatcher.ts';

/**
 * A request of `fetch`, as subscribers see it on the channels `undici:request:*` and `undici:client:*`. Tracing libraries
 * add their headers when it is created.
 */
export class PublishedRequest {
  readonly origin: string;
  readonly method: string;
  readonly path: string;
  /** Alternating names and values. */
  readonly headers: string[];
  completed = false;
  readonly #sent: OutgoingRequest;
  #isConnecting = false;
  #hasEnded = false;

  constructor(sent: OutgoingRequest) {
    const { url, method, headers } = sent;
    this.#sent = sent;
    this.origin = url.origin;
    this.method = method;
    this.path = url.pathname + url.search;
    this.headers = Object.entries(headers).flat();
    this.#publish('request:create');
  }

  addHeader(name: string, value: string): this {
    this.headers.push(name, value);
    return this;
  }

  /** The headers to send, with those that subscribers have added. */
  allHeaders(): OutgoingRequest['headers'] {
    const all = new Map<string, string>();
    for (let at = 0; at < this.headers.length; at += 2) {
      const [name = '', value = ''] = this.headers.slice(at);
      all.set(name, all.has(name) ? `${all.get(name)}, ${value}` : value);
    }
    return Object.fromEntries(all);
  }

  /** The request needs a new connection. */
  connecting(): void {
    this.#isConnecting = true;
    this.#publishConnection('beforeConnect');
  }

  /** The request leaves as these bytes. */
  sent(bytes: Bytes, socket: Peer | undefined): void {
    if (this.#isConnecting) this.#publishConnection('connected', { socket });
    this.#isConnecting = false;
    const [head] = (typeof bytes === 'string' ? bytes : Buffer.from(bytes).toString('latin1')).split(
      '\r\n\r\n',
      1,
    );
    const { body } = this.#sent;
    this.#publish('client:sendHeaders', {
      headers: `${head}\r\n`.replace(/^content-length: \d+\r\n/m, ''),
      socket,
    });
    if (body !== null) this.#publish('request:bodyChunkSent', { chunk: Buffer.from(body) });
    this.#publish('request:bodySent');
  }

  responded({ status, statusText, headers, body }: ClientResponse): void {
    const response = { statusCode: status, statusText, headers: latin1(headers) };
    this.#publish('request:headers', { response });
    body.onChunk = (chunk) => this.#publish('request:bodyChunkReceived', { chunk });
  }

  /** Publishes the end of the request, once. `error` is null if the response is complete. */
  ended(error: unknown, trailers: readonly string[] = []): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.completed = error === null;
    if (error === null) this.#publish('request:trailers', { trailers: latin1(trailers) });
    else this.#publish('request:error', { error });
  }

  /** The request has failed before its response. */
  failed(error: Error): void {
    if (this.#isConnecting) this.#publishConnection('connectError', { error });
    this.ended(error);
  }

  #publish(event: string, fields: object = {}): void {
    publishTo(`undici:${event}`, { request: this, ...fields });
  }

  #publishConnection(event: string, fields: object = {}): void {
    const { host, hostname, protocol, port } = this.#sent.url;
    publishTo(`undici:client:${event}`, { connectParams: { host, hostname, protocol, port }, ...fields });
  }
}

function latin1(texts: readonly string[]): readonly Buffer[] {
  return texts.map((each) => Buffer.from(each, 'latin1'));
}
