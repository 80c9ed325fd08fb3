import { continuedDigest, digestOfPayload, digestOfText, digestWith } from '../../../../sim/index.ts';
import { isSegment } from './segment.ts';

/**
 * Returns a hash of a TCP segment's or UDP datagram's fields, as if they were joined by spaces. That string
 * is never built, since this runs for every message. Any other payload is hashed with `digestOfPayload`.
 */
export function digestOfSegment(payload: unknown): number {
  if (!isSegment(payload)) return digestOfPayload(payload);
  const { kind } = payload;
  const about = withText(digestOfText(kind), payload.connection);
  if (kind === 'syn') return withText(about, String(payload.port));
  if (kind === 'datagram')
    return withText(withNumber(withNumber(about, payload.port), payload.sender), payload.data);
  const to = withText(about, payload.to);
  if (kind === 'syn-ack' || kind === 'rst' || kind === 'keep-alive') return to;
  const received = withNumber(withNumber(to, payload.received), payload.room);
  if (kind === 'ack') return received;
  return withText(withNumber(received, payload.at), kind === 'data' ? payload.data : '');
}

const SPACE = ' '.charCodeAt(0);
const ZERO = '0'.charCodeAt(0);

function withText(before: number, text: string): number {
  return continuedDigest(digestWith(before, SPACE), text);
}

/**
 * Continues a digest with a space and the decimal digits of a non-negative integer, without building a
 * string.
 */
function withNumber(before: number, value: number): number {
  let unit = 1;
  while (unit * 10 <= value) unit *= 10;
  let digest = digestWith(before, SPACE);
  for (; unit >= 1; unit /= 10) digest = digestWith(digest, ZERO + (Math.floor(value / unit) % 10));
  return digest;
}
