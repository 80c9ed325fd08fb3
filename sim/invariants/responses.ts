import type { Micros } from '../clock/micros.ts';
import type { Monitor } from '../property/property.ts';
import type { ProcessTypes } from '../process/process.ts';
import { fewest } from '../values/needed-parts.ts';
import type { WorldView } from '../property/world-view.ts';

/** A request of the plan with its response. */
export interface AnsweredRequest<Response = unknown> {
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

/** Remembers what the nodes have answered: they may forget it themselves when they crash. */
export class Responses {
  readonly all: AnsweredRequest[] = [];
  private readonly view: WorldView<ProcessTypes>;
  private readonly open = new Map<number, Pick<AnsweredRequest, 'node' | 'request' | 'askedAt'>>();
  private readonly events = new Map<AnsweredRequest, number>();

  constructor(view: WorldView<ProcessTypes>) {
    this.view = view;
  }

  /** The requests that have had no answer yet. */
  get unanswered(): readonly unknown[] {
    return Array.from(this.open.values(), ({ request }) => request);
  }

  /** The events of the fewest responses for which something is still `wrong`: the report shows them. */
  evidence(wrong: (responses: readonly AnsweredRequest[]) => boolean): readonly number[] {
    return fewest(this.all, wrong).flatMap((each) => this.events.get(each) ?? []);
  }

  /** `changed` is called after each response to the plan, with the node that gave it. */
  hooks(changed: (node: number) => void): Pick<Monitor<ProcessTypes>, 'onRequest' | 'onRespond'> {
    return {
      onRequest: (node, id, body, origin) => {
        if (origin < 0)
          this.open.set(id, { node: this.view.name(node), request: body, askedAt: this.view.now });
      },
      onRespond: (node, id, response, origin) => {
        if (origin >= 0) return;
        const asked = this.open.get(id);
        if (asked === undefined) return;
        const answered = { ...asked, response, answeredAt: this.view.now };
        this.all.push(answered);
        this.events.set(answered, this.view.events);
        this.open.delete(id);
        changed(node);
      },
    };
  }
}
