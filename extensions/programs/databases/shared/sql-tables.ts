import type { Statement } from './sql-statement.ts';

/** A place where a statement names a table. Names are in lower case. */
export interface TableReference {
  /** The position of the first part of the name. */
  readonly at: number;
  readonly name: string;
  /** The schema or the database before the name, or an empty string. */
  readonly qualifier: string;
  /** The name that follows the table. If it has no alias, this is a keyword or empty. */
  readonly alias: string;
  readonly isWritten: boolean;
}

/** What is known about one level of parentheses. */
interface Scope {
  /** The last verb. It is empty in the arguments of a function, such as `extract(year from day)`. */
  verb: string;
  /** How the tables are used that may follow a comma or a join, or null outside a list of tables. */
  list: 'read' | 'write' | null;
  expectsTable: boolean;
}

const MODIFIER =
  'only|lateral|ignore|low_priority|high_priority|delayed|quick|into|table|tables|if|not|exists';
const SQLITE_CONFLICT = 'or abort|fail|ignore|replace|rollback';
const END_OF_LIST = 'where|set|values|having|limit|union|intersect|except|returning|window|into|with';

/** Finds the tables that a statement names, including those of its subqueries and its common table expressions. */
export function tableReferences(statement: Statement): readonly TableReference[] {
  const found: TableReference[] = [];
  const outer: Scope[] = [];
  let scope: Scope = { verb: '', list: null, expectsTable: false };
  for (let at = 0; at < statement.tokens.length; at += 1) {
    const key = statement.key(at);
    if (key === '(' || key === '[') {
      outer.push({ ...scope, expectsTable: false });
      scope = { ...scope, verb: '', list: scope.expectsTable ? scope.list : null };
    } else if (key === ')' || key === ']') scope = outer.pop() ?? scope;
    else if (!scope.expectsTable || statement.is('select|with|values|from', at))
      scope = advance(scope, statement, at);
    else if (statement.is(SQLITE_CONFLICT, at)) at += 1;
    else if (
      !statement.is(MODIFIER, at) ||
      !statement.isName(at + 1) ||
      isTableNamedLikeModifier(statement, at)
    ) {
      const last = statement.lastPart(at);
      const isWritten = scope.list === 'write';
      const isFunction = !isWritten && statement.key(last + 1) === '(' && scope.verb !== 'copy';
      if (statement.isName(at) && !isFunction)
        found.push({
          at,
          name: statement.name(last),
          qualifier: last === at ? '' : statement.name(last - 2),
          alias: statement.name(statement.after('as?', last + 1)),
          isWritten,
        });
      scope = {
        ...scope,
        expectsTable: false,
        list: ['insert', 'alter', 'copy'].includes(scope.verb) ? null : scope.list,
      };
      at = last;
    }
  }
  return found;
}

/** Whether a word such as `tables` or `quick`, which is not reserved, is the name of a table here. */
function isTableNamedLikeModifier(statement: Statement, at: number): boolean {
  if (statement.is('table|into|only|lateral|if|not|exists', at)) return false;
  if (statement.is('tables', at)) return !statement.is('lock|drop|rename', at - 1);
  return statement.syntax.dialect !== 'mariadb' || statement.is('quick', at);
}

/** Returns the scope after a token that is not the name of a table. */
function advance(scope: Scope, statement: Statement, at: number): Scope {
  const key = statement.key(at);
  const tables = (list: Scope['list'], verb = scope.verb): Scope => ({
    verb,
    list,
    expectsTable: list !== null,
  });
  const isFunction = statement.key(at + 1) === '(';
  switch (key) {
    case 'select':
    case 'perform':
      return tables(null, 'select');
    case 'insert':
    case 'replace':
    case 'merge':
      return statement.is('into', at + 1) ||
        (beginsStatement(statement, at) && !isFunction && !statement.is('merge'))
        ? tables('write', 'insert')
        : scope;
    case 'update':
      return statement.is('for|key|on', at - 1) || statement.is('set|on|of', at + 1)
        ? tables(null)
        : tables('write', key);
    case 'delete':
      return statement.is('on', at - 1) ? scope : tables(null, key);
    case 'truncate':
    case 'lock':
      return beginsStatement(statement, at) && !isFunction
        ? tables(key === 'lock' ? 'read' : 'write', key)
        : scope;
    case 'copy':
      return at === 0 ? tables(statement.has('to') ? 'read' : 'write', key) : scope;
    case 'table':
      if (statement.is('drop|rename', at - 1)) return tables('write', statement.key(at - 1));
      return at === 0 || statement.is('(|union|all|as', at - 1) ? tables('read') : tables('write', 'alter');
    case 'to':
      return scope.verb === 'rename' ? tables('write') : scope;
    case 'from':
      if (!['select', 'update', 'delete'].includes(scope.verb) || statement.is('is|not distinct', at - 2))
        return scope;
      return tables(scope.verb === 'delete' ? 'write' : 'read');
    case 'using':
      if (isFunction || !['delete', 'insert'].includes(scope.verb)) return scope;
      return tables(statement.syntax.dialect === 'mariadb' ? 'write' : 'read');
    // MySQL's UPDATE and DELETE may change any table of a join.
    case 'join':
    case 'straight_join':
    case ',':
      return tables(scope.list);
    default:
      return statement.is(END_OF_LIST, at) ||
        (statement.is('group|order by', at) && !statement.is('for', at - 1))
        ? tables(null)
        : scope;
  }
}

/** Whether a verb that is also a common name, such as `lock`, stands where a statement can begin. */
function beginsStatement(statement: Statement, at: number): boolean {
  return at === 0 || (statement.canBegin(at) && !statement.has('case'));
}

/** The names of a statement's common table expressions. */
export function commonTableNames(statement: Statement): readonly string[] {
  return statement
    .positions(
      (at) => statement.is('with|recursive|,', at - 1) && statement.is('as not? materialized? (', at + 1),
    )
    .map((at) => statement.name(at));
}

const CATALOG_SCHEMA = /^(?:pg_catalog|information_schema|performance_schema)$/;
/** The catalog tables that drivers read without their schema. A user's table may begin with `pg_`, too. */
const CATALOG_TABLE =
  /^pg_(?:type|range|enum|class|namespace|attribute|attrdef|index|constraint|proc|extension|settings|description)$/;

/** Whether a table belongs to the server's description of its schema. */
export function isCatalog({ qualifier, name }: TableReference): boolean {
  return qualifier === '' ? CATALOG_TABLE.test(name) : CATALOG_SCHEMA.test(qualifier);
}
