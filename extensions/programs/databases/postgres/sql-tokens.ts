import { POSTGRES, tokenAt, valueOf } from '../shared/sql-tokens.ts';

/** A token of PostgreSQL's SQL. Comments and string literals yield none. */
export interface Token {
  /** `word`: a keyword or an unquoted name, in lower case. `name`: a quoted identifier, without its quotes. */
  readonly kind: 'word' | 'name' | 'symbol';
  readonly text: string;
}

const PSQL_COMMAND = /\\[a-z]+.*/y;

/**
 * Splits a script into statements, each a list of tokens. The bodies of `DO` blocks and functions count as
 * statements too, but other dollar-quoted strings do not. psql commands and `COPY` rows are omitted.
 */
export function statementTokens(sql: string): readonly (readonly Token[])[] {
  const statements: (readonly Token[])[] = [];
  let tokens: Token[] = [];
  for (let at = 0; at < sql.length;) {
    PSQL_COMMAND.lastIndex = at;
    const token = PSQL_COMMAND.test(sql) ? null : tokenAt(sql, at, POSTGRES);
    at = token?.end ?? PSQL_COMMAND.lastIndex;
    if (token === null || token.kind === 'gap') continue;
    const { kind, text } = token;
    if (kind === 'string' || kind === 'unterminated') {
      const isBody = text.startsWith('$') && (tokens[0]?.text === 'do' || tokens.at(-1)?.text === 'as');
      const body = (): string =>
        kind === 'string' ? valueOf(token, POSTGRES) : text.replace(/^\$.*?\$/, '');
      if (isBody) statements.push(...statementTokens(body()));
    } else if (text === ';') {
      if (tokens[0]?.text === 'copy' && tokens.some((each) => each.text === 'stdin')) {
        const end = sql.indexOf('\n\\.', at);
        at = end < 0 ? sql.length : end + 3;
      }
      statements.push(tokens);
      tokens = [];
    } else
      tokens.push({
        kind: kind === 'word' ? kind : kind === 'quoted name' ? 'name' : 'symbol',
        text: valueOf(token, POSTGRES),
      });
  }
  return [...statements, tokens].filter(({ length }) => length > 0);
}
