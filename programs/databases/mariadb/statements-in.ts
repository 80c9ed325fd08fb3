/** An SQL statement and its location in a file. */
export interface SourceStatement {
  readonly text: string;
  /** The 1-based line on which the statement begins. */
  readonly line: number;
}

/** Matches white space and comments, except the executable comments that begin with `/*!`. */
const BLANK = /\s+|(?:--(?=\s|$)|#).*|\/\*(?!M?!)[^]*?\*\//y;
const QUOTED = /'(?:[^'\\]|\\[^])*'|"(?:[^"\\]|\\[^])*"|`[^`]*`/y;
/**
 * Matches commands of the `mariadb` client: `DELIMITER`, and the sandbox-mode comment with which dumps begin.
 */
const CLIENT_COMMAND = /delimiter[ \t]+(\S+).*|\/\*M?!999999\\-.*?\*\//iy;

/** Splits an SQL file into statements, as the `mariadb` client does. */
export function statementsIn(sql: string): readonly SourceStatement[] {
  const statements: SourceStatement[] = [];
  let delimiter = ';';
  let begin: number | null = null;
  let [line, counted] = [1, 0];
  let at = 0;
  const consume = (pattern: RegExp): RegExpExecArray | null => {
    pattern.lastIndex = at;
    const match = pattern.exec(sql);
    at += match?.[0].length ?? 0;
    return match;
  };
  const end = (): void => {
    if (begin === null) return;
    line += sql.slice(counted, begin).split('\n').length - 1;
    statements.push({ text: sql.slice(begin, at), line });
    [counted, begin] = [begin, null];
  };
  while (at < sql.length) {
    const command = begin === null ? consume(CLIENT_COMMAND) : null;
    delimiter = command?.[1] ?? delimiter;
    if (command !== null || consume(BLANK) !== null) continue;
    if (sql.startsWith(delimiter, at)) {
      end();
      at += delimiter.length;
    } else {
      begin ??= at;
      if (consume(QUOTED) === null) at += 1;
    }
  }
  end();
  return statements;
}
