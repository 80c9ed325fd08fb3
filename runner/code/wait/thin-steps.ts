/** What the thinning reads of a logged step. */
interface CountedStep {
  readonly n: number;
  readonly node: string;
  readonly signature: string;
  readonly count: number;
}

/** How many steps of a long run are kept. */
export interface Retention {
  /** The number of latest steps that are all kept. */
  readonly latest: number;
  /** The number of steps after the wait's request that are all kept. */
  readonly following: number;
  /** The number of other steps that are kept for each node and signature, both before the wait and in it. */
  readonly alike: number;
}

/** Each step holds on to a state of its node, so a long run cannot keep all. */
export const RETENTION: Retention = { latest: 30_000, following: 10_000, alike: 3 };

/** What remains of some steps. */
export interface ThinnedSteps<S> {
  readonly steps: S[];
  /** The event number of the first step after the request that was dropped, or Infinity. */
  readonly firstDropped: number;
}

/** Drops old steps. A step that is dropped adds to the `count` of the next one with its node and signature, on its side of the wait's start. */
export function thinSteps<S extends CountedStep>(
  steps: readonly S[],
  request: S | null,
  isInWait: (step: S) => boolean,
  { latest, following, alike }: Retention,
): ThinnedSteps<S> {
  const start = request === null ? Infinity : steps.indexOf(request);
  const kept: S[] = [];
  /** The positions in `kept` of the old steps of each kind. */
  const positions = new Map<string, number[]>();
  let firstDropped = Infinity;
  for (const [at, step] of [...steps.entries()].reverse()) {
    if (at >= steps.length - latest || (at >= start && at <= start + following)) {
      kept.push(step);
      continue;
    }
    const key = `${String(isInWait(step))} ${step.node} ${step.signature}`;
    const known = positions.get(key) ?? [];
    const position = known[alike - 1];
    const next = position === undefined ? undefined : kept[position];
    if (position === undefined || next === undefined) positions.set(key, [...known, kept.push(step) - 1]);
    else {
      kept[position] = { ...next, count: next.count + step.count };
      if (at > start) firstDropped = step.n;
    }
  }
  return { steps: kept.reverse(), firstDropped };
}

/** Returns the number of steps of the run for which some logged steps stand. */
export function countOf(steps: readonly Pick<CountedStep, 'count'>[]): number {
  return steps.reduce((sum, { count }) => sum + count, 0);
}
