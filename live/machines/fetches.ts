import type { NodeIndex } from '../../sim/index.ts';

/** What members send each other to move a state. */
export type FetchMessage =
  | { readonly kind: 'fetch'; readonly id: number; readonly question: unknown }
  | { readonly kind: 'fetched'; readonly id: number; readonly answer: unknown };

/** Asks another member for something. Null: it does not have that. Undefined: it has not answered. */
export type Fetch = (from: NodeIndex, question: unknown) => Promise<unknown>;

/** An answer that takes longer may have been lost. On a slow network, the patience grows until answers arrive in time. */
const INITIAL_TIMEOUT_MS = 1_000;
const MAX_TIMEOUT_MS = 16_000;

/** Both ends of fetches. */
export class Fetches {
  private readonly send: (to: NodeIndex, message: FetchMessage) => void;
  private readonly serve: (from: NodeIndex, question: unknown) => Promise<unknown>;
  private readonly waiting = new Map<number, { readonly from: NodeIndex; end(answer: unknown): void }>();
  /** An answer to the process from before a restart must not be taken for one to this process. */
  private count = Math.floor(Math.random() * 2 ** 48);
  private patience = INITIAL_TIMEOUT_MS;

  constructor(send: Fetches['send'], serve: Fetches['serve']) {
    this.send = send;
    this.serve = serve;
  }

  readonly fetch: Fetch = (from, question) =>
    new Promise((resolve) => {
      this.count += 1;
      const id = this.count;
      const begun = performance.now();
      const end = (answer: unknown): void => {
        clearTimeout(late);
        this.waiting.delete(id);
        const next = (answer === undefined ? 2 : 4) * (performance.now() - begun);
        this.patience = Math.min(Math.max(next, INITIAL_TIMEOUT_MS), MAX_TIMEOUT_MS);
        resolve(answer);
      };
      const late = setTimeout(end, this.patience);
      this.waiting.set(id, { from, end });
      this.send(from, { kind: 'fetch', id, question });
    });

  receive(from: NodeIndex, message: FetchMessage): void {
    if (message.kind === 'fetched') {
      this.waiting.get(message.id)?.end(message.answer);
      return;
    }
    void this.serve(from, message.question).then((answer) => {
      this.send(from, { kind: 'fetched', id: message.id, answer });
    });
  }

  /** Waits no longer for a peer whose connection is a new one; without a peer, for any. */
  giveUp(peer?: NodeIndex): void {
    for (const each of this.waiting.values()) if (each.from === (peer ?? each.from)) each.end(undefined);
  }
}
