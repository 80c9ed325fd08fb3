import type { MachineTypes, RaftRequest, RaftResponse, Refusal } from '../../core/raft/index.ts';
import type { NodeIndex } from '../../sim/index.ts';

import type { Progress } from './batches.ts';

/** What members ask each other for their clients, beside the messages of their processes. */
export type ClientMessage<M extends MachineTypes> =
  | { readonly kind: 'ask'; readonly id: number; readonly body: RaftRequest<M> }
  | { readonly kind: 'answer'; readonly id: number; readonly response: RaftResponse<M> };

/** What the requests go through. */
export interface RequestPort<M extends MachineTypes> {
  readonly self: NodeIndex;
  /** -1 when none is known. */
  leader(): NodeIndex;
  /** Asks the own process. Returns the number of the request. */
  request(body: RaftRequest<M>, answered: (response: RaftResponse<M>) => void): number;
  forget(request: number): void;
  send(to: NodeIndex, message: ClientMessage<M>): void;
}

/** After these, another leader, or the same one later, may do what was refused. */
const TRY_AGAIN: readonly Refusal[] = [
  'NOT_LEADER',
  'BUSY',
  'UNKNOWN_OUTCOME',
  'CHANGE_IN_PROGRESS',
  'NOT_CAUGHT_UP',
];

/** The pause before that, unless there is news of the leader. */
const PAUSE_MS = 20;

/** An answer that takes longer may have been lost. */
const INITIAL_TIMEOUT_MS = 1_000;
const MAX_TIMEOUT_MS = 8_000;

/** Asks the leader of the cluster, whichever member that is, until it answers. So what is asked for must do no harm twice. */
export class LeaderRequests<M extends MachineTypes> {
  private readonly port: RequestPort<M>;
  private readonly asked = new Map<number, (response: RaftResponse<M>) => void>();
  private readonly listeners = new Set<() => void>();
  /** An answer to the process from before a restart must not be taken for one to this process. */
  private count = Math.floor(Math.random() * 2 ** 48);

  constructor(port: RequestPort<M>) {
    this.port = port;
  }

  /** Resolves with null when it is over without an answer, unless too few voters have answered the leader until then. */
  async ask(body: RaftRequest<M>, progress: Progress): Promise<RaftResponse<M> | null> {
    let timeout = INITIAL_TIMEOUT_MS;
    let last: RaftResponse<M> | null = null;
    for (let attempt = 1; !progress.isOver(); attempt += 1) {
      const leader = this.port.leader();
      if (leader >= 0) progress.sent();
      const response = leader < 0 ? undefined : await this.askOnce(leader, body, timeout);
      if (response === null) {
        timeout = Math.min(2 * timeout, MAX_TIMEOUT_MS);
        continue;
      }
      if (response !== undefined && response.kind !== 'refused') return response;
      // An earlier attempt may have been applied before the session was dropped.
      if (response?.reason === 'SESSION_EXPIRED' && attempt > 1) return null;
      if (response !== undefined && !TRY_AGAIN.includes(response.reason)) return response;
      last = response?.reason === 'NOT_CAUGHT_UP' ? response : null;
      await this.news(PAUSE_MS);
    }
    return last;
  }

  /** A message for clients has come from another member. */
  receive(from: NodeIndex, message: ClientMessage<M>): void {
    if (message.kind === 'answer') {
      this.asked.get(message.id)?.(message.response);
      return;
    }
    const { id, body } = message;
    this.port.request(body, (response) => {
      this.port.send(from, { kind: 'answer', id, response });
    });
  }

  /** Another member leads now, or none. */
  leaderChanged(): void {
    for (const listener of [...this.listeners]) listener();
  }

  /** Resolves with null if there is no answer in time, or before the leader is another one. */
  private askOnce(leader: NodeIndex, body: RaftRequest<M>, timeout: number): Promise<RaftResponse<M> | null> {
    return new Promise((resolve) => {
      this.count += 1;
      const id = this.count;
      const end = (response: RaftResponse<M> | null): void => {
        clearTimeout(late);
        this.asked.delete(id);
        this.listeners.delete(changed);
        if (own >= 0) this.port.forget(own);
        resolve(response);
      };
      const changed = (): void => {
        // The own process answers when it leads no longer.
        if (leader !== this.port.self) end(null);
      };
      const late = setTimeout(end, timeout, null);
      let own = -1;
      this.listeners.add(changed);
      if (leader === this.port.self) {
        own = this.port.request(body, end);
      } else {
        this.asked.set(id, end);
        this.port.send(leader, { kind: 'ask', id, body });
      }
    });
  }

  /** Resolves when the leader is another one, and after this time at the latest. */
  private news(pause: number): Promise<void> {
    return new Promise((resolve) => {
      const end = (): void => {
        clearTimeout(late);
        this.listeners.delete(end);
        resolve();
      };
      const late = setTimeout(end, pause);
      this.listeners.add(end);
    });
  }
}
