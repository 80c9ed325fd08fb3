import type { Micros } from '../../primitives/clock/micros.ts';
import type { Monitor } from '../property/property.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import { minimalSublist } from '../../primitives/values/needed-parts.ts';
import type { WorldView } from '../property/world-view.ts';

/** A request of the plan with its response. */
export interface RequestWithResponse<Response = unknown> {
  /** The node that was given the request. */
  readonly node: string;
  /** The request's body, as in the plan. */
  readonly request: unknown;
  /** The response; for an HTTP request, an `HttpResponse`. */
  readonly response: Response;
  /** True time of the request, in microseconds since the start of the run. */
  readonly askedAt: Micros;
  /** True time of the response, in microseconds since the start of the run. */
  readonly answeredAt: Micros;
}

/** Records the responses to the plan's requests, because a node may forget them when it crashes. */
export class ResponseLog {
  readonly all: RequestWithResponse[] = [];
  private readonly view: WorldView<ProcessTypes>;
  private readonly pendingRequests = new Map<
    number,
    Pick<RequestWithResponse, 'node' | 'request' | 'askedAt'>
  >();
  private readonly events = new Map<RequestWithResponse, number>();

  constructor(view: WorldView<ProcessTypes>) {
    this.view = view;
  }

  /** The bodies of the requests that have no response yet. */
  get unanswered(): readonly unknown[] {
    return Array.from(this.pendingRequests.values(), ({ request }) => request);
  }

  /**
   * Returns the event numbers of a minimal subset of the responses with which an invariant is still violated,
   * as evaluated by `isViolated`. The report shows these events as evidence.
   */
  evidence(isViolated: (responses: readonly RequestWithResponse[]) => boolean): readonly number[] {
    return minimalSublist(this.all, isViolated).flatMap((each) => this.events.get(each) ?? []);
  }

  /**
   * Returns the monitor hooks that record requests and responses. `changed` is called with the responding
   * node after each response to the plan.
   */
  hooks(changed: (node: number) => void): Pick<Monitor<ProcessTypes>, 'onRequest' | 'onRespond'> {
    return {
      onRequest: (node, id, body, origin) => {
        if (origin < 0)
          this.pendingRequests.set(id, { node: this.view.name(node), request: body, askedAt: this.view.now });
      },
      onRespond: (node, id, response, origin) => {
        if (origin >= 0) return;
        const pending = this.pendingRequests.get(id);
        if (pending === undefined) return;
        const completed = { ...pending, response, answeredAt: this.view.now };
        this.all.push(completed);
        this.events.set(completed, this.view.events);
        this.pendingRequests.delete(id);
        changed(node);
      },
    };
  }
}
