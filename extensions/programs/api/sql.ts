/* The tokens, statements and tables of SQL, for code that reads or rewrites statements. */

export { MARIADB, POSTGRES, replaceTokens, stringLiteral } from '../databases/shared/sql-tokens.ts';
export type { Syntax, Token } from '../databases/shared/sql-tokens.ts';
export { statementsOf } from '../databases/shared/sql-statement.ts';
export type { Statement } from '../databases/shared/sql-statement.ts';
export { commonTableNames, isCatalog, tableReferences } from '../databases/shared/sql-tables.ts';
export type { TableReference } from '../databases/shared/sql-tables.ts';
