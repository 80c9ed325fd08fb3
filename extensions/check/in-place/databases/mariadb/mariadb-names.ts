import type { Statement, TableReference } from '../../../../programs/api/sql.ts';

/** Matches the server's own databases, which are not copied. */
export const SYSTEM_DATABASE = /^(?:mysql|sys|information_schema|performance_schema)$/i;
/** The phrase that begins a statement on a whole database. */
export const ON_DATABASE = 'create|drop|alter or? replace? database|schema if? not? exists?';

const DATA_VERB = 'select|insert|replace|update|delete';
const SCHEMA_VERB = 'create|alter|drop|rename|call|references';
/** In a statement on the schema, these keywords precede the name of an object. */
const BEFORE_OBJECT =
  'table|tables|exists|references|view|trigger|procedure|function|event|sequence|call|rename|to|as|like';

/** What is known about the databases of a server. */
export interface KnownDatabases {
  /** Whether there is an original or a copy of this name. */
  exists(name: string): boolean;
  /** Whether an original has a table or a routine of this name. */
  contains(name: string, object: string): boolean;
  /** Whether a user or a role had privileges before the tests, which may apply to an original. */
  hasPrivileges(user: string): boolean;
}

/** The positions of the databases that a statement selects. The only other meaning of `USE` is an index hint. */
export function usedDatabases(statement: Statement): readonly number[] {
  return statement.afterEach('use').filter((at) => statement.isName(at) && !statement.is('index|key', at));
}

/** The positions of the databases that a statement creates, changes or drops. ALTER DATABASE may leave out the name. */
export function changedDatabases(statement: Statement): readonly number[] {
  const isOption = (at: number): boolean =>
    statement.has('alter') && statement.is('default|character|charset|collate|comment|encryption|read', at);
  return statement.afterEach(ON_DATABASE).filter((at) => statement.isName(at) && !isOption(at));
}

/** The position of the database whose objects SHOW lists, if it names one. */
export function shownDatabases(statement: Statement): readonly number[] {
  if (!statement.is('show')) return [];
  const ofTable = statement.after('show extended? full? columns|fields|index|indexes|keys from|in');
  const at =
    ofTable < 0
      ? statement.after('show extended? full? open? table? tables|status|triggers|events from|in')
      : statement.after('from|in', statement.lastPart(ofTable) + 1);
  return statement.isName(at) ? [at] : [];
}

/**
 * The positions of the databases in qualified names. In `shop.items`, `shop` may also be a table or an alias, and `items`
 * its column. That is assumed only if the statement has such a table or alias, and a column can stand in that place.
 */
export function qualifyingDatabases(
  statement: Statement,
  tables: readonly TableReference[],
  known: KnownDatabases,
): readonly number[] {
  const isAlias = (name: string): boolean =>
    ['new', 'old'].includes(name) ||
    statement.tokens.some((_, at) => statement.key(at + 1) !== '.' && statement.name(at) === name);
  return statement
    .afterEach('.')
    .map((after) => after - 2)
    .filter((at) => {
      if (!statement.isName(at) || statement.is('.|@', at - 1)) return false;
      if (tables.some((table) => table.at === at)) return true;
      if (!known.exists(statement.value(at))) return false;
      const isSequence =
        statement.is('nextval|lastval|setval (', at - 2) || statement.is('value for', at - 2);
      if (statement.is('.|(', at + 3) || isSequence || !isAlias(statement.name(at))) return true;
      const verb = verbBefore(statement, at);
      // `DELETE shop.items FROM …` names a table before its list of tables.
      if (statement.is('delete', verb) && !tables.some((table) => table.at > verb && table.at < at))
        return statement.isName(at + 2);
      if (statement.is(DATA_VERB, verb) || !statement.isName(at + 2)) return false;
      return (
        statement.is(BEFORE_OBJECT, at - 1) || known.contains(statement.value(at), statement.value(at + 2))
      );
    });
}

/** The position of the nearest verb before a position, or -1. A view or a trigger has a statement on data inside it. */
function verbBefore(statement: Statement, end: number): number {
  const isVerb = (at: number): boolean =>
    statement.is(SCHEMA_VERB, at) ||
    (statement.is(DATA_VERB, at) &&
      !statement.is('before|after|on|or', at - 1) &&
      !statement.is('insert|replace (', at));
  return statement.tokens.findLastIndex((_, at) => at < end && isVerb(at));
}
