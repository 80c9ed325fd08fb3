import type { OperatorOutcome, OperatorVerb } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { View, ClusterMonitor } from '../cluster.ts';

/** The time for which a request with an unknown outcome may still be carried out. */
const REQUEST_AGE: Micros = 120_000_000;

/**
 * The value of {@link OperatorRequest.releasedIn} if no step that responded to the request is taking effect.
 * It equals no simulator event number.
 */
const NEVER = -1;

/**
 * The value of {@link OperatorRequest.releasedIn} while the step that responded to the request is waiting for
 * a save.
 */
const WHEN_SAVED = -2;

/** The effect that an operator's request has on a member. */
export type MemberChange = 'removed' | 'promoted' | 'demoted';

/** An operator's request to change the membership, tracked from the moment it is sent. */
export interface OperatorRequest {
  readonly request: number;
  /** The controller that received the request. */
  readonly recipient: number;
  readonly target: number;
  readonly change: MemberChange;
  /** The true time until which the request may be carried out. It is `Infinity` until the response. */
  until: Micros;
  /**
   * After the response, only leaders of terms below this one may carry the request out, because they cannot
   * know of the response. `Infinity` allows any term.
   */
  belowTerm: number;
  /**
   * The number of the simulator event in which the step that responded to the request takes effect. The
   * monitor can see the response before that step's membership change, so the request stays valid during this
   * event.
   */
  releasedIn: number;
}

/** Returns the membership change that an operator's command requests, or undefined if it requests none. */
function changeOf(
  verb: OperatorVerb,
): { readonly target: number; readonly change: MemberChange } | undefined {
  switch (verb.verb) {
    case 'remove':
      return { target: verb.node, change: 'removed' };
    case 'set-suffrage':
      return { target: verb.node, change: verb.suffrage === 'voter' ? 'promoted' : 'demoted' };
    case 'transfer-leadership':
      return undefined;
  }
}

/** Returns whether an outcome is a definite refusal: the request has had no effect and never will. */
export function isDefiniteRefusal(outcome: OperatorOutcome): boolean {
  return (
    outcome.kind === 'refused' && outcome.refusal.code !== 'TIMEOUT' && outcome.refusal.code !== 'NO_LEADER'
  );
}

const instances = new WeakMap<View, OperatorRequests>();

/**
 * Tracks the membership requests that may still be carried out, so that monitors can tell whether a leader's
 * change was requested. A request names a node, and applies to whichever member that node is when the leader
 * processes it. A request with an unknown outcome stays valid for a while after its response, and a deposed
 * leader may carry out a request to which its successor has responded.
 */
export class OperatorRequests implements ClusterMonitor {
  readonly stepsOf = ['raft'];
  private readonly view: View;
  private requests: OperatorRequest[] = [];

  private constructor(view: View) {
    this.view = view;
  }

  /** Returns the shared instance of a run. A monitor that uses it must list it in its `parts`. */
  static of(view: View): OperatorRequests {
    return instances.getOrInsertComputed(view, () => new OperatorRequests(view));
  }

  onRequest(recipient: number, request: number, body: ClusterTypes['Request']): void {
    const requested = body.kind === 'operate' ? changeOf(body.wish) : undefined;
    if (requested === undefined) return;
    this.requests = this.requests.filter(({ until }) => until >= this.view.now);
    this.requests.push({
      request,
      recipient,
      ...requested,
      until: Infinity,
      belowTerm: Infinity,
      releasedIn: NEVER,
    });
  }

  onRespond(_node: number, request: number, body: ClusterTypes['Response']): void {
    if (body.kind !== 'operated') return;
    const isUnknown = body.outcome.kind === 'refused' && !isDefiniteRefusal(body.outcome);
    for (const pending of this.requests) {
      if (pending.request !== request) continue;
      pending.until = this.view.now + REQUEST_AGE;
      pending.belowTerm = isUnknown ? Infinity : latestTerm(this.view);
      pending.releasedIn = this.view.events;
    }
  }

  onSaving(node: number): void {
    this.moveRelease(node, this.view.events, WHEN_SAVED);
  }

  onStep(node: number): void {
    this.moveRelease(node, WHEN_SAVED, this.view.events);
  }

  /** Starts the expiry of a stopped node's requests, which will get no response. */
  onStop(node: number): void {
    this.moveRelease(node, WHEN_SAVED, NEVER);
    for (const pending of this.requests) {
      if (pending.recipient === node && pending.until === Infinity)
        pending.until = this.view.now + REQUEST_AGE;
    }
  }

  private moveRelease(node: number, from: number, to: number): void {
    for (const pending of this.requests) {
      if (pending.recipient === node && pending.releasedIn === from) pending.releasedIn = to;
    }
  }

  /** Returns the requests that entitle a leader of this term to make this change to a node. */
  requestsFor(target: number, change: MemberChange, term: number): readonly OperatorRequest[] {
    const { now } = this.view;
    return this.requests.filter(
      (pending) =>
        pending.target === target &&
        pending.change === change &&
        pending.until >= now &&
        (term < pending.belowTerm || pending.releasedIn === this.view.events),
    );
  }
}

/** Returns the highest term that a running node knows. */
function latestTerm(view: View): number {
  let latest = 0;
  for (let node = 0; node < view.nodeCount; node += 1)
    latest = Math.max(latest, asMember(view.state(node))?.durable.term ?? 0);
  return latest;
}
