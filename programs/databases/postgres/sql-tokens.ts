/** A token of PostgreSQL's SQL. Comments and string literals yield none. */
export interface Token {
  /** `word`: a keyword or an unquoted name, in lower case. `name`: a quoted identifier, without its quotes. */
  readonly kind: 'word' | 'name' | 'symbol';
  readonly text: string;
}

const TOKEN = new RegExp(
  [
    /(?<skipped>\s+|--.*|\/\*[^]*?(?:\*\/|$)|[eE]'(?:[^'\\]|\\[^]|'')*'?|'(?:[^']|'')*'?)/,
    /"(?<name>(?:[^"]|"")*)"/,
    /(?<word>[a-zA-Z_\x80-\uffff][\w$\x80-\uffff]*)/,
    /(?<dollar>\$\w*\$)/,
    /(?<command>\\[a-z]+.*)/,
    /[^]/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'y',
);

/**
 * Splits a script into statements, each a list of tokens. The bodies of `DO` blocks and functions count as
 * statements too, but other dollar-quoted strings do not. psql commands and `COPY` rows are omitted.
 */
export function statementTokens(sql: string): readonly (readonly Token[])[] {
  const statements: (readonly Token[])[] = [];
  let tokens: Token[] = [];
  for (let at = 0; at < sql.length;) {
    TOKEN.lastIndex = at;
    const match = TOKEN.exec(sql);
    if (match === null) break;
    const { skipped, name, word, dollar, command } = match.groups ?? {};
    at += match[0].length;
    if (dollar !== undefined) {
      const end = sql.indexOf(dollar, at);
      const body = sql.slice(at, end < 0 ? undefined : end);
      if (tokens[0]?.text === 'do' || tokens.at(-1)?.text === 'as') statements.push(...statementTokens(body));
      at += body.length + dollar.length;
    } else if (match[0] === ';') {
      if (tokens[0]?.text === 'copy' && tokens.some(({ text }) => text === 'stdin')) {
        const end = sql.indexOf('\n\\.', at);
        at = end < 0 ? sql.length : end + 3;
      }
      statements.push(tokens);
      tokens = [];
    } else if (name !== undefined) tokens.push({ kind: 'name', text: name.replaceAll('""', '"') });
    else if (word !== undefined)
      tokens.push({ kind: 'word', text: word.replace(/[A-Z]/g, (c) => c.toLowerCase()) });
    else if (skipped === undefined && command === undefined) tokens.push({ kind: 'symbol', text: match[0] });
  }
  return [...statements, tokens].filter(({ length }) => length > 0);
}
