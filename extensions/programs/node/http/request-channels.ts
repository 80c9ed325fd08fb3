import { publishTo } from '../diagnostics/diagnostics-channel.ts';
import type { ClientResponse } from './client/client-connection.ts';
import type { OutgoingRequest } from './dispatcher.ts';

/**
 * A request of `fetch`, as subscribers see it on the channels `undici:request:*`. Tracing libraries add their headers
 * when it is created.
 */
export class PublishedRequest {
  readonly origin: string;
  readonly method: string;
  readonly path: string;
  /** Alternating names and values. */
  readonly headers: string[];
  completed = false;
  #hasEnded = false;

  constructor({ url, method, headers }: OutgoingRequest) {
    this.origin = url.origin;
    this.method = method;
    this.path = url.pathname + url.search;
    this.headers = Object.entries(headers).flat();
    this.#publish('create');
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

  responded({ status, statusText, headers }: ClientResponse): void {
    this.#publish('bodySent');
    const response = {
      statusCode: status,
      statusText,
      headers: headers.map((each) => Buffer.from(each, 'latin1')),
    };
    this.#publish('headers', { response });
  }

  /** Publishes the end of the request, once. `error` is null if the response is complete. */
  ended(error: unknown): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.completed = error === null;
    if (error === null) this.#publish('trailers', { trailers: [] });
    else this.#publish('error', { error });
  }

  #publish(event: string, fields: object = {}): void {
    publishTo(`undici:request:${event}`, { request: this, ...fields });
  }
}
