import { continuedDigest, digestOfPayload, digestOfText } from '../../sim/index.ts';
import { isSegment } from './segment.ts';

/**
 * A number that depends on all that a segment says: the digest of its fields with spaces between them. That text is never put together,
 * since this happens at every message. Anything else that nodes send each other has the ordinary digest.
 */
export function digestOfSegment(payload: unknown): number {
  if (!isSegment(payload)) return digestOfPayload(payload);
  const { kind } = payload;
  const about = withText(digestOfText(kind), payload.connection);
  if (kind === 'syn') return withText(about, String(payload.port));
  if (kind === 'datagram')
    return withText(withNumber(withNumber(about, payload.port), payload.sender), payload.data);
  const to = withText(about, payload.to);
  if (kind === 'syn-ack' || kind === 'rst') return to;
  const received = withNumber(withNumber(to, payload.received), payload.room);
  if (kind === 'ack') return received;
  return withText(withNumber(received, payload.at), kind === 'data' ? payload.data : '');
}

function withText(before: number, text: string): number {
  return continuedDigest(continuedDigest(before, ' '), text);
}

function withNumber(before: number, value: number): number {
  return withText(before, String(value));
}
