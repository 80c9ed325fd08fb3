/** Greater than every incarnation that the simulator assigns. */
const STRIDE = 2 ** 40;

/** The largest serial for which a ticket is a safe integer. */
const MAX_SERIAL = 2 ** 13 - 1;

/**
 * The ticket (member incarnation) for the disk's `serial`-th reservation. It is unique, so that a message for a
 * member of another cluster or of an earlier attempt is never accepted by this one. Serials start at 1: serial 0, the
 * disk's own incarnation, is a founder's.
 */
export function ticketNumber(incarnation: number, serial: number): number {
  return incarnation + serial * STRIDE;
}

/** The disk incarnation that a member's incarnation is derived from; for a founder they are equal. */
export function diskOf(incarnation: number): number {
  return incarnation % STRIDE;
}

/** Whether this is the incarnation of a founder: an initial member, not added by a join. */
export function isFounders(incarnation: number): boolean {
  return incarnation < STRIDE;
}

/** Whether a disk that has issued `serial` tickets can issue another. */
export function hasTicket(serial: number): boolean {
  return serial < MAX_SERIAL;
}
