import type { Micros } from '../../primitives/clock/micros.ts';
import type { LinkRecord } from './link-record.ts';
import type { Mismatch } from './mismatch.ts';

/** A delivered message whose timing or order needs a detailed check. */
export interface Delivery {
  readonly sentAt: Micros;
  readonly now: Micros;
  /**
   * Whether the receiver was unblocked at this very instant, so that the message may have arrived earlier and
   * been queued.
   */
  readonly waited: boolean;
  /** Whether the bandwidth is limited, so that the message may have waited behind others. */
  readonly queued: boolean;
  readonly keepsOrder: boolean;
}

/** Checks a delivery against the conditions of its link. Returns the mismatch, or null if there is none. */
export function checkLinkDelivery(link: LinkRecord, delivery: Delivery): Mismatch | null {
  return checkDelay(link, delivery) ?? checkReachabilityAndOrder(link, delivery);
}

function checkDelay(
  link: LinkRecord,
  { sentAt, now, waited, queued, keepsOrder }: Delivery,
): Mismatch | null {
  const took = now - sentAt;
  const asSent = sentAt > link.changedAt;
  if (took < (asSent ? link.min : link.everMin)) {
    return {
      message: 'A message arrived too early.',
      expected: `a delay of at least ${link.min} µs`,
      seen: `${took} µs`,
    };
  }
  const mayBeLate = waited || queued || sentAt <= link.unclogAt;
  const latest = keepsOrder ? link.latestInOrder(sentAt) : sentAt + (asSent ? link.max : link.everMax);
  if (mayBeLate || now <= latest) return null;
  return {
    message: 'A message arrived too late.',
    expected: `a delay of at most ${link.max} µs`,
    seen: `${took} µs`,
  };
}

/** Checks that a message did not cross a cut or clogged link, and did not overtake another on a FIFO link. */
function checkReachabilityAndOrder(
  link: LinkRecord,
  { sentAt, now, waited, keepsOrder }: Delivery,
): Mismatch | null {
  const sentWhileCut = sentAt > link.cutAt && sentAt < link.restoredAt;
  const inFlight =
    sentAt < link.cutAt && link.cutAt < now && !(waited && sentAt + link.everMin <= link.cutAt);
  if (sentWhileCut || inFlight) {
    const seen = `one sent at ${sentAt} µs, the link being cut at ${link.cutAt} µs`;
    return { message: 'A message was delivered over a cut link.', expected: 'no message', seen };
  }
  if (link.clogged && sentAt > link.cloggedAt && !waited) {
    const seen = `one sent at ${sentAt} µs`;
    return { message: 'A message came through a clogged link.', expected: 'none', seen };
  }
  if (keepsOrder && sentAt < link.lastSentAt) {
    const seen = `${sentAt} µs after later ones`;
    return { message: 'A message overtook another.', expected: 'the order of sending', seen };
  }
  return null;
}
