import { isDeepStrictEqual } from 'node:util';
import type { Micros, TraceEvent } from '../../sim/index.ts';
import type { InjectedFault } from './injected-faults.ts';
import { delays, silences, stops, injectedFaults } from './injected-faults.ts';
import { isSame } from './same-thing.ts';
import type { Effect } from './trace-fields.ts';
import { effectsOf, isLost, isNoted, lostBy, nodeOf, senderOf, sinceOf, usesOf } from './trace-fields.ts';

/** An earlier event without which a later one would not have been what it was. */
export interface Cause {
  /** Position in the list of events. */
  readonly at: number;
  /** The less it explains, the greater: the chain in the report has the least sum. */
  readonly distance: number;
  /** Position of an event between the two that belongs to the account. */
  readonly via?: number;
}

/** What a message, or a fault that struck the node itself, leaves unexplained. */
const NEAR = 1;

/** What the state of a node leaves unexplained, at least; a disk that was lost explains more. */
const STATE = 4;

/** Finds the causes of events: the message received, the save that ended, the state of the node, the fault. */
export class Causes {
  private readonly events: readonly TraceEvent[];
  private readonly faults: readonly InjectedFault[];
  /** Positions of the events of each node. */
  private readonly byNode = new Map<string, number[]>();
  private readonly numbers: readonly number[];
  /** Position of the event with which the account ends. */
  private readonly end: number;

  constructor(events: readonly TraceEvent[], end: number) {
    this.events = events;
    this.numbers = events.map(({ n }) => n);
    this.end = end;
    this.faults = injectedFaults(events);
    for (const [at, event] of events.entries()) {
      const node = nodeOf(event);
      if (node === null) continue;
      const known = this.byNode.get(node);
      if (known === undefined) this.byNode.set(node, [at]);
      else known.push(at);
    }
  }

  /** What caused the event at this position. */
  of(at: number): readonly Cause[] {
    const event = this.events[at];
    const node = event === undefined ? null : nodeOf(event);
    if (event === undefined || node === null) return [];
    const trigger = this.trigger(at);
    const fault = this.fault(event, node, at);
    const between = trigger ?? (fault === undefined ? null : this.struckLater(event, node, at, fault.at));
    return [
      // The end of a save, and code that goes on after a wait, explain themselves.
      ...(trigger === null
        ? []
        : [{ at: trigger, distance: event.e === 'deliver' || event.e === 'request' ? NEAR : 0 }]),
      ...this.lastChanges(event, node, at).map((each) => ({ at: each, distance: NEAR })),
      ...(fault === undefined
        ? []
        : [{ at: fault.at, distance: NEAR, ...(between === null ? {} : { via: between }) }]),
      ...(event.e === 'start' ? [] : this.states(node, at)),
    ];
  }

  /** The event that led to this one: the sending of the message, or the begin of the save; null if there is none. */
  trigger(at: number): number | null {
    const event = this.events[at];
    const node = event === undefined ? null : nodeOf(event);
    if (event === undefined || node === null) return null;
    switch (event.e) {
      case 'deliver':
      case 'request':
        return this.sending(event, node, at);
      case 'durable':
        return this.last(node, at, (effect) => typeof effect['save'] === 'number' && effect['save'] > 0);
      case 'timer': {
        const since = sinceOf(event);
        return since === null ? null : this.positionOf(since);
      }
      default:
        return null;
    }
  }

  /** The latest changes before an event to what it reads. */
  lastChanges(event: TraceEvent, node: string, at: number): readonly number[] {
    return usesOf(event, 'reads').flatMap((use) => {
      for (const [earlier, change] of use.isShared ? this.allBackwards(at) : this.backwards(node, at))
        if (usesOf(change, 'changes').some((changed) => isSame(changed, use))) return [earlier];
      return [];
    });
  }

  /** The position of the event with this number; null: it is not among them. */
  private positionOf(n: number): number | null {
    const at = firstNotBelow(this.numbers, n);
    return this.events[at]?.n === n ? at : null;
  }

  /** Whether the event has started a node at the beginning of the run. */
  isFirstStart(at: number): boolean {
    const event = this.events[at];
    return event?.e === 'start' && event.t === 0;
  }

  /** The message or request for which a node does what it does in an event; null: none, or the event is that itself. */
  servedBy(n: number, asksNothing: (message: unknown) => boolean): TraceEvent | null {
    let at = this.positionOf(n);
    const node = nodeOf(this.events[at ?? -1] ?? { n, t: 0, e: '' });
    while (at !== null) {
      const event = this.events[at];
      if (event === undefined || event.e === 'start') return null;
      const isAsked = event.e === 'deliver' || event.e === 'request';
      if (isAsked && event.n !== n && nodeOf(event) === node && !asksNothing(event['message'])) return event;
      at = this.trigger(at);
    }
    return null;
  }

  /**
   * What a timer is about: the message or request with which it was set; where it sets itself again and again, the one that
   * the node has last saved something for. Null for every other event, and where there is none.
   */
  occasion(at: number): number | null {
    const event = this.events[at];
    const node = event === undefined ? null : nodeOf(event);
    if (event?.e !== 'timer' || node === null) return null;
    const since = sinceOf(event);
    if (since !== null) return this.positionOf(since);
    const isAsked = ({ e }: TraceEvent): boolean => e !== 'timer' && e !== 'start';
    const armed = this.last(node, at, (effect, each) => effect['timer'] === event['timer'] && isAsked(each));
    return armed ?? this.last(node, at, (effect, each) => 'save' in effect && isAsked(each));
  }

  /**
   * The latest event between two that sent the node of the second a message which was lost; null for none. Where it is known what has
   * set a timer, as in programs, the timer can only have waited for what that led to.
   */
  lostBetween(from: number, to: number): number | null {
    const timer = this.events[to] ?? { n: 0, t: 0, e: '' };
    for (let at = to - 1; at > from; at--) {
      const event = this.events[at];
      if (event === undefined || !lostBy(event).some(({ send }) => send === nodeOf(timer))) continue;
      if (sinceOf(timer) === null || this.leadsTo(from, at)) return at;
    }
    return null;
  }

  /** Whether an event is among the triggers of a later one. */
  private leadsTo(from: number, to: number): boolean {
    let at: number | null = to;
    while (at !== null && at > from) at = this.trigger(at);
    return at === from;
  }

  /** The event that began the save which this one ends; null for every other event. */
  began(at: number): number | null {
    return this.events[at]?.e === 'durable' ? this.trigger(at) : null;
  }

  /** In the middle of what a node went down before this start, where the crash had waited for that; else null. */
  private struckLater(event: TraceEvent, node: string, before: number, armed: number): number | null {
    if (event.e !== 'start') return null;
    const at = this.last(node, before, (effect) => effect['down'] === node);
    return at !== null && at > armed ? at : null;
  }

  /** The event that sent a message; requests do not say when they were sent. */
  private sending(event: TraceEvent, node: string, at: number): number | null {
    const from = senderOf(event);
    const message = event['message'] ?? event['body'];
    const sentAt = event['sentAt'] ?? null;
    return from === null
      ? null
      : this.last(from, at, (effect, { t }) => {
          if (effect['send'] !== node || (sentAt !== null && t !== sentAt)) return false;
          return isDeepStrictEqual(effect['message'], message);
        });
  }

  /** The latest earlier event of a node with such an effect. */
  private last(
    node: string,
    before: number,
    wanted: (effect: Effect, event: TraceEvent) => boolean,
  ): number | null {
    for (const [at, event] of this.backwards(node, before)) {
      if (effectsOf(event).some((effect) => wanted(effect, event))) return at;
    }
    return null;
  }

  /** The events of a node before a position, the latest first. */
  private *backwards(node: string, before: number): Generator<[at: number, event: TraceEvent]> {
    const own = this.byNode.get(node) ?? [];
    for (let i = firstNotBelow(own, before) - 1; i >= 0; i--) {
      const at = own[i] ?? 0;
      const event = this.events[at];
      if (event !== undefined) yield [at, event];
    }
  }

  /** The same for the events of all nodes. */
  private *allBackwards(before: number): Generator<[at: number, event: TraceEvent]> {
    for (let at = before - 1; at >= 0; at--) {
      const event = this.events[at];
      if (event !== undefined) yield [at, event];
    }
  }

  /** The latest fault that made it happen, or happen so late. */
  private fault(event: TraceEvent, node: string, before: number): InjectedFault | undefined {
    const struck = this.faults.filter(({ at }) => at < before);
    switch (event.e) {
      case 'start': {
        const first = this.firstDownWith(node, before);
        return struck.findLast(({ fault }) => {
          if (fault.kind === 'start' || fault.kind === 'restart') return fault.node === node;
          return stops(fault, first);
        });
      }
      case 'resume':
        return struck.findLast(({ fault }) => fault.kind === 'pause' && fault.node === node);
      case 'deliver': {
        const from = senderOf(event) ?? '';
        const sentAt = Number(event['sentAt']);
        return struck.findLast(({ fault, until }) => until > sentAt && delays(fault, from, node));
      }
      case 'timer':
        return (
          this.loss(struck, event, node, before) ??
          (isNoted(event) || before === this.end ? this.silence(struck, event, node, before) : undefined)
        );
      default:
        return undefined;
    }
  }

  /** The node that a fault has struck when this one last went down: itself, or another one of its machine. */
  private firstDownWith(node: string, before: number): string {
    for (const [, event] of this.allBackwards(before)) {
      const down = effectsOf(event).flatMap((effect) =>
        typeof effect['down'] === 'string' ? [effect['down']] : [],
      );
      if (down.includes(node)) return down[0] ?? node;
    }
    return node;
  }

  /** Why something is sent again: the fault that has lost it before. */
  private loss(
    struck: readonly InjectedFault[],
    event: TraceEvent,
    node: string,
    before: number,
  ): InjectedFault | undefined {
    for (const { send, message } of effectsOf(event)) {
      if (typeof send !== 'string') continue;
      const lost = this.last(
        node,
        before,
        (effect) =>
          effect['send'] === send && isLost(effect) && isDeepStrictEqual(effect['message'], message),
      );
      const at = lost === null ? undefined : this.events[lost]?.t;
      if (at === undefined) continue;
      const fault = struck.findLast(
        (each) => each.from <= at && at < each.until && silences(each.fault, node, send),
      );
      if (fault !== undefined) return fault;
    }
    return undefined;
  }

  /** Why a timer has fired that messages had put off: the fault that has kept them away since. */
  private silence(
    struck: readonly InjectedFault[],
    timer: TraceEvent,
    node: string,
    before: number,
  ): InjectedFault | undefined {
    const heard = this.lastHeard(node, before);
    const arming = this.last(
      node,
      before,
      (effect, { e }) => e === 'deliver' && effect['timer'] === timer['timer'],
    );
    const armedBy = arming === null ? null : senderOf(this.events[arming] ?? timer);
    const senders = armedBy !== null && heard.has(armedBy) ? [armedBy] : [...heard.keys()];
    return struck.findLast(({ fault, from }) =>
      senders.some((sender) => {
        const last = heard.get(sender) ?? Infinity;
        // Who was not heard regularly before has not fallen silent.
        return last <= from && from - last <= timer.t - from && silences(fault, sender, node);
      }),
    );
  }

  /** When each sender sent the last message that the node had received by then. */
  private lastHeard(node: string, before: number): ReadonlyMap<string, Micros> {
    const heard = new Map<string, Micros>();
    for (const [, event] of this.backwards(node, before)) {
      const from = event.e === 'deliver' ? senderOf(event) : null;
      if (from !== null && !heard.has(from)) heard.set(from, Number(event['sentAt']));
    }
    return heard;
  }

  /** The latest events that made the state of the node: something that it noted, and its start. */
  private states(node: string, before: number): readonly Cause[] {
    const found: Cause[] = [];
    let steps = 0;
    let noted: number | undefined;
    for (const [at, event] of this.backwards(node, before)) {
      steps += 1;
      if (event.e === 'start') {
        const distance = event['disk'] === 'durable' ? STATE + Math.log2(steps) : NEAR + Math.log10(steps);
        return [...found, { at, distance, ...(noted === undefined ? {} : { via: noted }) }];
      }
      if (noted !== undefined || !isNoted(event)) continue;
      noted = at;
      found.push({ at, distance: STATE + Math.log2(steps) });
    }
    return found;
  }
}

/** Index of the first of the ascending numbers that is not below the bound. */
function firstNotBelow(numbers: readonly number[], bound: number): number {
  let [low, high] = [0, numbers.length];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if ((numbers[middle] ?? 0) < bound) low = middle + 1;
    else high = middle;
  }
  return low;
}
