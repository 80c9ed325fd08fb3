import type { Statement } from '../../databases/shared/sql-statement.ts';
import type { TableReference } from '../../databases/shared/sql-tables.ts';
import { commonTableNames, isCatalog, tableReferences } from '../../databases/shared/sql-tables.ts';

/** What a statement does. Anything that is not recognised is `unknown`, and may read and write any table. */
export type Classification =
  /** Drivers and pools send such statements on their own, depending on whether a connection is new. */
  | { readonly kind: 'housekeeping' }
  | { readonly kind: 'commit' | 'rollback' | 'unknown' }
  | {
      readonly kind: 'access';
      readonly reads: readonly string[];
      readonly writes: readonly string[];
      /** Whether it only adds rows, whatever its table holds. */
      readonly isPlainInsert: boolean;
    };

const QUERIES = new Set(['select', 'with', 'values', 'table', 'declare', 'lock', 'copy', 'explain', 'set']);
const CHANGES = new Set(['insert', 'replace', 'update', 'delete', 'merge', 'truncate']);
/** These statements name no table, and change no row. */
const CONTROLS = [
  'start transaction',
  'savepoint|release|rollback|unlock|listen|unlisten|notify|fetch|move|close|describe|desc',
];
const TRANSACTION_MODE =
  'begin|work|transaction|isolation|level|read|write|only|committed|uncommitted|repeatable|serializable|not|deferrable|deferred|immediate|exclusive|,';
const PURE_FUNCTION = 'version|database|current_database|current_schema|concat|replace|if|ifnull|coalesce';

/** Classifies one statement. */
export function classify(statement: Statement): Classification {
  const { tokens, verb } = statement;
  const access = (
    reads: readonly string[],
    writes: readonly string[],
    isPlainInsert = false,
  ): Classification => ({
    kind: 'access',
    reads,
    writes,
    isPlainInsert,
  });
  if (tokens.at(-1)?.kind === 'unterminated') return { kind: 'unknown' };
  if (statement.is('commit|end')) return { kind: 'commit' };
  if (statement.is('rollback|abort') && !statement.has('to')) return { kind: 'rollback' };
  if (statement.is('show|pragma|discard|deallocate|reset|use')) return { kind: 'housekeeping' };
  if (
    CONTROLS.some((phrase) => statement.is(phrase)) ||
    tokens.every((_, at) => statement.is(TRANSACTION_MODE, at))
  )
    return access([], []);
  // The schema knows the tables behind a procedure, as it does for a view.
  if (verb === 'call' && statement.isName(1)) {
    const procedure = [statement.name(statement.lastPart(1))];
    return access(procedure, procedure);
  }
  if ((!QUERIES.has(verb) && !CHANGES.has(verb)) || statement.is('set statement')) return { kind: 'unknown' };

  const tables = tableReferences(statement);
  const writes = tables.filter(({ isWritten }) => isWritten).map(({ name }) => name);
  const selectsIntoTable = statement.has('into') && !statement.has('into @');
  if (writes.length === 0 && (CHANGES.has(verb) || selectsIntoTable)) return { kind: 'unknown' };
  if (writes.length === 0 && isHousekeeping(statement, tables)) return { kind: 'housekeeping' };
  return access(
    tables.filter(({ isWritten }) => !isWritten).map(({ name }) => name),
    writes,
    verb === 'insert' &&
      !statement.has('insert low_priority|high_priority? ignore|or') &&
      !statement.has('on conflict|duplicate'),
  );
}

/** Recognises a query of the catalog alone, a setting of the session, and a ping such as `select 1`. */
function isHousekeeping(statement: Statement, tables: readonly TableReference[]): boolean {
  if (tables.some(isCatalog)) {
    const common = commonTableNames(statement);
    return tables.every((table) => isCatalog(table) || common.includes(table.name));
  }
  const callsFunction = (at: number): boolean =>
    statement.isName(at) && statement.key(at + 1) === '(' && !statement.is(PURE_FUNCTION, at);
  return (
    tables.length === 0 &&
    statement.is('select|set') &&
    !statement.is('set transaction|local|constraints') &&
    !statement.has('from|for') &&
    statement.positions(callsFunction).length === 0
  );
}
