import type { Statement } from '../../../../programs/api/sql.ts';

/** These statements take privileges or a password away from the accounts that they list. */
const REMOVALS = ['alter|drop|rename user|role', 'create or replace user|role'];
/** The keywords that can precede a `DEFINER` clause. Elsewhere, `definer` is a column. */
const DEFINER = 'create|alter|replace|undefined|merge|temptable definer =';
/** Matches the text of a statement that can use or remove another account. */
const OTHER_ACCOUNT =
  /\bdefiner\s*=|^\s*(?:(?:drop|rename|create\s+or\s+replace)\s+(?:user|role)\b|revoke(?=\s.*\b(?:on|from)\b))/is;

/** The accounts that lose privileges through a statement. */
export interface Removal {
  /** The statement's keywords, such as `DROP USER`. */
  readonly command: string;
  /** The names of the users and roles. The session's own account is `current_user`. */
  readonly users: readonly string[];
}

/** Returns the accounts that a statement drops, replaces or alters, or whose server-wide privileges it revokes. */
export function removalBy(statement: Statement): Removal | null {
  const isRevoke = isServerWideGrant(statement) && statement.hasVerb('revoke');
  const [phrase, before] =
    [
      ...REMOVALS.map((each) => [each, `${each} if? exists?`] as const),
      ['set password', 'password for'] as const,
      ['set default role', 'for|to'] as const,
      ...(isRevoke ? [['revoke', 'from'] as const] : []),
      ...(statement.has('identified') ? [['grant', 'to'] as const] : []),
    ].find(([each]) => statement.hasVerb(each)) ?? [];
  if (phrase === undefined) return null;
  const [first] = statement.afterEach(before ?? '');
  if (first === undefined) return { command: statement.spelling(phrase), users: ['current_user'] };
  const isCurrent = (at: number): boolean => statement.is('current_user', at) || statement.is('user (', at);
  const users = statement
    .positions((at) => at === first || (at > first && statement.is(',', at - 1)))
    .map((at) => (isCurrent(at) ? 'current_user' : statement.value(at)));
  return { command: statement.spelling(phrase), users };
}

/** Whether a statement grants or revokes a role, or a privilege on all databases. */
export function isServerWideGrant(statement: Statement): boolean {
  return statement.hasVerb('grant|revoke') && (!statement.has('on') || statement.has('* . *'));
}

/** The position of the database in `GRANT … ON shop.*`. It is a pattern, and need not exist. */
export function grantedDatabases(statement: Statement): readonly number[] {
  return statement.has('grant|revoke')
    ? statement
        .afterEach('on table|function|procedure?')
        .filter((at) => statement.isName(at) && statement.is('.', at + 1))
    : [];
}

/** The position of the account in each `DEFINER` clause. */
export function definers(statement: Statement): readonly number[] {
  return statement.afterEach(DEFINER);
}

/** Returns the words by which a string, if it were run as SQL, would use or remove another account. */
export function otherAccountClauseIn(text: string): string | undefined {
  return OTHER_ACCOUNT.exec(text)?.[0].trim().toUpperCase();
}
