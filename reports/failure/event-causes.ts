import { isDeepStrictEqual } from 'node:util';
import type { Micros, TraceEvent } from '../../sim/index.ts';
import type { Effect } from './trace-fields.ts';
import { isLost, nodeOf, senderOf, sinceOf } from './trace-fields.ts';

/** The number of sent messages that are remembered for each pair of nodes. Older ones hardly ever arrive. */
const MAX_SENT_MESSAGES = 2_000;

/** A sent message, and the event that sent it. */
interface SentMessage {
  readonly event: number;
  readonly at: Micros;
  readonly message: unknown;
  hasArrived: boolean;
}

/**
 * Finds the direct cause of each event: the event that sent the message, set the timer, or began the save or the pause within a step.
 * Messages have no ids, but the simulator delivers the very object that was sent, so sender, receiver, time
 * and identity distinguish them.
 */
export class EventCauses {
  private readonly sent = new Map<string, SentMessage[]>();
  private readonly timers = new Map<string, number>();
  private readonly saves = new Map<string, number>();
  private readonly pauses = new Map<string, number>();

  /**
   * Returns the number of the event that caused this one, or null if none did. It must be called for every
   * event of the run, in order.
   */
  of(event: TraceEvent, effects: readonly Effect[]): number | null {
    const found = this.find(event);
    this.remember(event, effects);
    return found;
  }

  private find(event: TraceEvent): number | null {
    const node = nodeOf(event) ?? '';
    switch (event.e) {
      case 'deliver':
        return this.matchDelivery(event, event['message'], event['sentAt']);
      case 'request':
        return this.matchDelivery(event, event['body'], event['sentAt']);
      case 'timer':
        return sinceOf(event) ?? this.timers.get(keyOf(node, event['timer'])) ?? null;
      case 'durable':
        return this.saves.get(node) ?? null;
      case 'resume':
        return this.pauses.get(node) ?? null;
      default:
        return null;
    }
  }

  private matchDelivery(event: TraceEvent, message: unknown, at: unknown): number | null {
    const sent = this.sent.get(keyOf(senderOf(event), nodeOf(event)));
    if (sent === undefined) return null;
    const latest = (isSame: (a: unknown, b: unknown) => boolean): SentMessage | undefined => {
      const fits = (each: SentMessage): boolean =>
        (at === undefined || each.at === at) && isSame(each.message, message);
      // The network may deliver a message twice.
      return sent.findLast((each) => !each.hasArrived && fits(each)) ?? sent.findLast(fits);
    };
    // Messages read from a trace file have lost their identity. Comparing contents is slow, so it is the
    // fallback.
    const found = latest(Object.is) ?? latest(isDeepStrictEqual);
    if (found === undefined) return null;
    found.hasArrived = true;
    while (sent[0]?.hasArrived === true && sent.length > 8) sent.shift();
    return found.event;
  }

  private remember(event: TraceEvent, effects: readonly Effect[]): void {
    const node = nodeOf(event);
    if (node === null) return;
    if (event.e === 'resume' || event.e === 'start') this.pauses.delete(node);
    for (const effect of effects) {
      if ('send' in effect && !isLost(effect)) this.send(event, node, effect);
      else if ('timer' in effect) this.timers.set(keyOf(node, effect['timer']), event.n);
      else if ('save' in effect) this.saves.set(node, event.n);
      else if ('where' in effect) this.pauses.set(node, event.n);
    }
  }

  private send({ n, t }: TraceEvent, node: string, { send, message }: Effect): void {
    const key = keyOf(node, send);
    const sent = this.sent.get(key) ?? [];
    if (sent.length === 0) this.sent.set(key, sent);
    if (sent.length === MAX_SENT_MESSAGES) sent.shift();
    sent.push({ event: n, at: t, message, hasArrived: false });
  }
}

function keyOf(...names: readonly unknown[]): string {
  return JSON.stringify(names);
}
