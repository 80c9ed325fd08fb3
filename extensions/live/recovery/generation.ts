/**
 * The recovery or restore that has created a cluster. Null stands for a cluster that was bootstrapped. Nodes of
 * different generations exchange no messages. Every release stores and forwards this object whole, including the fields
 * that it does not know.
 */
export interface Generation {
  /**
   * The time of the recovery, in milliseconds since 1970. It is greater than that of every generation that the recovered
   * member knew, because the marker of a replaced folder counts only if it is later than the folder's generation.
   */
  readonly at: number;
  /** The name of the member that was recovered, which is the generation's first member. */
  readonly by: string;
  /** The random id of the new cluster. Releases up to 0.3.0 write neither this nor the following fields. */
  readonly id?: number;
  /**
   * The ids of the clusters that it replaces, including those that they have replaced. After a recovery by an earlier
   * release, the recovered member adds them when it starts.
   */
  readonly replaces?: readonly number[];
  /** Those of `replaces` that the operator has named, and that may therefore still serve. Release 0.4.0 omits it. */
  readonly named?: readonly number[];
  /** The latest generation without an id that it replaces. It also replaces what that one did. */
  readonly follows?: Generation;
}

/** What a recovery knows of the clusters that it replaces. */
export interface Predecessors {
  readonly ids: readonly number[];
  readonly generations: readonly (Generation | null)[];
  /** The ids of further clusters, which the operator has named. */
  readonly named?: readonly number[];
}

/**
 * Compares two generations by their time, which is all that those without an id have. Returns a negative number if `a` is earlier than
 * `b`, 0 if they are the same, and a positive number if `a` is later.
 */
export function compareGenerations(a: Generation | null, b: Generation | null): number {
  if (a === null || b === null) return Number(a !== null) - Number(b !== null);
  return a.at === b.at ? Number(a.by > b.by) - Number(a.by < b.by) : a.at - b.at;
}

/** Returns whether two generations are those of the same recovery, or both null. */
export function isSameGeneration(a: Generation | null, b: Generation | null): boolean {
  return compareGenerations(a, b) === 0 && a?.id === b?.id;
}

/** Returns the latest generation without an id among this one and those that it replaces, or null. */
export function lastWithoutId(generation: Generation | null): Generation | null {
  return generation?.id === undefined ? generation : (generation.follows ?? null);
}

/** Returns the ids of these clusters, and of those that they have replaced. */
export function replacedIds({ ids, generations, named = [] }: Predecessors): readonly number[] {
  const inherited = generations.flatMap((each) => [each?.id ?? [], each?.replaces ?? []].flat());
  return [...new Set([...ids, ...named, ...inherited])];
}

/** Returns the generation of the cluster `id`, which the member `by` begins at the wall-clock time `now`. */
export function generationAfter(
  predecessors: Predecessors,
  { id, by, now }: { readonly id: number; readonly by: string; readonly now: number },
): Generation {
  const known = predecessors.generations.filter((each) => each !== null);
  const follows = known.map(lastWithoutId).toSorted(compareGenerations).at(-1) ?? null;
  return {
    at: Math.max(now, ...known.map(({ at }) => at + 1)),
    by,
    id,
    replaces: replacedIds(predecessors),
    named: predecessors.named ?? [],
    ...(follows && { follows }),
  };
}

/** Describes a generation for messages, for example `the recovery of ctrl1 at 2026-01-14T19:42:13.000Z`. */
export function generationText({ at, by }: Generation): string {
  return `the recovery of ${by} at ${new Date(at).toISOString()}`;
}
