import { ANY_TABLE } from '../../../programs/calls/protocols/protocol.ts';
import type { Operation } from '../../../programs/calls/protocols/protocol.ts';
import { plainTableName } from '../../../programs/calls/protocols/sql.ts';
import { statementsOf, tableReferences } from '../../../programs/api/sql.ts';
import { POSTGRES } from '../../../programs/databases/shared/sql-tokens.ts';
import type { Syntax } from '../../../programs/databases/shared/sql-tokens.ts';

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
  private readonly syntax: Syntax;
  private readonly byShape = new Map<string, Access>();

  constructor({ tables, definitions, references, uncompared }: SchemaParts, syntax: Syntax = POSTGRES) {
    this.syntax = syntax;
    this.uncompared = uncompared;
    this.tables = new Set(tables.map(plainTableName));
    this.references = references.map(([from, to]) => [plainTableName(from), plainTableName(to)]);
    for (const [name, sql] of definitions) {
      const key = plainTableName(name);
      this.definitions.set(key, `${this.definitions.get(key) ?? ''}\n;${sql}`);
    }
  }

  /**
   * The tables that an operation reads and writes, including those behind views, parent tables and functions. Any
   * word that names a table counts as a read, because one read too many only costs an experiment. Dynamic SQL may
   * read and write every table.
   */
  accessOf({ shape, reads, writes }: Pick<Operation, 'shape'> & Access): Access {
    const key = JSON.stringify([shape, reads, writes]);
    const known = this.byShape.get(key);
    if (known !== undefined) return known;
    const found = { reads: new Set(reads), writes: new Set(writes) };
    const visited = new Set<string>();
    const visit = (sql: string, named: Access, isAllWritten: boolean): void => {
      for (const name of [...(sql.toLowerCase().match(IDENTIFIER) ?? []), ...named.reads, ...named.writes]) {
        const isWritten = isAllWritten || named.writes.includes(name);
        for (const table of name === ANY_TABLE ? this.tables : this.tables.has(name) ? [name] : []) {
          if (isWritten) found.writes.add(table);
          if (!isWritten || named.reads.includes(name)) found.reads.add(table);
        }
        const definition = this.definitions.get(name);
        if (definition === undefined || visited.has(`${name} ${isWritten}`)) continue;
        visited.add(`${name} ${isWritten}`);
        visit(definition, this.namedBy(definition), isWritten);
      }
    };
    visit(shape, { reads, writes }, false);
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

  private namedBy(definition: string): Access {
    const statements = statementsOf(definition, this.syntax);
    if (statements.some((statement) => statement.has('execute')))
      return { reads: [ANY_TABLE], writes: [ANY_TABLE] };
    const tables = statements.flatMap(tableReferences);
    const names = (isWritten: boolean): readonly string[] =>
      tables.filter((table) => table.isWritten === isWritten).map(({ name }) => plainTableName(name));
    return { reads: names(false), writes: names(true) };
  }

  private tablesBehind(name: string): readonly string[] {
    return this.accessOf({ shape: name, reads: [], writes: [] }).reads;
  }
}
