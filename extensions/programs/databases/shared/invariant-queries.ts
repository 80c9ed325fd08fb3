import type { QueriedTables } from './empty-tables.ts';
import { statementsOf } from './sql-statement.ts';
import type { Statement } from './sql-statement.ts';
import { commonTableNames, isCatalog, tableReferences } from './sql-tables.ts';
import type { Syntax } from './sql-tokens.ts';

/** Validates the SQL invariants of the named function. @throws {TypeError} if one compares with NULL, and so finds nothing */
export function checkInvariantQueries(
  caller: string,
  invariants: Readonly<Record<string, string>>,
  syntax: Syntax,
): void {
  for (const [sentence, query] of Object.entries(invariants))
    if (statementsOf(query, syntax).some(comparesWithNull))
      throw new TypeError(
        `${caller}: the invariant '${sentence}' compares with NULL, which is never true. Write IS NULL or IS NOT NULL.`,
      );
}

function comparesWithNull(statement: Statement): boolean {
  const isOperatorAt = (at: number): boolean => statement.is('<|! >|=', at) && !statement.is('< = >', at);
  const follows = (at: number): boolean =>
    (statement.is('=', at - 1) && !statement.is(':', at - 2)) || statement.is('< >', at - 2);
  const precedes = (at: number): boolean =>
    !statement.is('is|not', at - 1) && (statement.is('=', at + 1) || isOperatorAt(at + 1));
  return statement.positions((at) => statement.is('null', at) && (follows(at) || precedes(at))).length > 0;
}

/** Returns the tables and views that a query reads. */
export function tablesOf(query: string, syntax: Syntax): QueriedTables {
  const tables = statementsOf(query, syntax).flatMap((statement) => {
    const common = commonTableNames(statement);
    return tableReferences(statement)
      .filter((table) => !isCatalog(table) && !common.includes(table.name))
      .map(({ at }) => ({
        name: query.slice(statement.token(at).start, statement.token(statement.lastPart(at)).end),
        role: isWhole(statement, at) ? 'whole' : 'needed',
      }));
  });
  const namesOf = (wanted: string): string[] => [
    ...new Set(tables.flatMap(({ name, role }) => (role === wanted ? name : []))),
  ];
  return { needed: namesOf('needed'), whole: namesOf('whole') };
}

/** Whether the table at a position is the only source of the outermost query, or of a part of its union, and has no filter. */
function isWhole(statement: Statement, at: number): boolean {
  const countBefore = (key: string): number =>
    statement.positions((each) => each < at && statement.is(key, each)).length;
  const endsAt = (next: number): boolean =>
    next >= statement.tokens.length || statement.is('union|limit|order|fetch', next);
  const next = statement.lastPart(at) + 1;
  const alias = statement.after('as?', next);
  return (
    statement.is('from|table', at - 1) &&
    countBefore('(') === countBefore(')') &&
    (endsAt(next) || (statement.isName(alias) && endsAt(alias + 1)))
  );
}
