import type { RunningProgram } from '../../runtime/running-program.ts';

/** A query of a database's `state` or `invariants` that has never succeeded. */
export interface FailingQuery {
  /** What the query is for, such as `the state`. */
  readonly purpose: string;
  readonly node: string;
  readonly problem: string;
}

/** The last failure of each query, or null once it has succeeded, by the node list of its world. */
const worlds = new WeakMap<readonly string[], Map<string, FailingQuery | null>>();

/** Records the outcome of a query. The `members` of a cluster share it, because only their primary has to run it. */
export function recordQuery(
  { kernel, name }: RunningProgram,
  purpose: string,
  query: unknown,
  problem: string | null,
  members: readonly string[] = [name],
): void {
  const outcomes = worlds.getOrInsert(kernel.nodes, new Map<string, FailingQuery | null>());
  const key = JSON.stringify([members, purpose, query]);
  if (outcomes.get(key) !== null)
    outcomes.set(key, problem === null ? null : { purpose, node: name, problem });
}

/** Returns the queries that have never succeeded in a program's world. */
export function failingQueries({ kernel }: RunningProgram): readonly FailingQuery[] {
  return [...(worlds.get(kernel.nodes)?.values() ?? [])].filter((each) => each !== null);
}
