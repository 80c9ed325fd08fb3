/* The tokens of SQL, for code that reads or rewrites statements. */

export { MARIADB, POSTGRES, replaceTokens, stringLiteral } from '../databases/shared/sql-tokens.ts';
export type { Syntax, Token } from '../databases/shared/sql-tokens.ts';
