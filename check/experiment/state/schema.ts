import { touchedBy } from '../../../programs/databases/shared/touched-rows.ts';
import type { Operation } from '../protocols/protocol.ts';
import { plainTableName } from '../protocols/sql.ts';

type Access = Pick<Operation, 'reads' | 'writes'>;

/** The objects of a database, as its catalog lists them. Names may have a schema and quotes. */
export interface SchemaParts {
  readonly tables: readonly string[];
  /** The SQL behind each view and function. That of a parent table selects from one of its children. */
  readonly definitions: readonly (readonly [name: string, sql: string])[];
  /** The foreign keys. */
  readonly references: readonly (readonly [from: string, to: string])[];
  /** The objects that hold data and are neither restored nor compared, such as `materialized view totals`. */
  readonly uncompared: readonly string[];
}

const IDENTIFIER = /[\p{L}_][\p{L}\p{N}_$]*/gu;

/** Knows which tables are behind the names in a statement. */
export class Schema {
  readonly uncompared: readonly string[];
  private readonly tables: ReadonlySet<string>;
  private readonly definitions = new Map<string, string>();
  private readonly references: SchemaParts['references'];
  private readonly byShape = new Map<string, Access>();

  constructor({ tables, definitions, references, uncompared }: SchemaParts) {
    this.uncompared = uncompared;
    this.tables = new Set(tables.map(plainTableName));
    this.references = references.map(([from, to]) => [plainTableName(from), plainTableName(to)]);
    for (const [name, sql] of definitions) {
      const key = plainTableName(name);
      this.definitions.set(key, `${this.definitions.get(key) ?? ''};${sql.replaceAll('`', '')}`);
    }
  }

  /**
   * The tables that an operation reads and writes, including those behind views, parent tables and functions. Any
   * word that names a table counts as a read, because one read too many only costs an experiment.
   */
  accessOf({ shape, reads, writes }: Pick<Operation, 'shape'> & Access): Access {
    const key = JSON.stringify([shape, reads, writes]);
    const known = this.byShape.get(key);
    if (known !== undefined) return known;
    const found = { reads: new Set(reads), writes: new Set(writes) };
    const visited = new Set<string>();
    const visit = (sql: string, written: readonly string[] | 'all'): void => {
      for (const identifier of sql.toLowerCase().match(IDENTIFIER) ?? []) {
        const isWritten = written === 'all' || written.includes(identifier);
        if (this.tables.has(identifier)) found[isWritten ? 'writes' : 'reads'].add(identifier);
        const definition = this.definitions.get(identifier);
        if (definition === undefined || visited.has(`${identifier} ${isWritten}`)) continue;
        visited.add(`${identifier} ${isWritten}`);
        const { reads: selected, changes } = touchedBy(definition).tables;
        for (const name of selected.map(plainTableName)) if (this.tables.has(name)) found.reads.add(name);
        visit(definition, isWritten ? 'all' : changes.map(plainTableName));
      }
    };
    visit(shape, writes);
    const access = { reads: [...found.reads], writes: [...found.writes] };
    this.byShape.set(key, access);
    return access;
  }

  /** The given tables, and all that their foreign keys lead to. */
  withReferenced(tables: Iterable<string>): ReadonlySet<string> {
    const all = new Set(tables);
    // A Set also iterates over the items that are added meanwhile.
    for (const table of all)
      for (const [from, to] of this.references)
        if (from === table) for (const name of [to, ...this.tablesBehind(to)]) all.add(name);
    return all;
  }

  private tablesBehind(name: string): readonly string[] {
    return this.accessOf({ shape: name, reads: [], writes: [] }).reads;
  }
}
