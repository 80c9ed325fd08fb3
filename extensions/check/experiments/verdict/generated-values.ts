import type { TableChange } from '../state/stores.ts';
import { areEquivalent, formatDistance, isDuring, parseTime } from './times.ts';
import type { ObservedTime, TimeSpan } from './times.ts';

/** Stands for a value that differs between two runs of the same experiment. */
export const GENERATED = '<generated>';
/** Stands for the time of the experiment, or for a random time. Other times that follow the clock are `<time in 2 hours>`. */
export const TIME = '<time>';

/** The changes of an experiment, and when it ran. */
export interface TimedChanges extends TimeSpan {
  readonly changes: readonly TableChange[];
}

type Replace = (leaf: unknown, path: string) => unknown;

/** Replaces the leaves and keys of a value, and sorts its keys. A path is `table.column.field`; the items of an array share one. */
export function mapLeaves(value: unknown, path: string, replace: Replace): unknown {
  if (Array.isArray(value)) return value.map((item) => mapLeaves(item, `${path}[]`, replace));
  if (typeof value !== 'object' || value === null) return replace(value ?? null, path);
  const fields = Object.entries(value).map(([key, field]) => {
    // Only a key with a digit can be an id.
    const [name, inner] = /\d/.test(key) ? [replace(key, `${path}{}`), '*'] : [key, key];
    return JSON.stringify([name, mapLeaves(field, `${path}.${inner}`, replace)]);
  });
  // Several keys may have been replaced by the same text.
  const counts = new Map<string, number>();
  return Object.fromEntries(
    fields.sort().map((field) => {
      const [name, inner] = JSON.parse(field) as [string, unknown];
      const count = (counts.get(name) ?? 0) + 1;
      counts.set(name, count);
      return [count === 1 ? name : `${name} ${count}`, inner];
    }),
  );
}

/** Learns which values a service generates, such as ids, tokens, salted hashes and times, from experiments that are run twice. */
export class GeneratedValues {
  /** The paths at which two runs have differed. */
  private readonly generatedPaths = new Set<string>();
  /** The paths whose times have differed by more than the clock explains. */
  private readonly randomTimePaths = new Set<string>();
  /** The values, with their paths, that both runs have had. A foreign key can be generated in one row and given in another. */
  private readonly stable = new Set<string>();
  /** One example for each distance from the clock that has been seen at a path. */
  private readonly distances = new Map<string, (ObservedTime & { readonly label: string })[]>();

  /** `uncertain` lists the values that may differ in a later run, even if both of these have them. */
  learn(first: TimedChanges, second: TimedChanges, uncertain: readonly string[] = []): void {
    const [one, other] = [leavesOf(first), leavesOf(second)];
    for (const [own, others] of [
      [one, other],
      [other, one],
    ] as const) {
      const times = [...others.values()].filter(({ time }) => time !== null);
      for (const [key, { path, text, time }] of own) {
        if (others.has(key)) {
          if (!uncertain.includes(text)) this.stable.add(key);
          continue;
        }
        this.generatedPaths.add(path);
        const matches = (each: Leaf): boolean =>
          each.path === path && time !== null && each.time !== null && areEquivalent(time, each.time);
        if (time !== null && !times.some(matches)) this.randomTimePaths.add(path);
      }
    }
  }

  /** Returns the value with a placeholder for each part that is generated, or follows the clock. */
  mask(value: unknown, path: string, { startedAt, endedAt }: TimeSpan): unknown {
    return mapLeaves(value, path, (leaf, at) => {
      if (leaf === null || typeof leaf === 'boolean') return leaf;
      const time = parseTime(leaf);
      if (time !== null && isDuring(time, { startedAt, endedAt })) return TIME;
      if (!this.generatedPaths.has(at) || this.stable.has(JSON.stringify([at, leaf]))) return leaf;
      if (time === null) return GENERATED;
      return this.randomTimePaths.has(at) ? TIME : this.labelOf(at, { time, startedAt, endedAt });
    });
  }

  private labelOf(path: string, time: ObservedTime): string {
    const known = this.distances.get(path) ?? [];
    const same = known.find((each) => areEquivalent(each, time));
    if (same !== undefined) return same.label;
    const rounded = `<time ${formatDistance(time)}>`;
    const label = known.some((each) => each.label === rounded)
      ? `<time ${new Date(time.time).toISOString()}>`
      : rounded;
    this.distances.set(path, [...known, { ...time, label }]);
    return label;
  }
}

interface Leaf {
  readonly path: string;
  readonly text: string;
  readonly time: ObservedTime | null;
}

/** The leaves of the new rows, by their path and value. */
function leavesOf({ changes, startedAt, endedAt }: TimedChanges): ReadonlyMap<string, Leaf> {
  const leaves = new Map<string, Leaf>();
  const add: Replace = (leaf, path) => {
    const time = parseTime(leaf);
    leaves.set(JSON.stringify([path, leaf]), {
      path,
      text: String(leaf),
      time: time === null ? null : { time, startedAt, endedAt },
    });
    return leaf;
  };
  for (const { table, added } of changes)
    for (const row of added)
      for (const [column, value] of Object.entries(row)) mapLeaves(value, `${table}.${column}`, add);
  return leaves;
}
