import { readFileSync } from 'node:fs';
import { request } from 'node:https';
import { join } from 'node:path';

/** A web listener's response, as a test sees it. */
export interface TestResponse {
  readonly status: number;
  /** The parsed JSON body, or null if the body is not JSON. */
  readonly json: unknown;
  readonly text: string;
}

/** The options of a test request. */
export interface RequestOptions {
  readonly method?: string;
  readonly body?: string;
  /** If set, the request is sent without a client certificate. */
  readonly anonymous?: true;
}

/**
 * A test client that sends HTTPS requests to controllers on loopback, with their cluster's operator
 * certificate.
 */
export class WebClient {
  /** The client's certificate, key and trusted CA, in PEM. */
  readonly identity: { readonly ca: string; readonly cert: string; readonly key: string };

  /** Creates a client with the certificates in the cluster's folder. */
  constructor(folder: string) {
    const text = (name: string): string => readFileSync(join(folder, name), 'utf8');
    this.identity = { ca: text('ca.pem'), cert: text('operator.pem'), key: text('operator.key') };
  }

  /** Sends a request on a new connection. Resolves with null if there is no response. */
  send(
    port: number,
    path: string,
    { method, body, anonymous }: RequestOptions = {},
  ): Promise<TestResponse | null> {
    const { ca } = this.identity;
    const identity = anonymous === true ? { ca } : this.identity;
    const options = { host: 'localhost', port, path, method: method ?? 'GET', ...identity };
    return new Promise((resolve) => {
      const outgoing = request({ ...options, agent: false, timeout: 1000 }, (response) => {
        let text = '';
        response.setEncoding('utf8').on('data', (piece: string) => (text += piece));
        response.on('end', () => {
          const isJson = response.headers['content-type'] === 'application/json';
          const json: unknown = isJson ? JSON.parse(text) : null;
          resolve({ status: response.statusCode ?? 0, json, text });
        });
        response.on('error', () => {
          resolve(null);
        });
      });
      outgoing.on('timeout', () => outgoing.destroy());
      outgoing.on('error', () => {
        resolve(null);
      });
      outgoing.end(body);
    });
  }
}
