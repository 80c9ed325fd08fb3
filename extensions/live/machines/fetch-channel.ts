import type { NodeIndex } from '../../../sim/index.ts';

/** The request and response messages with which one member fetches state from another. */
export type FetchMessage =
  | { readonly kind: 'fetch'; readonly id: number; readonly question: unknown }
  | { readonly kind: 'fetched'; readonly id: number; readonly answer: unknown };

/**
 * Requests data from another member. Resolves with null if that member does not have the data, and with
 * undefined if it did not respond in time.
 */
export type Fetch = (from: NodeIndex, request: unknown) => Promise<unknown>;

/**
 * The initial and minimum timeout of a fetch, in milliseconds. On a slow network, the timeout grows until
 * responses arrive in time.
 */
const INITIAL_TIMEOUT_MS = 1_000;
const MAX_TIMEOUT_MS = 16_000;

/**
 * The client and server side of state fetches between members. It matches responses to requests, and adapts
 * its timeout to the network.
 */
export class FetchChannel {
  private readonly send: (to: NodeIndex, message: FetchMessage) => void;
  private readonly serve: (from: NodeIndex, request: unknown) => Promise<unknown>;
  private readonly waiting = new Map<number, { readonly from: NodeIndex; end(response: unknown): void }>();
  /**
   * The last request id. It starts at random, so that a response to the previous process is not mistaken for
   * a response to this one.
   */
  private count = Math.floor(Math.random() * 2 ** 48);
  private timeout = INITIAL_TIMEOUT_MS;

  constructor(send: FetchChannel['send'], serve: FetchChannel['serve']) {
    this.send = send;
    this.serve = serve;
  }

  readonly fetch: Fetch = (from, request) =>
    new Promise((resolve) => {
      this.count += 1;
      const id = this.count;
      const startedAt = performance.now();
      const end = (response: unknown): void => {
        clearTimeout(late);
        this.waiting.delete(id);
        const next = (response === undefined ? 2 : 4) * (performance.now() - startedAt);
        this.timeout = Math.min(Math.max(next, INITIAL_TIMEOUT_MS), MAX_TIMEOUT_MS);
        resolve(response);
      };
      const late = setTimeout(end, this.timeout);
      this.waiting.set(id, { from, end });
      this.send(from, { kind: 'fetch', id, question: request });
    });

  receive(from: NodeIndex, message: FetchMessage): void {
    if (message.kind === 'fetched') {
      this.waiting.get(message.id)?.end(message.answer);
      return;
    }
    void this.serve(from, message.question).then((response) => {
      this.send(from, { kind: 'fetched', id: message.id, answer: response });
    });
  }

  /**
   * Abandons the pending fetches from a peer, for example after it has reconnected. Without a peer, abandons
   * all of them.
   */
  abandon(peer?: NodeIndex): void {
    for (const each of this.waiting.values()) if (each.from === (peer ?? each.from)) each.end(undefined);
  }
}
