import type { Micros, TraceEvent } from '../../sim/index.ts';
import { effectsOf, isLost, nodeOf, senderOf } from './trace-fields.ts';

/** One transmission of a message, with the number of the event that first delivered it. */
interface Transmission {
  readonly from: string | null;
  readonly to: unknown;
  readonly at: Micros;
  deliveredIn: number | null;
}

/**
 * Recognizes the second copy of a message that the network has duplicated. Messages have no ids, but the simulator
 * delivers the very value that was sent, so a delivery without a transmission of its own is a duplicate.
 */
export class DuplicateDetector {
  private readonly ofObjects = new WeakMap<object, Transmission[]>();
  private readonly ofPrimitives = new Map<unknown, Transmission[]>();

  /** Takes every event of a run, in order. For a duplicate, returns the number of the event that delivered the first copy. */
  firstCopyOf(event: TraceEvent): number | null {
    const first = event.e === 'deliver' || event.e === 'request' ? this.deliver(event) : null;
    for (const effect of effectsOf(event)) {
      if (!('send' in effect) || isLost(effect)) continue;
      const transmission = { from: nodeOf(event), to: effect['send'], at: event.t, deliveredIn: null };
      this.transmissionsOf(effect['message']).push(transmission);
    }
    return first;
  }

  private deliver(event: TraceEvent): number | null {
    const { sentAt, message = event['body'] } = event;
    const transmissions = this.transmissionsOf(message);
    // A request does not say when it was sent.
    const matches = ({ from, to, at }: Transmission): boolean =>
      from === senderOf(event) && to === nodeOf(event) && (sentAt === undefined || at === sentAt);
    const pending = transmissions.findLast((each) => each.deliveredIn === null && matches(each));
    if (pending === undefined) return transmissions.findLast(matches)?.deliveredIn ?? null;
    pending.deliveredIn = event.n;
    return null;
  }

  private transmissionsOf(message: unknown): Transmission[] {
    return typeof message === 'object' && message !== null
      ? this.ofObjects.getOrInsert(message, [])
      : this.ofPrimitives.getOrInsert(message, []);
  }
}

/**
 * Returns the number of the event that delivered the first copy of a duplicated message, or null if the event
 * is not marked as a duplicate.
 */
export function duplicateOf(event: TraceEvent): number | null {
  const first = event['duplicateOf'];
  return typeof first === 'number' ? first : null;
}
