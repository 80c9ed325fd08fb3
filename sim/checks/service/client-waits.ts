import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { ReportedOperation } from '../../primitives/process/reported-operation.ts';
import type { Monitor } from '../property/property.ts';
import type { WorldView } from '../property/world-view.ts';
import type { ClientWait } from '../../runs/results/client-wait.ts';

/** Functions that classify a system's client requests and responses. */
export interface ClientTerms {
  /**
   * Returns the label of a client's request in the plan, such as `read`. Returns null for other requests,
   * such as an operator's.
   */
  asks(request: unknown): string | null;
  /** Whether a response counts as success. Null means that the request was never sent, and is not counted. */
  isServed(response: unknown): boolean | null;
  /**
   * Whether clients send only the requests of the plan. Otherwise, in a run whose plan has none, each message of a node
   * that is not a member counts as a request. Default: false.
   */
  readonly areAllPlanned?: boolean;
  /**
   * Whether a note shows that a client's process has started (true) or exited (false) while its machine stays
   * up. Returns undefined for other notes.
   */
  runsAfter?(this: void, note: unknown): boolean | undefined;
  /** The name of the fault that a note records, where a node such as a mock service injects faults itself. */
  faultIn?(this: void, note: unknown): string | undefined;
  /**
   * What a note reports of an operation. Returns undefined for other notes. In a run whose plan has no
   * requests, a node that reports operations is judged by these, and not by its messages.
   */
  operationIn?(this: void, note: unknown): ReportedOperation | undefined;
}

/**
 * The default {@link ClientTerms}: every request of the plan is a client's, and every response counts as
 * served.
 */
export const ANY_CLIENT: ClientTerms = { asks: () => '', isServed: () => true };

/** Whether a request is still waiting for its response. */
export function isPending({ until }: Pick<ClientWait, 'until'>): boolean {
  return until === Infinity;
}

/** A period of a run, in microseconds since its start. */
export interface Span {
  readonly from: Micros;
  readonly until: Micros;
}

/**
 * Records the requests of clients, and how long each waits. A request whose client goes down is discarded: it
 * counts as neither served nor failed.
 */
export class ClientWaits implements Monitor<ProcessTypes> {
  /** The time at which the first client was served, or Infinity if none has been. */
  servedFrom: Micros = Infinity;
  /**
   * The counted waits, pending or ended. `end` updates a wait in place, and a discarded one stays pending.
   */
  private readonly known = new Set<ClientWait>();
  private readonly view: WorldView<ProcessTypes>;
  private readonly terms: ClientTerms;
  /** The pending waits for requests of the plan, by request id. */
  private readonly open = new Map<number, ClientWait>();
  /** The pending wait of each client, for systems whose clients send requests by themselves. */
  private readonly waiting = new Map<NodeIndex, ClientWait>();
  /** The pending waits for reported operations, by node and id. */
  private readonly operations = new Map<string, ClientWait>();
  /** The clients that have reported an operation. Their messages do not count. */
  private readonly reporting = new Set<NodeIndex>();
  /** The clients whose process has exited, and which therefore send no requests. */
  private readonly ended = new Set<NodeIndex>();
  private readonly changed: (wait: ClientWait) => void;
  /**
   * These hooks are defined only if they are needed, because every message of a busy system passes through
   * them.
   */
  readonly onSend?: (from: NodeIndex) => void;
  readonly onDeliver?: (from: NodeIndex, to: NodeIndex) => void;
  readonly onNote?: (node: NodeIndex, note: unknown) => void;

  /**
   * `hasPlannedRequests` specifies whether the plan contains the clients' requests. Otherwise, each message
   * from a non-member counts as a request. `changed` is called when a wait begins and when it ends. Without
   * `countsSegments`, the messages of a program never count: they show when its server is silent, but not whether a
   * request has succeeded.
   */
  constructor(
    view: WorldView<ProcessTypes>,
    terms: ClientTerms,
    hasPlannedRequests: boolean,
    changed: (wait: ClientWait) => void = () => undefined,
    { countsSegments = true } = {},
  ) {
    this.view = view;
    this.terms = terms;
    this.changed = changed;
    const { runsAfter } = terms;
    const arePlanned = hasPlannedRequests || terms.areAllPlanned === true;
    const operationIn = arePlanned ? undefined : terms.operationIn;
    if (runsAfter !== undefined || operationIn !== undefined)
      this.onNote = (node, note) => {
        const operation = operationIn?.(note);
        if (operation !== undefined) this.onOperation(node, operation);
        const runs = runsAfter?.(note);
        if (runs === undefined) return;
        this.onStop(node);
        if (!runs) this.ended.add(node);
      };
    if (arePlanned || (operationIn !== undefined && !countsSegments)) return;
    this.onSend = (from) => {
      if (!view.isMember(from) && !this.waiting.has(from) && !this.reporting.has(from))
        this.waiting.set(from, this.begin(from, '', view.now));
    };
    this.onDeliver = (_from, to) => {
      const wait = this.waiting.get(to);
      if (wait === undefined) return;
      this.waiting.delete(to);
      this.end(wait, true);
    };
  }

  onRequest(node: NodeIndex, id: number, body: unknown, origin: NodeIndex, sentAt: Micros): void {
    const what = origin < 0 && !this.ended.has(node) ? this.terms.asks(body) : null;
    if (what !== null) this.open.set(id, this.begin(node, what, Math.min(sentAt, this.view.now)));
  }

  onRespond(_node: NodeIndex, id: number, body: unknown, origin: NodeIndex): void {
    if (origin >= 0) return;
    const wait = this.open.get(id);
    if (wait === undefined) return;
    this.open.delete(id);
    const isServed = this.terms.isServed(body);
    if (isServed === null) this.known.delete(wait);
    else this.end(wait, isServed);
  }

  onStop(node: NodeIndex): void {
    this.ended.delete(node);
    const wait = this.waiting.get(node);
    if (wait !== undefined && this.waiting.delete(node)) this.known.delete(wait);
    for (const [key, open] of this.open)
      if (open.client === node && this.open.delete(key)) this.known.delete(open);
    for (const [key, open] of this.operations)
      if (open.client === node && this.operations.delete(key)) this.known.delete(open);
  }

  /** Whether a wait is counted. It is not if its client went down, or if the request was never sent. */
  has(wait: ClientWait): boolean {
    return this.known.has(wait);
  }

  /** The counted waits, in the order in which they began. */
  get all(): readonly ClientWait[] {
    return [...this.known];
  }

  private onOperation(node: NodeIndex, { id, status }: ReportedOperation): void {
    if (!this.reporting.has(node)) this.forgetMessagesOf(node);
    const key = `${node} ${id}`;
    const wait = this.operations.get(key);
    if (status === 'begun') this.operations.set(key, this.begin(node, '', this.view.now));
    else if (wait !== undefined && this.operations.delete(key)) this.end(wait, status === 'served');
  }

  /** Discards what a client has sent before its first operation, such as the handshake of its connection. */
  private forgetMessagesOf(node: NodeIndex): void {
    this.reporting.add(node);
    this.waiting.delete(node);
    this.servedFrom = Infinity;
    for (const wait of this.known)
      if (wait.client === node) this.known.delete(wait);
      else if (wait.isServed) this.servedFrom = Math.min(this.servedFrom, wait.until);
  }

  private begin(client: NodeIndex, what: string, from: Micros): ClientWait {
    const wait = { client, what, from, after: this.view.events - 1, until: Infinity, isServed: false };
    this.known.add(wait);
    this.changed(wait);
    return wait;
  }

  private end(wait: ClientWait, isServed: boolean): void {
    wait.until = this.view.now;
    wait.isServed = isServed;
    if (isServed) this.servedFrom = Math.min(this.servedFrom, wait.until);
    this.changed(wait);
  }
}

/**
 * Returns the periods in which clients sent requests and none was served. Each spans from the first request
 * that waited or was refused to the last. `end` is the time up to which the run is known.
 */
export function outagesIn(waits: readonly ClientWait[], end: Micros): readonly Span[] {
  const served = waits.filter(({ isServed, until }) => isServed && until < end).map(({ until }) => until);
  const requested = waits.filter(({ from }) => from < end).sort((a, b) => a.from - b.from);
  const outages: Span[] = [];
  let next = 0;
  let before = 0;
  /** The latest end of any wait that has begun so far. */
  let openUntil = 0;
  for (const response of [...served.sort((a, b) => a - b), end]) {
    let from = before;
    let until = Math.max(before, Math.min(openUntil, response));
    for (let wait = requested[next]; wait !== undefined && wait.from < response; wait = requested[next]) {
      next += 1;
      openUntil = Math.max(openUntil, wait.until);
      // A later request that is served does not prove an outage in the gap before it, but one that is refused
      // does.
      if (wait.from > until && (wait.isServed || from === until)) {
        if (from < until) outages.push({ from, until });
        ({ from } = wait);
      }
      until = Math.max(until, Math.min(wait.until, response));
    }
    if (from < until) outages.push({ from, until });
    before = response;
  }
  return outages;
}

/**
 * Returns the total time that clients spent waiting `within` a period, summed over clients. Only waits that
 * last longer than `bound` are counted.
 */
export function waitedIn(waits: readonly ClientWait[], end: Micros, bound: Micros, within: Span): Micros {
  const byClient = new Map<NodeIndex, Span[]>();
  for (const { client, from, until: respondedAt } of waits) {
    const until = Math.min(respondedAt, end);
    if (until - from <= bound || until <= within.from || from >= within.until) continue;
    const part = { from: Math.max(from, within.from), until: Math.min(until, within.until) };
    const parts = byClient.get(client);
    if (parts === undefined) byClient.set(client, [part]);
    else parts.push(part);
  }
  return [...byClient.values()].flatMap(joined).reduce((sum, span) => sum + lengthOf(span), 0);
}

/** Merges overlapping and adjacent periods, and returns them in order. */
export function joined(spans: readonly Span[]): readonly Span[] {
  const whole: { from: Micros; until: Micros }[] = [];
  for (const { from, until } of spans.toSorted((a, b) => a.from - b.from)) {
    const last = whole.at(-1);
    if (last !== undefined && from <= last.until) last.until = Math.max(last.until, until);
    else whole.push({ from, until });
  }
  return whole;
}

/** Returns the length of a period in microseconds. */
export function lengthOf({ from, until }: Span): Micros {
  return until - from;
}

/** Returns the length of the overlap of two periods, in microseconds. */
export function overlapOf(a: Span, b: Span): Micros {
  return Math.max(0, Math.min(a.until, b.until) - Math.max(a.from, b.from));
}
