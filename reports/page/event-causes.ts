import { isDeepStrictEqual } from 'node:util';
import type { Micros, TraceEvent } from '../../sim/index.ts';
import type { Effect } from '../failure/trace-fields.ts';
import { isLost, nodeOf, senderOf } from '../failure/trace-fields.ts';

/** Messages between two nodes that are remembered; older ones no longer arrive, or hardly ever. */
const SENT_KEPT = 2_000;

/** A message on its way. */
interface Sent {
  readonly event: number;
  readonly at: Micros;
  readonly message: unknown;
  hasArrived: boolean;
}

/**
 * Finds the event that led directly to another one: the sending of a message, the setting of a timer, the beginning of a save.
 * Messages have no ids, but they are handed over as they are, so sender, receiver, time and identity tell them apart.
 */
export class EventCauses {
  private readonly sent = new Map<string, Sent[]>();
  private readonly timers = new Map<string, number>();
  private readonly saves = new Map<string, number>();

  /** The number of the event that caused this one; null if none did. Every event of the run has to be asked for, in order. */
  of(event: TraceEvent, effects: readonly Effect[]): number | null {
    const found = this.find(event);
    this.remember(event, effects);
    return found;
  }

  private find(event: TraceEvent): number | null {
    const node = nodeOf(event) ?? '';
    switch (event.e) {
      case 'deliver':
        return this.arrived(event, event['message'], event['sentAt']);
      case 'request':
        return this.arrived(event, event['body'], event['sentAt']);
      case 'timer':
        return this.timers.get(keyOf(node, event['timer'])) ?? null;
      case 'durable':
        return this.saves.get(node) ?? null;
      default:
        return null;
    }
  }

  private arrived(event: TraceEvent, message: unknown, at: unknown): number | null {
    const sent = this.sent.get(keyOf(senderOf(event), nodeOf(event)));
    if (sent === undefined) return null;
    const latest = (isSame: (a: unknown, b: unknown) => boolean): Sent | undefined => {
      const fits = (each: Sent): boolean =>
        (at === undefined || each.at === at) && isSame(each.message, message);
      // The network may deliver a message twice.
      return sent.findLast((each) => !each.hasArrived && fits(each)) ?? sent.findLast(fits);
    };
    // What a trace was read from is no longer the same object. Contents come second, since they are slow to compare.
    const found = latest(Object.is) ?? latest(isDeepStrictEqual);
    if (found === undefined) return null;
    found.hasArrived = true;
    while (sent[0]?.hasArrived === true && sent.length > 8) sent.shift();
    return found.event;
  }

  private remember(event: TraceEvent, effects: readonly Effect[]): void {
    const node = nodeOf(event);
    if (node === null) return;
    for (const effect of effects) {
      if ('send' in effect && !isLost(effect)) this.send(event, node, effect);
      else if ('timer' in effect) this.timers.set(keyOf(node, effect['timer']), event.n);
      else if ('save' in effect) this.saves.set(node, event.n);
    }
  }

  private send({ n, t }: TraceEvent, node: string, { send, message }: Effect): void {
    const key = keyOf(node, send);
    const sent = this.sent.get(key) ?? [];
    if (sent.length === 0) this.sent.set(key, sent);
    if (sent.length === SENT_KEPT) sent.shift();
    sent.push({ event: n, at: t, message, hasArrived: false });
  }
}

function keyOf(...names: readonly unknown[]): string {
  return JSON.stringify(names);
}
