import { readFileSync } from 'node:fs';
import { Agent, request } from 'node:https';

/** The outcome of a request to the store. */
export type Outcome =
  | { readonly kind: 'done'; readonly data: Readonly<Record<string, unknown>> }
  /** The request was certainly not applied. */
  | { readonly kind: 'refused' }
  /** The request may have been applied, or may be applied later. */
  | { readonly kind: 'unknown' };

/** The JSON body of a controller's response. */
interface ResponseBody {
  readonly data?: Readonly<Record<string, unknown>>;
  readonly error?: { readonly code: string };
}

const CONTROLLERS = ['ctrl1', 'ctrl2', 'ctrl3'];

/** The error codes after which a request may still have been applied. */
const UNCERTAIN: ReadonlySet<string | undefined> = new Set(['UNKNOWN_OUTCOME', 'INTERNAL']);

/**
 * A client of the store that stays with one controller while it serves requests, and moves to the next after
 * any failure.
 */
export class StoreClient {
  private readonly agent = new Agent({
    ca: readFileSync('ca.pem'),
    cert: readFileSync('own.pem'),
    key: readFileSync('own.key'),
    keepAlive: true,
    maxSockets: 1,
  });
  private controllerIndex = Math.floor(Math.random() * CONTROLLERS.length);

  /** Sends one request, without retries. */
  async send(method: string, path: string, body?: string): Promise<Outcome> {
    const host = CONTROLLERS[this.controllerIndex % CONTROLLERS.length] ?? '';
    const response = await this.fetchBody({ host, method, path }, body);
    if (response?.data !== undefined) return { kind: 'done', data: response.data };
    this.controllerIndex += 1;
    return { kind: response === null || UNCERTAIN.has(response.error?.code) ? 'unknown' : 'refused' };
  }

  /** Sends an HTTPS request, and resolves with its JSON body, or with null if there is no response. */
  private fetchBody(target: object, body: string | undefined): Promise<ResponseBody | null> {
    return new Promise((resolve) => {
      const options = { ...target, port: 1280, agent: this.agent, timeout: 2000 };
      const outgoing = request(options, (response) => {
        let text = '';
        response.setEncoding('utf8').on('data', (piece: string) => (text += piece));
        response.on('end', () => {
          resolve(JSON.parse(text) as ResponseBody);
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
