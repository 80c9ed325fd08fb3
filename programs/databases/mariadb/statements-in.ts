/** A statement of a file. */
export interface WrittenStatement {
  readonly text: string;
  /** Where it begins, from 1. */
  readonly line: number;
}

/** Comments, except those that the server carries out: `/*!40101 … `. */
const BLANK = /\s+|(?:--(?=\s|$)|#).*|\/\*(?!M?!)[^]*?\*\//y;
const QUOTED = /'(?:[^'\\]|\\[^])*'|"(?:[^"\\]|\\[^])*"|`[^`]*`/y;
/** Commands of the client `mariadb`, and not of the server. Its dumps begin with the second. */
const CLIENT_COMMAND = /delimiter[ \t]+(\S+).*|\/\*M?!999999\\-.*?\*\//iy;

/** The statements of a file, as the client `mariadb` finds them. */
export function statementsIn(sql: string): readonly WrittenStatement[] {
  const statements: WrittenStatement[] = [];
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
