import { readFileSync } from 'node:fs';
import { Agent, request } from 'node:https';
import { join } from 'node:path';

/** The result of an HTTP request from a test client. */
export interface Reply {
  /** The HTTP status code, or 0 if there was no response. */
  readonly status: number;
  /** The parsed JSON body, or null if there was none. */
  readonly json: unknown;
  /** Whether the request may have reached a controller. */
  readonly isSent: boolean;
}

/** A client's keep-alive HTTPS connection, which is reopened when it has been closed. */
export class ClientConnection {
  private readonly socket: string;
  private readonly agent: Agent;
  private readonly timeoutMs: number;

  /**
   * Creates a connection to HAProxy's Unix socket `socket`. `folder` is the cluster's folder, which holds the
   * certificate of `user`.
   */
  constructor(socket: string, folder: string, timeoutMs: number, user: 'client' | 'operator' = 'client') {
    const text = (name: string): string => readFileSync(join(folder, name), 'utf8');
    const identity = { ca: text('ca.pem'), cert: text(`${user}.pem`), key: text(`${user}.key`) };
    this.socket = socket;
    this.agent = new Agent({ keepAlive: true, maxSockets: 1, ...identity });
    this.timeoutMs = timeoutMs;
  }

  /** Sends one request and resolves with its result. Only one request may be pending at a time. */
  send(method: string, path: string, body?: string): Promise<Reply> {
    return new Promise((resolve) => {
      let isSent = false;
      const options = { socketPath: this.socket, agent: this.agent, method, path };
      const outgoing = request(options, (response) => {
        let text = '';
        response.setEncoding('utf8').on('data', (piece: string) => (text += piece));
        response.on('end', () => {
          over(response.statusCode ?? 0, text);
        });
        response.on('error', () => {
          over(0);
        });
      });
      const late = setTimeout(() => outgoing.destroy(), this.timeoutMs);
      const over = (status: number, text = ''): void => {
        clearTimeout(late);
        resolve({ status, json: text.startsWith('{') ? JSON.parse(text) : null, isSent });
      };
      outgoing.on('socket', (socket) => {
        if (outgoing.reusedSocket) isSent = true;
        else socket.once('secureConnect', () => (isSent = true));
      });
      outgoing.on('error', () => {
        over(0);
      });
      outgoing.end(body);
    });
  }

  close(): void {
    this.agent.destroy();
  }
}
