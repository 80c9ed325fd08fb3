import type { RunningProgram } from '../../runtime/running-program.ts';

/** What the servers of one run have seen: the tables that each invariant needs, and those that have had a row. */
interface SeenTables {
  readonly needed: Map<string, readonly string[]>;
  readonly filled: Set<string>;
}

/** The key is the node list of a world. */
const worlds = new WeakMap<readonly string[], SeenTables>();

/** The tables of one query, as it spells them. */
export interface QueriedTables {
  /** Those that must have had rows before the query can count as a check. */
  readonly needed: readonly string[];
  /** Those of which it selects every row. They are meant to stay empty, unless they are views. */
  readonly whole: readonly string[];
}

/** How to inspect a server. */
export interface TableInspector {
  hasRows(table: string): Promise<boolean>;
  /** Returns the tables of a view's query, `table` for any other relation, and null if that is not known yet. */
  definitionOf(table: string): Promise<QueriedTables | 'table' | null>;
}

/** Follows the tables that the invariants of one server need, until each has had a row. A view stands for its own tables. */
export class EmptyTables<Query = string> {
  private readonly queries: ReadonlyMap<string, QueriedTables>;
  private readonly definitions = new Map<string, QueriedTables | 'table'>();
  private readonly filled = new Set<string>();

  constructor(invariants: Readonly<Record<string, Query>>, tablesOf: (query: Query) => QueriedTables) {
    this.queries = new Map(
      Object.entries(invariants).map(([sentence, query]) => [sentence, tablesOf(query)]),
    );
  }

  /** Inspects the tables that were empty so far. */
  async update(server: TableInspector): Promise<void> {
    const names = new Set([...this.queries.values()].flatMap(({ needed, whole }) => [...needed, ...whole]));
    // The loop also visits the names that it adds.
    for (const name of names) {
      const definition = this.definitions.get(name) ?? (await server.definitionOf(name));
      if (definition !== null) this.definitions.set(name, definition);
      if (typeof definition === 'object')
        for (const each of [...(definition?.needed ?? []), ...(definition?.whole ?? [])]) names.add(each);
    }
    for (const table of new Set([...this.queries.values()].flatMap((query) => this.neededBy(query))))
      if (!this.filled.has(table) && (await server.hasRows(table))) this.filled.add(table);
  }

  /** `outer` has the views that are being expanded, because a recursive one names itself. */
  private neededBy({ needed, whole }: QueriedTables, outer: readonly string[] = []): readonly string[] {
    return [...needed, ...whole].flatMap((name) => {
      const view = this.definitions.get(name) ?? 'table';
      if (view === 'table') return needed.includes(name) ? name : [];
      if (outer.includes(name)) return [];
      const filtered = { needed: [...view.needed, ...view.whole], whole: [] };
      return this.neededBy(needed.includes(name) ? filtered : view, [...outer, name]);
    });
  }

  /** Adds what this server has seen to the record of its run, which outlasts a restart and a failover. */
  record({ kernel }: RunningProgram): void {
    const seen: SeenTables = worlds.get(kernel.nodes) ?? { needed: new Map(), filled: new Set() };
    worlds.set(kernel.nodes, seen);
    for (const table of this.filled) seen.filled.add(table);
    for (const [sentence, query] of this.queries)
      // A server that has just started does not know its views yet.
      if (!seen.needed.has(sentence) || this.definitions.size > 0)
        seen.needed.set(sentence, this.neededBy(query));
  }
}

/** Returns the tables that have never had a row in a program's run, by the sentences of the invariants that need them. */
export function emptyTablesIn({ kernel }: RunningProgram): ReadonlyMap<string, readonly string[]> {
  const { needed = [], filled } = worlds.get(kernel.nodes) ?? {};
  return new Map(
    Array.from(needed, ([sentence, tables]) => [
      sentence,
      tables.filter((each) => filled?.has(each) !== true),
    ]),
  );
}
