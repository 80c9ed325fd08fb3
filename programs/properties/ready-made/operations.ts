import type { Micros, Monitor, NodeIndex, ProcessTypes, WorldView } from '../../../sim/index.ts';
import type { LostNote } from '../../os/disk/lost-files.ts';
import { isServed } from '../responses.ts';
import { formatRequest } from '../../runtime/requests/requests.ts';
import type { HttpResponse } from '../../runtime/requests/request-types.ts';
import { shorten } from '../../runtime/labels/short-text.ts';
import { runsAfter } from '../../runtime/termination.ts';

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

/** Tells of each request of the plan when it is made. What `onOperation` returns is called when it is answered. */
export function trackOperations(
  view: WorldView<ProcessTypes>,
  onOperation: (operation: Operation) => (() => void) | null,
): Pick<Monitor<ProcessTypes>, 'onRequest' | 'onRespond'> {
  const open = new Map<string, { readonly operation: Operation; readonly answered: (() => void) | null }>();
  return {
    onRequest(node, id, request, origin) {
      if (origin >= 0) return;
      const operation = { node, request, askedAt: view.now, askedIn: view.events, answeredIn: Infinity };
      open.set(`${node} ${id}`, { operation, answered: onOperation(operation) });
    },
    onRespond(node, id, response, origin) {
      const found = origin < 0 ? open.get(`${node} ${id}`) : undefined;
      if (found === undefined) return;
      open.delete(`${node} ${id}`);
      Object.assign(found.operation, { answer: response, answeredIn: view.events });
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

/** Whether it was answered without a failure: an error, a status from 500 on, or a function that has returned `false`. */
export function hasSucceeded(operation: Operation): boolean {
  return (
    isAnswered(operation) && isServed(operation.answer) === true && outcomeOf(operation).result !== false
  );
}

/** The events at which programs were ended, or have found that a loss of power took something. */
export class Interruptions implements Monitor<ProcessTypes> {
  private readonly view: WorldView<ProcessTypes>;
  private readonly ends: number[] = [];
  private readonly losses: number[] = [];

  constructor(view: WorldView<ProcessTypes>) {
    this.view = view;
  }

  onNote(_node: NodeIndex, note: unknown): void {
    if (runsAfter(note) === false) this.ends.push(this.view.events);
    if ((note as LostNote | null)?.kind === 'lost') this.losses.push(this.view.events);
  }

  onStop(): void {
    this.ends.push(this.view.events);
  }

  /** The first of each kind since a request. No chain of messages leads from these to what is missing in the end. */
  since({ askedIn }: Operation): readonly number[] {
    return [this.ends, this.losses].flatMap((events) => events.find((event) => event >= askedIn) ?? []);
  }
}

/** What the answer holds, as JSON: a result, or a body. */
export function contentOf(operation: Operation): string {
  const { body, result } = outcomeOf(operation);
  return JSON.stringify(body ?? result) ?? 'nothing';
}

/** `get("key1") returns "value2"`, or how else it has ended. */
export function formatOperation(operation: Operation): string {
  const { status, error } = outcomeOf(operation);
  const requestText = formatOperationRequest(operation);
  if (!isAnswered(operation)) return `${requestText} gets no response`;
  if (error !== undefined) return `${requestText} fails: ${shorten(error.split('\n', 1)[0] ?? '')}`;
  return `${requestText} ${status === undefined ? 'returns' : `gets ${status}`} ${shorten(contentOf(operation))}`;
}

/** `get("key1")`. */
export function formatOperationRequest({ request }: Operation): string {
  return shorten(formatRequest(request) ?? JSON.stringify(request));
}

/** The events that a report shows of them. */
export function eventsOf(...reported: readonly Operation[]): readonly number[] {
  return reported.flatMap((each) => (isAnswered(each) ? [each.askedIn, each.answeredIn] : [each.askedIn]));
}

function outcomeOf({ answer: response }: Operation): HttpResponse & { readonly result?: unknown } {
  return typeof response === 'object' && response !== null ? response : { result: response };
}
