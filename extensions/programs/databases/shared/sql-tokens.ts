/** The lexical rules of a session. */
export interface Syntax {
  /** `mariadb` includes MySQL. */
  readonly dialect: 'postgres' | 'mariadb' | 'sqlite';
  /** Whether a backslash escapes the next character of an ordinary string. A session can change this. */
  readonly hasBackslashEscapes: boolean;
}

/** The default syntax of PostgreSQL. */
export const POSTGRES: Syntax = { dialect: 'postgres', hasBackslashEscapes: false };
/** The default syntax of MariaDB and MySQL. */
export const MARIADB: Syntax = { dialect: 'mariadb', hasBackslashEscapes: true };
/** The syntax of SQLite. */
export const SQLITE: Syntax = { dialect: 'sqlite', hasBackslashEscapes: false };

/** A token of SQL. Whitespace and comments are no tokens. */
export interface Token {
  /**
   * A `word` is a keyword or a name without quotes, and a `symbol` is one character. An `unterminated` string, name or
   * comment reaches to the end of the text.
   */
  readonly kind: 'word' | 'quoted name' | 'string' | 'number' | 'parameter' | 'symbol' | 'unterminated';
  readonly text: string;
  /** A word in lower case, or a symbol. It is empty for all other kinds, so no literal is ever taken for a keyword. */
  readonly key: string;
  readonly start: number;
  readonly end: number;
}

interface Rule {
  readonly kind: Token['kind'] | 'gap';
  /** A sticky pattern for the token, or for its opening delimiter if the rule has `close`. */
  readonly pattern: RegExp;
  /** Returns the position after the closing delimiter, or -1 if there is none. */
  close?(text: string, from: number, opening: string, syntax: Syntax): number;
}

function closeQuote(text: string, from: number, opening: string, hasEscapes: boolean): number {
  const quote = opening.at(-1);
  for (let at = from; at < text.length; at += 1) {
    if (hasEscapes && text[at] === '\\') at += 1;
    else if (text[at] === quote && text[(at += 1)] !== quote) return at;
  }
  return -1;
}

/** PostgreSQL joins two strings that only whitespace with a line break separates. */
const CONTINUATION = /[ \t\f\v]*(?:--[^\n\r]*)?[\n\r](?:[ \t-\r]|--[^\n\r]*[\n\r])*'/y;

function closePostgresString(text: string, from: number, opening: string, syntax: Syntax): number {
  const hasEscapes = /^e/i.test(opening) || (opening === "'" && syntax.hasBackslashEscapes);
  for (let at = from; ; at = CONTINUATION.lastIndex) {
    const end = closeQuote(text, at, opening, hasEscapes);
    CONTINUATION.lastIndex = end;
    if (end < 0 || !CONTINUATION.test(text)) return end;
  }
}

function closeNestedComment(text: string, from: number): number {
  let depth = 1;
  for (const { 0: delimiter, index } of text.slice(from).matchAll(/\/\*|\*\//g))
    if ((depth += delimiter === '/*' ? 1 : -1) === 0) return from + index + 2;
  return -1;
}

function closeWith(text: string, from: number, delimiter: string): number {
  const at = text.indexOf(delimiter, from);
  return at < 0 ? -1 : at + delimiter.length;
}

const closeName: NonNullable<Rule['close']> = (text, from, opening) => closeQuote(text, from, opening, false);
const WORD: Rule = { kind: 'word', pattern: /[a-z_\x80-\uffff][\w$\x80-\uffff]*/iy };
const NUMBER: Rule = { kind: 'number', pattern: /0x[\da-f]+|(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?/iy };
const COMMENT: Rule = { kind: 'gap', pattern: /\/\*/y, close: (text, from) => closeWith(text, from, '*/') };

/** The first rule that matches applies. Any other character is a symbol. */
const RULES: Readonly<Record<Syntax['dialect'], readonly Rule[]>> = {
  postgres: [
    { kind: 'gap', pattern: /[ \t-\r]+|--[^\n\r]*/y },
    { kind: 'quoted name', pattern: /(?:u&)?"/iy, close: closeName },
    { kind: 'string', pattern: /(?:[ebx]|u&)?'/iy, close: closePostgresString },
    WORD,
    NUMBER,
    { kind: 'parameter', pattern: /\$\d+/y },
    { kind: 'string', pattern: /\$[\w\x80-\uffff]*\$/y, close: closeWith },
    { kind: 'gap', pattern: /\/\*/y, close: closeNestedComment },
  ],
  mariadb: [
    { kind: 'gap', pattern: /[ \t-\r]+|(?:#|--(?![!-~\x80-\uffff]))[^\n]*/y },
    { kind: 'quoted name', pattern: /`/y, close: closeName },
    {
      kind: 'string',
      pattern: /[bx]?'|"/iy,
      close: (text, from, opening, syntax) => closeQuote(text, from, opening, syntax.hasBackslashEscapes),
    },
    // A name may begin with a digit.
    { kind: 'number', pattern: /(?:0x[\da-f]+|\d+(?:\.\d*)?(?:e[-+]?\d+)?)(?![\w$\x80-\uffff])/iy },
    { kind: 'word', pattern: /[\w$\x80-\uffff]+/y },
    { kind: 'parameter', pattern: /\?/y },
    // The server runs the text between `/*!` and its end, so only these delimiters are skipped.
    { kind: 'gap', pattern: /\/\*M?!(?:\d{5,6})?|\*\/(?!\*)/y },
    COMMENT,
  ],
  sqlite: [
    { kind: 'gap', pattern: /[ \t-\r]+|--[^\n]*/y },
    { kind: 'quoted name', pattern: /["`]/y, close: closeName },
    { kind: 'string', pattern: /x?'/iy, close: closeName },
    WORD,
    NUMBER,
    { kind: 'parameter', pattern: /\?\d*|[:@$]\w+/y },
    { kind: 'quoted name', pattern: /\[/y, close: (text, from) => closeWith(text, from, ']') },
    COMMENT,
  ],
};

/** Splits SQL into tokens, as its server does. It accepts any text. */
export function tokenize(sql: string, syntax: Syntax): readonly Token[] {
  const tokens: Token[] = [];
  for (let start = 0; start < sql.length;) {
    const token = tokenAt(sql, start, syntax);
    if (token.kind !== 'gap') tokens.push(token);
    start = token.end;
  }
  return tokens;
}

/** Reads the token, or the `gap` of whitespace or comment, that begins at a position. A script may have other text between tokens. */
export function tokenAt(
  sql: string,
  start: number,
  syntax: Syntax,
): Token | (Omit<Token, 'kind'> & { readonly kind: 'gap' }) {
  const [kind, end] = scan(sql, start, syntax);
  const text = sql.slice(start, end);
  return { kind, text, key: kind === 'word' || kind === 'symbol' ? text.toLowerCase() : '', start, end };
}

function scan(sql: string, start: number, syntax: Syntax): readonly [kind: Rule['kind'], end: number] {
  for (const rule of RULES[syntax.dialect]) {
    rule.pattern.lastIndex = start;
    if (!rule.pattern.test(sql)) continue;
    const from = rule.pattern.lastIndex;
    const end = rule.close?.(sql, from, sql.slice(start, from), syntax) ?? from;
    return end < 0 ? ['unterminated', sql.length] : [rule.kind, end];
  }
  return ['symbol', start + 1];
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b' };

/** Returns a name or the content of a string, without quotes and escapes. PostgreSQL folds a word to lower case. */
export function valueOf({ kind, text }: Token, { dialect, hasBackslashEscapes }: Syntax): string {
  if (kind !== 'string' && kind !== 'quoted name')
    return dialect === 'postgres' ? text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase()) : text;
  if (text.startsWith('$')) {
    const length = text.indexOf('$', 1) + 1;
    return text.slice(length, -length);
  }
  const quote = text.slice(-1);
  const hasEscapes = kind === 'string' && (hasBackslashEscapes || /^e/i.test(text));
  const content = text.slice(text.search(/['"`[]/) + 1, -1);
  if (/^u/i.test(text))
    return content
      .replaceAll(quote + quote, quote)
      .replace(/\\([\da-f]{4})/gi, (_all, code: string) => String.fromCharCode(Number.parseInt(code, 16)));
  if (!hasEscapes) return content.replaceAll(quote + quote, quote);
  return content.replace(/\\([^])|''|""/g, (pair, escaped?: string) => {
    if (escaped === undefined) return pair.startsWith(quote) ? quote : pair;
    return dialect === 'mariadb' && '%_'.includes(escaped) ? pair : (ESCAPES[escaped] ?? escaped);
  });
}

/** Returns a string literal with the given content. */
export function stringLiteral(value: string, { hasBackslashEscapes }: Syntax): string {
  return `'${value.replace(hasBackslashEscapes ? /['\\]/g : /'/g, '$&$&')}'`;
}

/** Replaces some tokens of a text. All other characters stay as they are. */
export function replaceTokens(sql: string, replacements: ReadonlyMap<Token, string>): string {
  let result = '';
  let end = 0;
  for (const [token, text] of [...replacements].sort(([a], [b]) => a.start - b.start)) {
    result += sql.slice(end, token.start) + text;
    ({ end } = token);
  }
  return result + sql.slice(end);
}
