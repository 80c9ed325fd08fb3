import { moment } from '../../../../sim/index.ts';
import type { Clue, Micros, Monitor, NodeIndex, ProcessTypes, WorldView } from '../../../../sim/index.ts';
import { CONFLICT_CLUE } from '../../../../sim/primitives/process/clue.ts';
import type { LostNote } from '../../os/disk/power-loss/lost-files.ts';
import { isServed, responseKind } from '../responses.ts';
import { runningPrograms } from '../running-nodes.ts';
import { waitsIn } from '../waits.ts';
import { formatRequest, formatTarget } from '../../runtime/requests/requests.ts';
import { loginStatusIn } from '../../runtime/requests/http-session.ts';
import type { HttpResponse } from '../../runtime/requests/request-types.ts';
import { shorten } from '../../runtime/labels/short-text.ts';
import { runsAfter } from '../../runtime/termination.ts';

/** The request timeout that a hint suggests. It is below the 20 s for which the properties wait for a response. */
const SUGGESTED_TIMEOUT_MS = 15_000;

/**
 * A workload request and its response. Event numbers increase, so they give the order of requests and
 * responses.
 */
export interface Operation {
  readonly node: NodeIndex;
  readonly request: unknown;
  readonly requestedAt: Micros;
  readonly requestEvent: number;
  /** The event number of the response, or Infinity while the request is pending. */
  responseEvent: number;
  respondedAt?: Micros;
  response?: unknown;
}

/**
 * Returns monitor hooks that call `onOperation` for each workload request. The callback that it returns is
 * called when the response arrives.
 */
export function trackOperations(
  view: WorldView<ProcessTypes>,
  onOperation: (operation: Operation) => (() => void) | null,
): Pick<Monitor<ProcessTypes>, 'onRequest' | 'onRespond'> {
  const open = new Map<string, { readonly operation: Operation; readonly answered: (() => void) | null }>();
  return {
    onRequest(node, id, request, origin) {
      if (origin >= 0) return;
      const operation = {
        node,
        request,
        requestedAt: view.now,
        requestEvent: view.events,
        responseEvent: Infinity,
      };
      open.set(`${node} ${id}`, { operation, answered: onOperation(operation) });
    },
    onRespond(node, id, response, origin) {
      const found = origin < 0 ? open.get(`${node} ${id}`) : undefined;
      if (found === undefined) return;
      open.delete(`${node} ${id}`);
      Object.assign(found.operation, { response, responseEvent: view.events, respondedAt: view.now });
      found.answered?.();
    },
  };
}

/** Returns the kind of a request. Requests that differ only in their arguments or body have the same kind. */
export function kindOf(request: unknown): string {
  return formatTarget(request) ?? JSON.stringify(request);
}

/** Returns the cause of a violation at this operation. It makes the failures of each route or function a kind of their own. */
export function causeAt({ request }: Operation): string {
  return `The request is ${kindOf(request)}.`;
}

/** Returns the status of the login that has kept a request from being sent, if one has. */
export function failedLoginOf(operation: Operation): number | undefined {
  const { error } = outcomeOf(operation);
  return typeof error === 'string' ? loginStatusIn(error) : undefined;
}

/** Returns the status that a server has given an operation, or the login before it if that has failed. */
export function serverStatusOf(operation: Operation): number | undefined {
  return outcomeOf(operation).status ?? failedLoginOf(operation);
}

/** Whether the operation has received a response. */
export function hasResponse({ responseEvent }: Operation): boolean {
  return responseEvent < Infinity;
}

/** Whether the operation still waits for its response. A call ends with its process. */
export function isPending(view: WorldView<ProcessTypes>, operation: Operation): boolean {
  const { node, requestEvent } = operation;
  return (
    !hasResponse(operation) &&
    runningPrograms(view).some(({ kernel }) => kernel.self === node && kernel.startedIn < requestEvent)
  );
}

/** Whether the operation is pending, or has ended only by the timeout of its client. */
export function hangs(view: WorldView<ProcessTypes>, operation: Operation): boolean {
  return isPending(view, operation) || responseKind(operation.response) === 'no answer';
}

/**
 * Whether the operation was acknowledged: by an HTTP status below 300, or by a function result other than
 * `false`.
 */
export function isAcknowledged(operation: Operation): boolean {
  const { status = 200, error, result } = outcomeOf(operation);
  return hasResponse(operation) && error === undefined && status < 300 && result !== false;
}

/**
 * Whether the operation completed without an error, a status of 500 or more, or the function result `false`.
 */
export function hasSucceeded(operation: Operation): boolean {
  return (
    hasResponse(operation) && isServed(operation.response) === true && outcomeOf(operation).result !== false
  );
}

/** Records the events at which programs were terminated or found data missing after a power loss. */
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

  /**
   * Returns the first termination and the first data loss since the request. The report needs them as
   * evidence, because no chain of messages links them to the missing data.
   */
  since({ requestEvent }: Operation): readonly number[] {
    return [this.ends, this.losses].flatMap((events) => events.find((event) => event >= requestEvent) ?? []);
  }
}

/** Returns the response's body or function result as JSON text, or `nothing` if it has neither. */
export function contentOf(operation: Operation): string {
  const { body, result } = outcomeOf(operation);
  return JSON.stringify(body ?? result) ?? 'nothing';
}

/** Returns the words in a response's body or function result. */
export function wordsOf(operation: Operation): ReadonlySet<string> {
  return wordsIn(contentOf(operation));
}

/** Returns the words in a JSON text. An escape such as `\n` is no part of a word. */
export function wordsIn(json: string): ReadonlySet<string> {
  return new Set(json.split(/(?:\\(?:u[\da-f]{4}|.)|[^\w-])+/));
}

/** Formats an operation with its outcome: `get("key1") returns "value2"`. */
export function formatOperation(operation: Operation): string {
  const { status, error } = outcomeOf(operation);
  const requestText = formatOperationRequest(operation);
  if (!hasResponse(operation)) return `${requestText} gets no response`;
  if (error !== undefined) return `${requestText} fails: ${shorten(error.split('\n', 1)[0] ?? '')}`;
  return `${requestText} ${status === undefined ? 'returns' : `gets ${status}`} ${shorten(contentOf(operation))}`;
}

/** Lists operations whose results contradict each other, each with its node and the times of its request and its response. */
export function conflictClue(view: WorldView<ProcessTypes>, operations: readonly Operation[]): Clue {
  const timeOf = (at: Micros): string => moment(at).slice(0, -3);
  const lines = [...new Set(operations)]
    .sort((a, b) => a.requestEvent - b.requestEvent)
    .map((each) => {
      const end = each.respondedAt === undefined ? '' : timeOf(each.respondedAt);
      return `${timeOf(each.requestedAt)}–${end} ${view.name(each.node)}: ${formatOperation(each)}`;
    });
  return { label: CONFLICT_CLUE, lines };
}

/** Formats an operation's request: `get("key1")`. */
export function formatOperationRequest({ request }: Operation): string {
  return shorten(formatRequest(request) ?? JSON.stringify(request));
}

/**
 * Returns the hint for an HTTP request that has exceeded its own `timeout`, or null for any other operation. A longer
 * quiet period does not help a server that is always slower than that timeout. A longer timeout does not help one that waits for
 * a lock, a pool or a lost connection.
 */
export function timeoutHint(view: WorldView<ProcessTypes>, operation: Operation): string | null {
  const [, timeout] = /^no answer within (\d+) ms/.exec(outcomeOf(operation).error ?? '') ?? [];
  if (timeout === undefined || Number(timeout) >= SUGGESTED_TIMEOUT_MS || waitsIn(view).length > 0)
    return null;
  return `If a response may take longer than ${timeout} ms, give the request more time, as with timeout: '${SUGGESTED_TIMEOUT_MS / 1000}s'.`;
}

/** Returns the request and response events of the operations, as evidence for a report. */
export function eventsOf(...reported: readonly Operation[]): readonly number[] {
  return reported.flatMap((each) =>
    hasResponse(each) ? [each.requestEvent, each.responseEvent] : [each.requestEvent],
  );
}

function outcomeOf({ response }: Operation): HttpResponse & { readonly result?: unknown } {
  return typeof response === 'object' && response !== null ? response : { result: response };
}
