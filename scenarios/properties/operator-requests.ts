import type { OperatorOutcome, OperatorVerb } from '../../core/controller/index.ts';
import type { Micros } from '../../sim/index.ts';
import { asMember } from '../raft-cluster/types.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import type { View, ClusterMonitor } from './cluster.ts';

/** A request with an unknown outcome may still be carried out for so long. */
const REQUEST_AGE: Micros = 120_000_000;

/** No event has this number. */
const NEVER = -1;

/** Nor this: the step that has answered waits for another save. */
const WHEN_SAVED = -2;

/** What a request does to a member. */
export type Change = 'removed' | 'promoted' | 'demoted';

/** An operator's request to change the membership, from when it is sent. */
export interface OperatorRequest {
  readonly request: number;
  /** The controller that was asked. */
  readonly asked: number;
  readonly target: number;
  readonly change: Change;
  /** It may be carried out until then; `Infinity` while it waits for its answer. */
  until: Micros;
  /** After its answer, only leaders of earlier terms may still carry it out: they cannot know; of any term, if `Infinity`. */
  before: number;
  /** The event in which the step that answers it is released: the answer may be seen before what else that step does. */
  releasedIn: number;
}

/** What a verb asks of the membership; undefined for one that is no change of it. */
function changeOf(verb: OperatorVerb): { readonly target: number; readonly change: Change } | undefined {
  switch (verb.verb) {
    case 'remove':
      return { target: verb.node, change: 'removed' };
    case 'set-suffrage':
      return { target: verb.node, change: verb.suffrage === 'voter' ? 'promoted' : 'demoted' };
    case 'transfer-leadership':
      return undefined;
  }
}

/** Whether this refusal makes certain that the request has had no effect, and will have none. */
export function isCertain(outcome: OperatorOutcome): boolean {
  return (
    outcome.kind === 'refused' && outcome.refusal.code !== 'TIMEOUT' && outcome.refusal.code !== 'NO_LEADER'
  );
}

const ofRuns = new WeakMap<View, OperatorRequests>();

/**
 * Every request for a change that may still be carried out: it explains what leaders do. A request names a node, whichever member
 * that is when the leader takes it. One with an unknown outcome counts for a while after its answer, and a deposed leader may
 * carry out a request that its successor has answered.
 */
export class OperatorRequests implements ClusterMonitor {
  readonly stepsOf = ['raft'];
  private readonly view: View;
  private requests: OperatorRequest[] = [];

  private constructor(view: View) {
    this.view = view;
  }

  /** The one of a run. A monitor that asks it has it among its parts. */
  static of(view: View): OperatorRequests {
    const known = ofRuns.get(view) ?? new OperatorRequests(view);
    ofRuns.set(view, known);
    return known;
  }

  onRequest(asked: number, request: number, body: ClusterTypes['Request']): void {
    const requested = body.kind === 'operate' ? changeOf(body.wish) : undefined;
    if (requested === undefined) return;
    this.requests = this.requests.filter(({ until }) => until >= this.view.now);
    this.requests.push({
      request,
      asked,
      ...requested,
      until: Infinity,
      before: Infinity,
      releasedIn: NEVER,
    });
  }

  onRespond(_node: number, request: number, body: ClusterTypes['Response']): void {
    if (body.kind !== 'operated') return;
    const isUnknown = body.outcome.kind === 'refused' && !isCertain(body.outcome);
    for (const pending of this.requests) {
      if (pending.request !== request) continue;
      pending.until = this.view.now + REQUEST_AGE;
      pending.before = isUnknown ? Infinity : latestTerm(this.view);
      pending.releasedIn = this.view.events;
    }
  }

  onSaving(node: number): void {
    this.moveRelease(node, this.view.events, WHEN_SAVED);
  }

  onStep(node: number): void {
    this.moveRelease(node, WHEN_SAVED, this.view.events);
  }

  /** A stopped node answers no more, and releases no step. */
  onStop(node: number): void {
    this.moveRelease(node, WHEN_SAVED, NEVER);
    for (const pending of this.requests) {
      if (pending.asked === node && pending.until === Infinity) pending.until = this.view.now + REQUEST_AGE;
    }
  }

  private moveRelease(node: number, from: number, to: number): void {
    for (const pending of this.requests) {
      if (pending.asked === node && pending.releasedIn === from) pending.releasedIn = to;
    }
  }

  /** The requests for which a leader of this term may do this to a node. */
  explaining(target: number, change: Change, term: number): readonly OperatorRequest[] {
    const { now } = this.view;
    return this.requests.filter(
      (pending) =>
        pending.target === target &&
        pending.change === change &&
        pending.until >= now &&
        (term < pending.before || pending.releasedIn === this.view.events),
    );
  }
}

/** The highest term that a running node knows. */
function latestTerm(view: View): number {
  let latest = 0;
  for (let node = 0; node < view.nodeCount; node += 1)
    latest = Math.max(latest, asMember(view.state(node))?.durable.term ?? 0);
  return latest;
}
