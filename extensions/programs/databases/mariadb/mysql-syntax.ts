import { unsupportedError } from '../../node/unsupported/unsupported.ts';
import { program } from '../../runtime/current.ts';

const SYNTAX_ERROR = /error in your SQL syntax.* near '([^]*)/;

/** What only MySQL accepts, by the text at which MariaDB's parser stops. */
const MYSQL_SYNTAX: readonly (readonly [name: string, near: RegExp])[] = [
  ['FOR SHARE', /^share\b/i],
  ['the operator -> or ->>', /^>>?\s*['"]\$/],
  ['a row alias in INSERT', /^as\s+\S+\s+on\s+duplicate\b/i],
];

/** Returns the name of the feature of MySQL that has caused an error of MariaDB, or undefined if none has. */
function mysqlFeatureIn(error: string): string | undefined {
  const [, near = ''] = SYNTAX_ERROR.exec(error) ?? [];
  const [, collation] = /^Unknown collation: '(utf8mb4_0900_\w+)/.exec(error) ?? [];
  return collation ?? MYSQL_SYNTAX.find(([, pattern]) => pattern.test(near))?.[0];
}

/** Ends the run if the server has rejected a statement that works on MySQL, since its client may be correct. */
export function refuseMysqlSyntax(error: string): void {
  const feature = mysqlFeatureIn(error);
  if (feature === undefined) return;
  const hint = 'Lockstep runs MariaDB, so write the statement in a form that both servers accept.';
  program().termination.failRun(unsupportedError(`${feature} of MySQL`, hint, refuseMysqlSyntax));
}
