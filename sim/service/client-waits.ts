import type { Micros } from '../clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../process/process.ts';
import type { Monitor } from '../property/property.ts';
import type { WorldView } from '../property/world-view.ts';
import type { ClientWait } from '../results/client-wait.ts';

/** What a system's clients ask for, and which answers serve them. */
export interface ClientTerms {
  /** What a request of the plan asks for, in a word such as `read`. Null: no client does, but an operator, for instance. */
  asks(request: unknown): string | null;
  /** Whether an answer is what the client has asked for. Null: it was not even asked. */
  isServed(answer: unknown): boolean | null;
  /** Whether a client's process runs after this note, on a machine that stays up. Undefined, or absent: the note does not say. */
  runsAfter?(this: void, note: unknown): boolean | undefined;
  /** The name of the fault that a note records, where a node such as a mock service injects faults itself. */
  faultIn?(this: void, note: unknown): string | undefined;
}

/** Where nothing is known of a system, every request of the plan is a client's, and every answer serves it. */
export const ANY_CLIENT: ClientTerms = { asks: () => '', isServed: () => true };

/** Whether the client still waits. */
export function isOpen({ until }: Pick<ClientWait, 'until'>): boolean {
  return until === Infinity;
}

/** A part of a run. */
export interface Span {
  readonly from: Micros;
  readonly until: Micros;
}

/** Collects what clients ask for, and how long they wait. Who goes down waits no longer, and got neither a good answer nor a bad one. */
export class ClientWaits implements Monitor<ProcessTypes> {
  /** When the first one was served; Infinity: none has been. */
  servedFrom: Micros = Infinity;
  private readonly known = new Set<ClientWait>();
  private readonly view: WorldView<ProcessTypes>;
  private readonly terms: ClientTerms;
  private readonly open = new Map<number, ClientWait>();
  /** By client: since when it has been waiting for anything, where clients ask by themselves. */
  private readonly waiting = new Map<NodeIndex, ClientWait>();
  /** The clients whose process has ended: they ask for nothing. */
  private readonly ended = new Set<NodeIndex>();
  private readonly changed: (wait: ClientWait) => void;
  /** The same, as hooks: every message of a busy system would pass through them. */
  readonly onSend?: (from: NodeIndex) => void;
  readonly onDeliver?: (from: NodeIndex, to: NodeIndex) => void;
  readonly onNote?: (node: NodeIndex, note: unknown) => void;

  /**
   * `isAsked`: whether the plan asks clients for anything; otherwise they are those nodes that are no members. `changed` is called
   * when one begins to wait, and when it is answered.
   */
  constructor(
    view: WorldView<ProcessTypes>,
    terms: ClientTerms,
    isAsked: boolean,
    changed: (wait: ClientWait) => void = () => undefined,
  ) {
    this.view = view;
    this.terms = terms;
    this.changed = changed;
    const { runsAfter } = terms;
    if (runsAfter !== undefined)
      this.onNote = (node, note) => {
        const runs = runsAfter(note);
        if (runs === undefined) return;
        this.onStop(node);
        if (!runs) this.ended.add(node);
      };
    if (isAsked) return;
    this.onSend = (from) => {
      if (!view.isMember(from) && !this.waiting.has(from))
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
  }

  /** Whether it counts: not if the client went down, or was not even asked. */
  has(wait: ClientWait): boolean {
    return this.known.has(wait);
  }

  /** In the order in which they began. */
  get all(): readonly ClientWait[] {
    return [...this.known];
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
 * The times in which clients asked and none was served: from the first that waited, or was refused, to the last. `end`: the run is
 * known up to there.
 */
export function outagesIn(waits: readonly ClientWait[], end: Micros): readonly Span[] {
  const served = waits.filter(({ isServed, until }) => isServed && until < end).map(({ until }) => until);
  const asked = waits.filter(({ from }) => from < end).sort((a, b) => a.from - b.from);
  const outages: Span[] = [];
  let next = 0;
  let before = 0;
  /** Until when one of those that have asked so far has waited. */
  let openUntil = 0;
  for (const answer of [...served.sort((a, b) => a - b), end]) {
    let from = before;
    let until = Math.max(before, Math.min(openUntil, answer));
    for (let wait = asked[next]; wait !== undefined && wait.from < answer; wait = asked[next]) {
      next += 1;
      openUntil = Math.max(openUntil, wait.until);
      // Who asks after the others, and is served, does not show that the time between was bad; who is refused does.
      if (wait.from > until && (wait.isServed || from === until)) {
        if (from < until) outages.push({ from, until });
        ({ from } = wait);
      }
      until = Math.max(until, Math.min(wait.until, answer));
    }
    if (from < until) outages.push({ from, until });
    before = answer;
  }
  return outages;
}

/** How long clients waited within a time, each counted for itself, as far as they waited longer than `bound` in one go. */
export function waitedIn(waits: readonly ClientWait[], end: Micros, bound: Micros, within: Span): Micros {
  const byClient = new Map<NodeIndex, Span[]>();
  for (const { client, from, until: answered } of waits) {
    const until = Math.min(answered, end);
    if (until - from <= bound || until <= within.from || from >= within.until) continue;
    const part = { from: Math.max(from, within.from), until: Math.min(until, within.until) };
    const parts = byClient.get(client);
    if (parts === undefined) byClient.set(client, [part]);
    else parts.push(part);
  }
  return [...byClient.values()].flatMap(joined).reduce((sum, span) => sum + lengthOf(span), 0);
}

/** The same times without overlaps, in order. */
export function joined(spans: readonly Span[]): readonly Span[] {
  const whole: { from: Micros; until: Micros }[] = [];
  for (const { from, until } of spans.toSorted((a, b) => a.from - b.from)) {
    const last = whole.at(-1);
    if (last !== undefined && from <= last.until) last.until = Math.max(last.until, until);
    else whole.push({ from, until });
  }
  return whole;
}

/** How long a time is. */
export function lengthOf({ from, until }: Span): Micros {
  return until - from;
}

/** For how much of a time another one lasts. */
export function overlapOf(a: Span, b: Span): Micros {
  return Math.max(0, Math.min(a.until, b.until) - Math.max(a.from, b.from));
}
