import { isDeepStrictEqual } from 'node:util';
import type { Micros, TraceEvent } from '../../sim/index.ts';
import type { InjectedFault } from './injected-faults.ts';
import { delays, silences, stops, injectedFaults } from './injected-faults.ts';
import { isSameResource } from './same-resource.ts';
import type { Effect } from './trace-fields.ts';
import { effectsOf, isLost, hasNote, lostBy, nodeOf, senderOf, sinceOf, usesOf } from './trace-fields.ts';

/** An earlier event that influenced a later one. */
export interface Cause {
  /** The position of the earlier event in the list of events. */
  readonly at: number;
  /**
   * The weight of this causal edge: a weaker explanation has a greater distance. The reported chain has the
   * smallest total.
   */
  readonly distance: number;
  /** The position of an event between the cause and its effect that the chain must also show. */
  readonly via?: number;
}

/**
 * The weight of a causal edge from a direct cause: a message, or a fault at the node itself. The reported
 * chain is the one with the smallest total weight.
 */
const NEAR = 1;

/**
 * The minimum weight of a causal edge from an earlier state change of the same node. It is higher than that
 * of a message, so chains prefer messages. A start with a lost disk weighs less.
 */
const STATE = 4;

/** The positions of a node's events, in ascending order. The rare kinds have lists so that no search visits all events. */
interface NodeEvents {
  readonly all: number[];
  readonly starts: number[];
  readonly withNote: number[];
  readonly withLoss: number[];
}

/**
 * Finds the causes of a trace's events: a sent message, a started save, an earlier state change or a fault.
 */
export class Causes {
  private readonly events: readonly TraceEvent[];
  private readonly faults: readonly InjectedFault[];
  private readonly byNode = new Map<string, NodeEvents>();
  private readonly numbers: readonly number[];
  /** The position of the last event of the causal chain. */
  private readonly end: number;

  constructor(events: readonly TraceEvent[], end: number) {
    this.events = events;
    this.numbers = events.map(({ n }) => n);
    this.end = end;
    this.faults = injectedFaults(events);
    for (const [at, event] of events.entries()) {
      const node = nodeOf(event);
      if (node === null) continue;
      const own = this.byNode.get(node) ?? { all: [], starts: [], withNote: [], withLoss: [] };
      this.byNode.set(node, own);
      own.all.push(at);
      if (event.e === 'start') own.starts.push(at);
      if (hasNote(event)) own.withNote.push(at);
      if (effectsOf(event).some(isLost)) own.withLoss.push(at);
    }
  }

  /** Returns the direct causes of the event at this position. */
  of(at: number): readonly Cause[] {
    const event = this.events[at];
    const node = event === undefined ? null : nodeOf(event);
    if (event === undefined || node === null) return [];
    const trigger = this.trigger(at);
    const fault = this.fault(event, node, at);
    const between =
      trigger ?? (fault === undefined ? null : this.deferredCrashStep(event, node, at, fault.at));
    return [
      // The completion of a save, and code that resumes after a wait, add no distance.
      ...(trigger === null
        ? []
        : [{ at: trigger, distance: event.e === 'deliver' || event.e === 'request' ? NEAR : 0 }]),
      ...this.lastChanges(event, node, at).map((each) => ({ at: each, distance: NEAR })),
      ...(fault === undefined
        ? []
        : [{ at: fault.at, distance: NEAR, ...(between === null ? {} : { via: between }) }]),
      ...(event.e === 'start' ? [] : this.stateCauses(node, at)),
    ];
  }

  /**
   * Returns the position of the event that triggered this one by sending the message, starting the save or
   * setting the timer. Returns null if there is none.
   */
  trigger(at: number): number | null {
    const event = this.events[at];
    const node = event === undefined ? null : nodeOf(event);
    if (event === undefined || node === null) return null;
    switch (event.e) {
      case 'deliver':
      case 'request':
        return this.sendEventOf(event, node, at);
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

  /** Returns the positions of the latest earlier writes to each resource that an event reads. */
  lastChanges(event: TraceEvent, node: string, at: number): readonly number[] {
    return usesOf(event, 'reads').flatMap((use) => {
      for (const [earlier, change] of use.isShared ? this.allBackwards(at) : this.backwards(node, at))
        if (usesOf(change, 'changes').some((changed) => isSameResource(changed, use))) return [earlier];
      return [];
    });
  }

  /** Returns the position of the event with this number, or null if the list does not contain it. */
  private positionOf(n: number): number | null {
    const at = firstNotBelow(this.numbers, n);
    return this.events[at]?.n === n ? at : null;
  }

  /** Whether the event has started a node at the beginning of the run. */
  isFirstStart(at: number): boolean {
    const event = this.events[at];
    return event?.e === 'start' && event.t === 0;
  }

  /**
   * Returns the message or request that a node is handling in event `n`, skipping the messages for which
   * `isNotRequest` is true. Returns null if there is none other than the event itself.
   */
  servedBy(n: number, isNotRequest: (message: unknown) => boolean): TraceEvent | null {
    let at = this.positionOf(n);
    const node = nodeOf(this.events[at ?? -1] ?? { n, t: 0, e: '' });
    while (at !== null) {
      const event = this.events[at];
      if (event === undefined || event.e === 'start') return null;
      const isIncoming = event.e === 'deliver' || event.e === 'request';
      if (isIncoming && event.n !== n && nodeOf(event) === node && !isNotRequest(event['message']))
        return event;
      at = this.trigger(at);
    }
    return null;
  }

  /**
   * Returns the position of the message or request whose handler set a timer. For a timer that re-arms
   * itself, it is the last one for which the node saved something. Returns null if there is none, or if the
   * event is not a timer.
   */
  timerOrigin(at: number): number | null {
    const event = this.events[at];
    const node = event === undefined ? null : nodeOf(event);
    if (event?.e !== 'timer' || node === null) return null;
    const since = sinceOf(event);
    if (since !== null) return this.positionOf(since);
    const isIncoming = ({ e }: TraceEvent): boolean => e !== 'timer' && e !== 'start';
    const armed = this.last(
      node,
      at,
      (effect, each) => effect['timer'] === event['timer'] && isIncoming(each),
    );
    return armed ?? this.last(node, at, (effect, each) => 'save' in effect && isIncoming(each));
  }

  /**
   * Returns the position of the latest event between `from` and `to` that sent a lost message to the node of
   * `to`, or null. If the trace records which event set the timer, as it does for programs, only consequences
   * of `from` count.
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

  /**
   * Whether the event at position `from` led to the one at `to` through a sequence of messages, saves and
   * timers.
   */
  private leadsTo(from: number, to: number): boolean {
    let at: number | null = to;
    while (at !== null && at > from) at = this.trigger(at);
    return at === from;
  }

  /**
   * Returns the position of the event that started the save which this event completes, or null for any other
   * event.
   */
  saveStart(at: number): number | null {
    return this.events[at]?.e === 'durable' ? this.trigger(at) : null;
  }

  /**
   * If this event is a restart after a crash that waited for a save or send, returns the position of the step
   * that triggered the crash. Otherwise returns null.
   */
  private deferredCrashStep(event: TraceEvent, node: string, before: number, armed: number): number | null {
    if (event.e !== 'start') return null;
    const at = this.last(node, before, (effect) => effect['down'] === node);
    return at !== null && at > armed ? at : null;
  }

  /**
   * Returns the position of the event that sent a message, or null. Requests have no send time, so they are
   * matched by content alone.
   */
  private sendEventOf(event: TraceEvent, node: string, at: number): number | null {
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

  /** Returns the position of a node's latest earlier event that has a matching effect, or null. */
  private last(
    node: string,
    before: number,
    wanted: (effect: Effect, event: TraceEvent) => boolean,
    among: keyof NodeEvents = 'all',
  ): number | null {
    for (const [at, event] of this.backwards(node, before, among)) {
      if (effectsOf(event).some((effect) => wanted(effect, event))) return at;
    }
    return null;
  }

  /** The events of a node before a position, the latest first. */
  private *backwards(
    node: string,
    before: number,
    among: keyof NodeEvents = 'all',
  ): Generator<[at: number, event: TraceEvent]> {
    const own = this.byNode.get(node)?.[among] ?? [];
    for (let i = firstNotBelow(own, before) - 1; i >= 0; i--) {
      const at = own[i] ?? 0;
      const event = this.events[at];
      if (event !== undefined) yield [at, event];
    }
  }

  /** Yields the events of all nodes before a position, the latest first. */
  private *allBackwards(before: number): Generator<[at: number, event: TraceEvent]> {
    for (let at = before - 1; at >= 0; at--) {
      const event = this.events[at];
      if (event !== undefined) yield [at, event];
    }
  }

  /** Returns the latest fault that caused or delayed an event. */
  private fault(event: TraceEvent, node: string, before: number): InjectedFault | undefined {
    const earlierFaults = this.faults.filter(({ at }) => at < before);
    switch (event.e) {
      case 'start': {
        const first = this.firstDownWith(node, before);
        return earlierFaults.findLast(({ fault }) => {
          if (fault.kind === 'start' || fault.kind === 'restart') return fault.node === node;
          return stops(fault, first);
        });
      }
      case 'resume':
        return earlierFaults.findLast(({ fault }) => fault.kind === 'pause' && fault.node === node);
      case 'deliver': {
        const from = senderOf(event) ?? '';
        const sentAt = Number(event['sentAt']);
        return earlierFaults.findLast(({ fault, until }) => until > sentAt && delays(fault, from, node));
      }
      case 'timer':
        return (
          this.faultBehindRetry(earlierFaults, event, node, before) ??
          (hasNote(event) || before === this.end
            ? this.faultBehindTimeout(earlierFaults, event, node, before)
            : undefined)
        );
      default:
        return undefined;
    }
  }

  /**
   * Returns the node that the fault targeted when this node last went down: either the node itself or another
   * node on its machine.
   */
  private firstDownWith(node: string, before: number): string {
    for (const [, event] of this.allBackwards(before)) {
      const down = effectsOf(event).flatMap((effect) =>
        typeof effect['down'] === 'string' ? [effect['down']] : [],
      );
      if (down.includes(node)) return down[0] ?? node;
    }
    return node;
  }

  /** Returns the fault that explains a retransmission, because it dropped the earlier copy of the message. */
  private faultBehindRetry(
    earlierFaults: readonly InjectedFault[],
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
        'withLoss',
      );
      const at = lost === null ? undefined : this.events[lost]?.t;
      if (at === undefined) continue;
      const fault = earlierFaults.findLast(
        (each) => each.from <= at && at < each.until && silences(each.fault, node, send),
      );
      if (fault !== undefined) return fault;
    }
    return undefined;
  }

  /**
   * Returns the fault that explains why a timer fired although messages used to reset it: the fault that has
   * blocked those messages since.
   */
  private faultBehindTimeout(
    earlierFaults: readonly InjectedFault[],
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
    return earlierFaults.findLast(({ fault, from }) =>
      senders.some((sender) => {
        const last = heard.get(sender) ?? Infinity;
        // A sender has only fallen silent if its messages arrived regularly before the fault.
        return last <= from && from - last <= timer.t - from && silences(fault, sender, node);
      }),
    );
  }

  /**
   * Returns, for each sender, the send time of the last message that `node` received from it before the event
   * at position `before`.
   */
  private lastHeard(node: string, before: number): ReadonlyMap<string, Micros> {
    const heard = new Map<string, Micros>();
    for (const [, event] of this.backwards(node, before)) {
      const from = event.e === 'deliver' ? senderOf(event) : null;
      if (from !== null && !heard.has(from)) heard.set(from, Number(event['sentAt']));
    }
    return heard;
  }

  /**
   * Returns the latest events that determined a node's state: the last one that logged a note, and the node's
   * start.
   */
  private stateCauses(node: string, before: number): readonly Cause[] {
    const own = this.byNode.get(node);
    if (own === undefined) return [];
    const latest = (positions: readonly number[]): number =>
      positions[firstNotBelow(positions, before) - 1] ?? -1;
    const stepsSince = (at: number): number => firstNotBelow(own.all, before) - firstNotBelow(own.all, at);
    const [start, noted] = [latest(own.starts), latest(own.withNote)];
    const found = noted > start ? [{ at: noted, distance: STATE + Math.log2(stepsSince(noted)) }] : [];
    if (start < 0) return found;
    const steps = stepsSince(start);
    const distance =
      this.events[start]?.['disk'] === 'durable' ? STATE + Math.log2(steps) : NEAR + Math.log10(steps);
    return [...found, { at: start, distance, ...(noted > start && { via: noted }) }];
  }
}

/** Returns the index of the first number that is at least `bound`, by binary search in an ascending list. */
function firstNotBelow(numbers: readonly number[], bound: number): number {
  let [low, high] = [0, numbers.length];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if ((numbers[middle] ?? 0) < bound) low = middle + 1;
    else high = middle;
  }
  return low;
}
