import { Readable } from 'node:stream';
import type { ClientResponse } from './client/client-connection.ts';
import { headerOf, isNamed } from './client/header-of.ts';
import { decodersOf } from '../zlib/zlib.ts';

/** The status codes whose responses have no body. */
const WITHOUT_BODY: ReadonlySet<number> = new Set([101, 204, 205, 304]);

const UTF_8 = new TextDecoder();

let isPrototypeLinked = false;

/** The final URL of a response, and whether redirects led to it. */
interface ResponseLocation {
  readonly url: string;
  readonly redirected: boolean;
}

/**
 * The response of `fetch`. A web stream for its body is created only on demand, since that takes longer than all the
 * rest.
 */
export class FetchResponse implements Response {
  readonly type = 'basic';
  readonly url: string;
  readonly redirected: boolean;
  readonly status: number;
  readonly statusText: string;
  /** Set by the methods that read the whole body. */
  private isRead = false;
  private readonly response: ClientResponse;
  private ownHeaders: Headers | null = null;
  /** Null until `body` is accessed. `response.body` can be read only once, so all later reads use this. */
  private stream: ReadableStream<Uint8Array> | null = null;

  constructor(response: ClientResponse, { url, redirected }: ResponseLocation) {
    // For `response instanceof Response`. Done lazily: accessing `Response` makes Node load its whole HTTP client.
    if (!isPrototypeLinked) Object.setPrototypeOf(FetchResponse.prototype, Response.prototype);
    isPrototypeLinked = true;
    this.url = url;
    this.redirected = redirected;
    this.status = response.status;
    this.statusText = response.statusText;
    this.response = response;
    if (WITHOUT_BODY.has(response.status)) response.body.discard();
  }

  get ok(): boolean {
    return this.status >= 200 && this.status < 300;
  }

  get bodyUsed(): boolean {
    return this.isRead || (this.stream !== null && Readable.isDisturbed(this.stream as never));
  }

  get headers(): Headers {
    if (this.ownHeaders !== null) return this.ownHeaders;
    const { headers } = this.response;
    this.ownHeaders = new Headers();
    for (let at = 0; at < headers.length; at += 2)
      this.ownHeaders.append(headers[at] ?? '', headers[at + 1] ?? '');
    return this.ownHeaders;
  }

  get body(): ReadableStream<Uint8Array<ArrayBuffer>> | null {
    if (WITHOUT_BODY.has(this.status)) return null;
    this.stream ??= streamOf(decodeBody(this.response));
    return this.stream as ReadableStream<Uint8Array<ArrayBuffer>>;
  }

  async text(): Promise<string> {
    return UTF_8.decode(await this.readBody());
  }

  async json(): Promise<unknown> {
    return JSON.parse(await this.text()) as unknown;
  }

  async bytes(): Promise<Uint8Array<ArrayBuffer>> {
    return new Uint8Array(await this.readBody());
  }

  async arrayBuffer(): Promise<ArrayBuffer> {
    return (await this.bytes()).buffer;
  }

  async blob(): Promise<Blob> {
    return new Blob([await this.bytes()], { type: this.headers.get('content-type') ?? '' });
  }

  async formData(): Promise<FormData> {
    const body = new Response(await this.bytes(), { headers: this.headers });
    // Node deprecates this method, but programs may use it.
    return (await Reflect.apply(Reflect.get(body, 'formData') as () => unknown, body, [])) as FormData;
  }

  clone(): Response {
    if (this.bodyUsed) throw new TypeError('Response.clone: Body has already been consumed.');
    const { status, statusText, headers } = this;
    if (this.body === null) return new Response(null, { status, statusText, headers });
    const [mine, other] = this.body.tee();
    this.stream = mine;
    return new Response(other, { status, statusText, headers });
  }

  textStream(): ReadableStream<string> {
    if (this.bodyUsed) throw new TypeError('Body is unusable: Body has already been read');
    return (this.body ?? new Blob([]).stream()).pipeThrough(new TextDecoderStream());
  }

  private async readBody(): Promise<Uint8Array> {
    if (this.bodyUsed) throw new TypeError('Body is unusable: Body has already been read');
    this.isRead = true;
    if (WITHOUT_BODY.has(this.status)) return new Uint8Array();
    if (this.stream !== null) return new Uint8Array(await new Response(this.stream).arrayBuffer());
    const isPlain = headerOf(this.response.headers, 'content-encoding') === undefined;
    return isPlain ? this.response.body.whole() : readAll(decodeBody(this.response));
  }
}

function decodeBody({ headers, body }: ClientResponse): Readable {
  const encodings = headers.filter(
    (_, at) => at % 2 === 1 && isNamed(headers[at - 1] ?? '', 'content-encoding'),
  );
  let source: Readable = body.stream();
  for (const decoder of decodersOf(encodings.join())) {
    source.on('error', (error) => decoder.destroy(error));
    source = source.pipe(decoder);
  }
  return source;
}

function readAll(source: Readable): Promise<Uint8Array> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    source.on('data', (chunk: Buffer) => chunks.push(chunk));
    source.on('end', () => resolve(Buffer.concat(chunks)));
    source.on('error', reject);
  });
}

function streamOf(source: Readable): ReadableStream<Uint8Array> {
  return new ReadableStream<Uint8Array>({
    start(controller) {
      source.on('data', (chunk: Buffer) => {
        controller.enqueue(new Uint8Array(chunk));
        if ((controller.desiredSize ?? 1) <= 0) source.pause();
      });
      source.on('end', () => controller.close());
      source.on('error', (error) => controller.error(error));
    },
    pull() {
      source.resume();
    },
    cancel() {
      // Buffered data would otherwise still be emitted.
      source.removeAllListeners('data').removeAllListeners('end').destroy();
    },
  });
}
