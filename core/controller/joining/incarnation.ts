/**
 * The difference between two consecutive tickets of one disk. A ticket is the incarnation that a node gets as
 * a member when it joins: its disk's incarnation plus a multiple of this number, which exceeds every disk
 * incarnation.
 */
const STRIDE = 2 ** 40;

/**
 * The maximum number of join reservations that one disk can grant. Beyond it, the resulting member
 * incarnations (tickets) would not be safe integers.
 */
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

/**
 * Returns whether a disk that has granted `serial` join reservations can grant another one, each of which
 * needs a unique member incarnation (ticket).
 */
export function hasTicket(serial: number): boolean {
  return serial < MAX_SERIAL;
}
