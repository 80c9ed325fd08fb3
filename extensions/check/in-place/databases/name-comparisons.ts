import type { Statement, TableReference } from '../../../programs/api/sql.ts';

/** Where a dialect has the names of databases as values. */
export interface NameSources {
  /** Matches the columns of the catalog that hold such a name. */
  readonly column: RegExp;
  /** The phrase that returns the name of the current database. */
  readonly call: string;
}

const OPERATORS = ['<|! =|>', '=', 'not? like|ilike'];

/**
 * Finds the strings and parameters that a statement compares with the name of a database, and returns their positions.
 * `catalogs` are its references to catalog tables. A column of any other table holds the service's own data.
 */
export function comparedWithNames(
  statement: Statement,
  catalogs: readonly TableReference[],
  { column, call }: NameSources,
): readonly number[] {
  const isCatalogColumn = (at: number): boolean => {
    const last = statement.lastPart(at);
    return (
      statement.key(at - 1) !== '.' &&
      column.test(statement.name(last)) &&
      (last === at || catalogs.some(({ name, alias }) => [name, alias].includes(statement.name(last - 2))))
    );
  };
  const columns = catalogs.length === 0 ? [] : statement.positions(isCatalogColumn);
  return [
    ...columns.flatMap((at) => otherOperands(statement, at, statement.lastPart(at) + 1)),
    ...statement
      .afterEach(call)
      .flatMap((end) => otherOperands(statement, end - call.split(' ').length, end)),
  ].filter((at) => {
    const kind = statement.tokens[at]?.kind;
    return kind === 'string' || kind === 'parameter';
  });
}

/** The positions of what is compared with the operand from `start` up to `end`. */
function otherOperands(statement: Statement, start: number, end: number): readonly number[] {
  if (statement.is('lower (', start - 2) && statement.is(')', end))
    return otherOperands(statement, start - 2, end + 1);
  if (statement.is(': :', end)) return otherOperands(statement, start, end + 3);
  const list = statement.after('not? in (', end);
  if (list >= 0) return statement.list(list);
  const right = OPERATORS.map((operator) => statement.after(operator, end)).find((at) => at >= 0);
  if (right !== undefined) return [statement.after('binary|lower? (?', right)];
  return statement.is('=', start - 1) ? [start - 2] : [];
}
