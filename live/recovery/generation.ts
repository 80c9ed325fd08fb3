/**
 * Identifies a cluster that was created by a recovery or a restore. Null stands for the originally
 * bootstrapped cluster. Nodes of different generations exchange no messages, and the later generation
 * replaces the earlier one.
 */
export interface Generation {
  /**
   * The time of the recovery, in milliseconds since 1970. It is greater than that of every generation that
   * the recovered member knew.
   */
  readonly at: number;
  /** The name of the member that was recovered, which is the generation's first member. */
  readonly by: string;
}

/**
 * Compares two cluster generations. Returns a negative number if `a` is earlier than `b`, 0 if they are the
 * same, and a positive number if `a` is later.
 */
export function compareGenerations(a: Generation | null, b: Generation | null): number {
  if (a === null || b === null) return Number(a !== null) - Number(b !== null);
  return a.at === b.at ? Number(a.by > b.by) - Number(a.by < b.by) : a.at - b.at;
}

/** Returns a new generation that is later than all known ones, even if the wall clock is wrong. */
export function generationAfter(known: readonly (Generation | null)[], by: string): Generation {
  return { at: Math.max(Date.now(), ...known.map((each) => (each?.at ?? 0) + 1)), by };
}

/** Describes a generation for messages, for example `the recovery of ctrl1 at 2026-01-14T19:42:13.000Z`. */
export function generationText({ at, by }: Generation): string {
  return `the recovery of ${by} at ${new Date(at).toISOString()}`;
}
