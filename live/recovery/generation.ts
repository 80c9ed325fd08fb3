/**
 * Names a cluster that a recovery or a restore has made. Null stands for a cluster as it was founded. Nodes of different
 * generations exchange no messages, and the later generation replaces the earlier one.
 */
export interface Generation {
  /** When it was made, in milliseconds since 1970; above that of every generation that its first member knew. */
  readonly at: number;
  /** The name of its first member. */
  readonly by: string;
}

/** Negative when `a` is earlier than `b`, 0 when they are the same, positive when it is later. */
export function compareGenerations(a: Generation | null, b: Generation | null): number {
  if (a === null || b === null) return Number(a !== null) - Number(b !== null);
  return a.at === b.at ? Number(a.by > b.by) - Number(a.by < b.by) : a.at - b.at;
}

/** A generation that is later than all of these, even if the time of day is wrong. */
export function generationAfter(known: readonly (Generation | null)[], by: string): Generation {
  return { at: Math.max(Date.now(), ...known.map((each) => (each?.at ?? 0) + 1)), by };
}

/** Such as `the recovery of ctrl1 at 2026-01-14T19:42:13.000Z`. */
export function generationText({ at, by }: Generation): string {
  return `the recovery of ${by} at ${new Date(at).toISOString()}`;
}
