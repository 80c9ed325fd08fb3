import type { Micros } from '../clock/micros.ts';
import type { LinkRecord } from './link-record.ts';
import type { Mismatch } from './mismatch.ts';

/** A message that has been delivered, in an order or at a time that needs a closer look. */
export interface Passage {
  readonly sentAt: Micros;
  readonly now: Micros;
  /** The receiver became free at this very instant: the message may have arrived and waited before. */
  readonly waited: boolean;
  /** The bandwidth is limited, so that a message may wait for others to leave. */
  readonly queued: boolean;
  readonly keepsOrder: boolean;
}

/** What the link would not have done to the message; null if all is well. */
export function wrongPassage(link: LinkRecord, passage: Passage): Mismatch | null {
  return wrongDelay(link, passage) ?? wrongWay(link, passage);
}

function wrongDelay(link: LinkRecord, { sentAt, now, waited, queued, keepsOrder }: Passage): Mismatch | null {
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

/** A message came although its link was cut or clogged, or before one that was sent earlier. */
function wrongWay(link: LinkRecord, { sentAt, now, waited, keepsOrder }: Passage): Mismatch | null {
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
