import type { RaftRequest, RaftState } from '../raft/index.ts';
import type { Contact } from './discovery/index.ts';
import type { AwaitedCommit } from './forwarding/awaited-commits.ts';
import type { RaftChangeResponse } from './operating/index.ts';
import type { Replicated } from './replicated/replicated.ts';

/** A membership component that can submit requests to the controller's own Raft member. */
export type RequestingComponent = 'joining' | 'operating' | 'eviction' | 'preference';

/** The requests that components submit to Raft: membership changes and leadership transfers. */
export type ComponentRequest = Extract<RaftRequest<Replicated>, { kind: 'change' | 'transfer' }>;

/**
 * A notification from one component of a controller to another. Components never call each other. They emit events,
 * which the controller handles later in the same step, after the emitting component has returned its new state.
 */
export type ComponentEvent =
  /** Raft was restarted on another persistent state, because the node bootstrapped, joined or left a cluster. */
  | { readonly kind: 'raft-restarted'; readonly raft: RaftState<Replicated> }
  /** A component submits a request to Raft. `id` routes the response back to that component. */
  | { readonly kind: 'raft-request'; readonly id: number; readonly body: ComponentRequest }
  /** Raft has responded to the request that a component submitted with `token`. */
  | {
      readonly kind: 'raft-response';
      readonly component: RequestingComponent;
      readonly token: number;
      readonly response: RaftChangeResponse;
    }
  /** A component proposes a command for the replicated state machine. */
  | { readonly kind: 'proposal'; readonly command: Replicated['Command'] }
  /**
   * The controller has had no leader for long enough to log a warning, so discovery must search for the other
   * members again.
   */
  | { readonly kind: 'leaderless-threshold' }
  /** The leader has sent a response that its receiver passes on only when it knows of a commit. */
  | ({ readonly kind: 'commit-awaited' } & AwaitedCommit)
  /** A peer went online or offline, so the preferred-leader check must run again. */
  | { readonly kind: 'peer-status-changed' }
  /**
   * The controller's view of the cluster (members, leader and connected peers) may have changed, and must be
   * recomputed at the end of the step.
   */
  | { readonly kind: 'view-changed' }
  /**
   * The node has voted or become a voter for the first time, and the `voted` flag was saved together with
   * Raft's state. The join component must now set the flag in its in-memory copy.
   */
  | { readonly kind: 'voted' }
  /** Discovery has heard from a node, which bootstrap and gossip must learn of. */
  | { readonly kind: 'contacted'; readonly contact: Contact }
  /** This uninitialized node has found a cluster that it should join. */
  | { readonly kind: 'cluster-found' }
  /** This node's own join request has received its response. */
  | { readonly kind: 'own-join-completed' }
  /** This node has left its cluster and is uninitialized again. */
  | { readonly kind: 'unbound' };

type Kind = ComponentEvent['kind'];
type EventOf<K extends Kind> = Extract<ComponentEvent, { kind: K }>;

const NO_EVENTS: readonly never[] = [];

/**
 * The component events of one step that have not been handled yet. Handlers take them by kind, so the order of the
 * handlers decides the priority. Events of the same kind keep the order in which they were emitted.
 */
export class ComponentEventQueue {
  // Most steps emit no event, so the array is allocated only when needed.
  private pending: readonly ComponentEvent[] = NO_EVENTS;

  /** Adds an event to the end of the queue. */
  emit(event: ComponentEvent): void {
    this.pending = [...this.pending, event];
  }

  /** Returns whether the queue holds no event. */
  isEmpty(): boolean {
    return this.pending === NO_EVENTS;
  }

  /** Returns whether the queue holds an event of this kind. */
  has(kind: Kind): boolean {
    return !this.isEmpty() && this.pending.some((event) => event.kind === kind);
  }

  /** Removes all events of this kind, and returns them oldest first. */
  take<K extends Kind>(kind: K): readonly EventOf<K>[] {
    if (!this.has(kind)) return NO_EVENTS;
    const taken = this.pending.filter((event): event is EventOf<K> => event.kind === kind);
    const rest = this.pending.filter((event) => event.kind !== kind);
    this.pending = rest.length === 0 ? NO_EVENTS : rest;
    return taken;
  }

  /** Removes all events of this kind, and returns whether there were any. */
  consume(kind: Kind): boolean {
    return this.take(kind).length > 0;
  }
}
