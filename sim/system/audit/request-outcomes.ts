import { isOwnRequest } from '../../consensus/plans/declared-requests.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor } from '../../checks/property/property.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import type { ClientTerms } from '../../checks/service/client-waits.ts';
import { looksLikeRefusal } from '../../checks/service/refusals.ts';

/**
 * Where a request comes from.
 *
 * - `plan`: the option `requests`, a ready-made workload, a custom generator or a scenario.
 * - `client`: a state machine of the group `client`, or an operation that a program reports.
 * - `cluster`: the option `consensus`. A member need not respond to these.
 */
export type RequestSource = 'plan' | 'client' | 'cluster';

/** A request, and what has become of it so far. */
export interface RequestOutcome {
  readonly source: RequestSource;
  readonly node: NodeIndex;
  /** The time of its response, or of its arrival while it is open. */
  changedAt: Micros;
  /** The number of the event in which it has arrived. */
  readonly event: number;
  /** `doubtful`: it counts as served by default, but its response looks like a refusal. */
  outcome: 'open' | 'served' | 'doubtful' | 'unserved';
  response?: unknown;
}

/** What a system says about its responses. */
export interface ServiceTerms extends Pick<ClientTerms, 'operationIn'> {
  /** Judges the responses to the plan. Null means that the request does not count. */
  readonly isServed: (response: unknown) => boolean | null;
  /** Whether that function is the user's. */
  readonly isStated: boolean;
  /** Whether the messages of clients are requests. Those of programs are TCP segments. */
  readonly countsMessages: boolean;
}

/** Records the requests of a run from all sources, with their outcomes. */
export class RequestOutcomes implements Monitor<ProcessTypes> {
  private readonly known = new Set<RequestOutcome>();
  private readonly open = new Map<number | string, RequestOutcome>();
  private readonly view: WorldView<ProcessTypes>;
  private readonly terms: ServiceTerms;

  constructor(view: WorldView<ProcessTypes>, terms: ServiceTerms) {
    this.view = view;
    this.terms = terms;
  }

  /** The requests in the order of their arrival. */
  get all(): readonly RequestOutcome[] {
    return [...this.known];
  }

  onRequest(node: NodeIndex, id: number, body: unknown, origin: NodeIndex): void {
    if (origin < 0) this.begin(node, id, isOwnRequest(body) ? 'cluster' : 'plan');
    else if (this.terms.countsMessages) this.begin(node, id, 'client');
  }

  onRespond(_node: NodeIndex, id: number, response: unknown): void {
    const request = this.take(id);
    if (request === undefined) return;
    const outcome = this.outcomeOf(request.source, response);
    if (outcome === null) this.known.delete(request);
    else Object.assign(request, { outcome, response, changedAt: this.view.now });
  }

  onNote(node: NodeIndex, note: unknown): void {
    const operation = this.terms.operationIn?.(note);
    if (operation === undefined) return;
    const key = `${node} ${operation.id}`;
    if (operation.status === 'begun') return this.begin(node, key, 'client');
    const request = this.take(key);
    if (request !== undefined) request.outcome = operation.status === 'served' ? 'served' : 'unserved';
  }

  private begin(node: NodeIndex, key: number | string, source: RequestSource): void {
    const request: RequestOutcome = {
      source,
      node,
      changedAt: this.view.now,
      event: this.view.events,
      outcome: 'open',
    };
    this.open.set(key, request);
    this.known.add(request);
  }

  private take(key: number | string): RequestOutcome | undefined {
    const request = this.open.get(key);
    this.open.delete(key);
    return request;
  }

  private outcomeOf(source: RequestSource, response: unknown): RequestOutcome['outcome'] | null {
    const isServed = source === 'client' || this.isServed(source, response);
    if (isServed !== true) return isServed === null ? null : 'unserved';
    return (source === 'client' || !this.terms.isStated) && looksLikeRefusal(response)
      ? 'doubtful'
      : 'served';
  }

  /** A system's function may have been written for the responses to its own requests alone. */
  private isServed(source: RequestSource, response: unknown): boolean | null {
    try {
      return this.terms.isServed(response);
    } catch (error) {
      if (source === 'cluster') return null;
      throw error;
    }
  }
}
