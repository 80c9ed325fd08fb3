import type { Micros, Monitor, NodeIndex, ProcessTypes, WorldView } from '../../sim/index.ts';
import { requestInWords } from '../requests.ts';
import type { HttpResponse } from '../requests.ts';
import { short } from '../short-text.ts';

/** A request of the plan in a run. Events are counted, so their numbers say what came first. */
export interface Operation {
  readonly node: NodeIndex;
  readonly request: unknown;
  readonly askedAt: Micros;
  readonly askedIn: number;
  /** The event of its answer; Infinity while it has none. */
  answeredIn: number;
  answer?: unknown;
}

/** Tells of each request of the plan when it is made. What `asked` returns is called when it is answered. */
export function operations(
  view: WorldView<ProcessTypes>,
  asked: (operation: Operation) => (() => void) | null,
): Pick<Monitor<ProcessTypes>, 'onRequest' | 'onRespond'> {
  const open = new Map<string, { readonly operation: Operation; readonly answered: (() => void) | null }>();
  return {
    onRequest(node, id, request, origin) {
      if (origin >= 0) return;
      const operation = { node, request, askedAt: view.now, askedIn: view.events, answeredIn: Infinity };
      open.set(`${node} ${id}`, { operation, answered: asked(operation) });
    },
    onRespond(node, id, answer, origin) {
      const found = origin < 0 ? open.get(`${node} ${id}`) : undefined;
      if (found === undefined) return;
      open.delete(`${node} ${id}`);
      Object.assign(found.operation, { answer, answeredIn: view.events });
      found.answered?.();
    },
  };
}

/** Whether it has its answer. */
export function isAnswered({ answeredIn }: Operation): boolean {
  return answeredIn < Infinity;
}

/** Whether it was answered with success: by a status below 300, or by a function that has returned anything but `false`. */
export function isConfirmed(operation: Operation): boolean {
  const { status = 200, error, result } = outcomeOf(operation);
  return isAnswered(operation) && error === undefined && status < 300 && result !== false;
}

/** What the answer holds, as JSON: a result, or a body. */
export function contentOf(operation: Operation): string {
  const { body, result } = outcomeOf(operation);
  return JSON.stringify(body ?? result) ?? 'nothing';
}

/** `get("key1") returns "value2"`, or how else it has ended. */
export function inWords(operation: Operation): string {
  const { status, error } = outcomeOf(operation);
  const asked = askedInWords(operation);
  if (!isAnswered(operation)) return `${asked} gets no answer`;
  if (error !== undefined) return `${asked} fails: ${short(error.split('\n', 1)[0] ?? '')}`;
  return `${asked} ${status === undefined ? 'returns' : `gets ${status}`} ${short(contentOf(operation))}`;
}

/** `get("key1")`. */
export function askedInWords({ request }: Operation): string {
  return short(requestInWords(request) ?? JSON.stringify(request));
}

/** The events that a report shows of them. */
export function eventsOf(...shown: readonly Operation[]): readonly number[] {
  return shown.flatMap((each) => (isAnswered(each) ? [each.askedIn, each.answeredIn] : [each.askedIn]));
}

function outcomeOf({ answer }: Operation): HttpResponse & { readonly result?: unknown } {
  return typeof answer === 'object' && answer !== null ? answer : { result: answer };
}
