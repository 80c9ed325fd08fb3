import type { RunningProgram } from '../../runtime/running-program.ts';

/** For each invariant, the tables that it needs, and in which no server has seen a row. The key is the node list of a world. */
const worlds = new WeakMap<readonly string[], Map<string, readonly string[]>>();

/** Follows the tables that the invariants of one server need, until each has had a row. */
export class EmptyTables<Query = string> {
  private readonly needed: ReadonlyMap<string, readonly string[]>;
  private readonly filled = new Set<string>();

  constructor(invariants: Readonly<Record<string, Query>>, tablesOf: (query: Query) => readonly string[]) {
    this.needed = new Map(Object.entries(invariants).map(([sentence, query]) => [sentence, tablesOf(query)]));
  }

  /** Inspects the tables that were empty so far. */
  async update(hasRows: (table: string) => Promise<boolean>): Promise<void> {
    for (const table of new Set([...this.needed.values()].flat()))
      if (!this.filled.has(table) && (await hasRows(table))) this.filled.add(table);
  }

  /** Adds what this server has seen to the record of its run, which outlasts a restart and a failover. */
  record({ kernel }: RunningProgram): void {
    const empty = worlds.get(kernel.nodes) ?? new Map<string, readonly string[]>();
    worlds.set(kernel.nodes, empty);
    for (const [sentence, tables] of this.needed)
      empty.set(
        sentence,
        (empty.get(sentence) ?? tables).filter((table) => !this.filled.has(table)),
      );
  }
}

/** Returns the tables that have never had a row in a program's run, by the sentences of the invariants that need them. */
export function emptyTablesIn({ kernel }: RunningProgram): ReadonlyMap<string, readonly string[]> {
  return worlds.get(kernel.nodes) ?? new Map();
}
