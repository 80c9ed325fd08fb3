import type {
  MachineTypes,
  MembershipChange,
  RaftRequest,
  RaftResponse,
  Refusal,
} from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';

import type { BatchProgress } from './batcher.ts';

/** A request to the leader. If a change `isForced`, the operator accepts that it can lose a command. */
export type LeaderRequest<M extends MachineTypes> = RaftRequest<M> & { readonly isForced?: boolean };

/** The messages with which a member forwards a client request to the leader, and receives the response. */
export type ClientMessage<M extends MachineTypes> =
  | { readonly kind: 'ask'; readonly id: number; readonly body: LeaderRequest<M> }
  | { readonly kind: 'answer'; readonly id: number; readonly response: RaftResponse<M> };

/** The services of a member that {@link LeaderRequests} uses to reach the leader. */
export interface RequestPort<M extends MachineTypes> {
  readonly self: NodeIndex;
  /** Returns whether the member cannot apply commands, so that it must take no requests for its state machine. */
  isSuspended(): boolean;
  /** Returns whether the outcome of a command may depend on a voter. */
  awaits(voter: NodeIndex): boolean;
  /** Returns whether such a wait has lasted for several seconds. */
  isStalled(): boolean;
  /** Calls `release` once it is known whether the result of a query that has just been evaluated is final. */
  whenFinal(release: (isFinal: boolean) => void): void;
  /** Returns the current leader, or -1 if none is known. */
  leader(): NodeIndex;
  /** Submits a request to the local process, and returns the request's id. */
  request(body: RaftRequest<M>, onResponse: (response: RaftResponse<M>) => void): number;
  forget(request: number): void;
  send(to: NodeIndex, message: ClientMessage<M>): void;
}

/**
 * The refusals after which a request is retried, because another leader, or the same one later, may accept
 * it.
 */
const TRY_AGAIN: readonly Refusal[] = [
  'NOT_LEADER',
  'BUSY',
  'UNKNOWN_OUTCOME',
  'CHANGE_IN_PROGRESS',
  'NOT_CAUGHT_UP',
];

/** The delay before a refused request is retried, in milliseconds. A change of leader ends it early. */
const PAUSE_MS = 20;

/** The initial timeout of one attempt, in milliseconds. It doubles after each attempt without a response. */
const INITIAL_TIMEOUT_MS = 1_000;
const MAX_TIMEOUT_MS = 8_000;

/**
 * Sends requests to the cluster's current leader, and retries until it responds. Requests must therefore be
 * idempotent.
 */
export class LeaderRequests<M extends MachineTypes> {
  private readonly port: RequestPort<M>;
  private readonly pending = new Map<number, (response: RaftResponse<M>) => void>();
  private readonly listeners = new Set<() => void>();
  /**
   * The last request id. It starts at random, so that a response to the previous process is not mistaken for
   * a response to this one.
   */
  private count = Math.floor(Math.random() * 2 ** 48);

  constructor(port: RequestPort<M>) {
    this.port = port;
  }

  /**
   * Sends a request to the leader, and retries until it is served or refused for good. If `progress.isOver()`
   * becomes true first, resolves with null, or with the last refusal if that was `NOT_CAUGHT_UP`.
   */
  async request(body: LeaderRequest<M>, progress: BatchProgress): Promise<RaftResponse<M> | null> {
    let timeout = INITIAL_TIMEOUT_MS;
    let last: RaftResponse<M> | null = null;
    for (let attempt = 1; !progress.isOver(); attempt += 1) {
      const leader = this.port.leader();
      if (leader >= 0) progress.sent();
      const response = leader < 0 ? undefined : await this.requestOnce(leader, body, timeout);
      if (response === null) {
        timeout = Math.min(2 * timeout, MAX_TIMEOUT_MS);
        continue;
      }
      if (response !== undefined && response.kind !== 'refused') return response;
      // An earlier attempt may have been applied before the session was dropped.
      if (response?.reason === 'SESSION_EXPIRED' && attempt > 1) return null;
      if (response !== undefined && !TRY_AGAIN.includes(response.reason)) return response;
      last = response?.reason === 'NOT_CAUGHT_UP' ? response : null;
      await this.waitForLeaderChange(PAUSE_MS);
    }
    return last;
  }

  /** Handles a forwarded client request, or the response to one, from another member. */
  receive(from: NodeIndex, message: ClientMessage<M>): void {
    if (message.kind === 'answer') {
      this.pending.get(message.id)?.(message.response);
      return;
    }
    const { id, body } = message;
    this.serve(body, (response) => {
      this.port.send(from, { kind: 'answer', id, response });
    });
  }

  /** Wakes all waiting requests, because the leader has changed or was lost. */
  leaderChanged(): void {
    for (const listener of [...this.listeners]) listener();
  }

  /** Submits a request to the local process, and returns its id, or -1 if it is refused at once. */
  private serve(body: LeaderRequest<M>, onResponse: (response: RaftResponse<M>) => void): number {
    const busy = { kind: 'refused', tag: body.tag, reason: 'BUSY', leader: null } as const;
    if (body.kind !== 'transfer' && this.port.isSuspended()) {
      onResponse(busy);
      return -1;
    }
    if (body.kind === 'change' && body.isForced !== true && this.losesVoter(body.change)) {
      onResponse(this.port.isStalled() ? { ...busy, reason: 'INVALID_CHANGE' } : busy);
      return -1;
    }
    if (body.kind !== 'read') return this.port.request(body, onResponse);
    return this.port.request(body, (response) => {
      if (response.kind === 'refused') onResponse(response);
      else this.port.whenFinal((isFinal) => onResponse(isFinal ? response : busy));
    });
  }

  /** Returns whether a change gives up a voter that may be the only one to know that a command has succeeded. */
  private losesVoter({ kind, id }: MembershipChange): boolean {
    return (kind === 'remove' || kind === 'demote') && this.port.awaits(id);
  }

  /** Sends a request once. Resolves with null on a timeout, or if the leader changes first. */
  private requestOnce(
    leader: NodeIndex,
    body: RaftRequest<M>,
    timeout: number,
  ): Promise<RaftResponse<M> | null> {
    return new Promise((resolve) => {
      this.count += 1;
      const id = this.count;
      const end = (response: RaftResponse<M> | null): void => {
        clearTimeout(late);
        this.pending.delete(id);
        this.listeners.delete(changed);
        if (own >= 0) this.port.forget(own);
        resolve(response);
      };
      const changed = (): void => {
        // A local request needs no cancellation, because the local process responds when it loses leadership.
        if (leader !== this.port.self) end(null);
      };
      const late = setTimeout(end, timeout, null);
      let own = -1;
      this.listeners.add(changed);
      if (leader === this.port.self) {
        own = this.serve(body, end);
      } else {
        this.pending.set(id, end);
        this.port.send(leader, { kind: 'ask', id, body });
      }
    });
  }

  /** Resolves when the leader changes, or after `pause` milliseconds at the latest. */
  private waitForLeaderChange(pause: number): Promise<void> {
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
