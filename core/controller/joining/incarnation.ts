/**
 * The distance between consecutive tickets of one disk. It is greater than every incarnation that the
 * simulator assigns.
 */
const STRIDE = 2 ** 40;

/** The largest serial for which a ticket is a safe integer. */
const MAX_SERIAL = 2 ** 13 - 1;

/**
 * Returns the ticket (member incarnation) for a disk's `serial`-th reservation. It is unique, so that a
 * message for a member of another cluster or of an earlier attempt is never accepted by this one. Serials
 * start at 1, because an initial member uses the disk's own incarnation.
 */
export function ticketNumber(incarnation: number, serial: number): number {
  return incarnation + serial * STRIDE;
}

/**
 * Returns the disk incarnation from which a member's incarnation is derived. For an initial member, the two
 * are equal.
 */
export function diskOf(incarnation: number): number {
  return incarnation % STRIDE;
}

/**
 * Returns whether this is the incarnation of an initial member, rather than of one that was added by a join.
 */
export function isInitialIncarnation(incarnation: number): boolean {
  return incarnation < STRIDE;
}

/** Whether a disk that has issued `serial` tickets can issue another. */
export function hasTicket(serial: number): boolean {
  return serial < MAX_SERIAL;
}
