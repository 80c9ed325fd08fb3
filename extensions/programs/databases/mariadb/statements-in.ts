import { MARIADB, tokenAt } from '../shared/sql-tokens.ts';

/** An SQL statement and its location in a file. */
export interface SourceStatement {
  readonly text: string;
  /** The 1-based line on which the statement begins. */
  readonly line: number;
}

const EXECUTABLE_COMMENT = /^\/\*M?!/;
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
  let isInExecutableComment = false;
  const end = (): void => {
    if (begin === null) return;
    line += sql.slice(counted, begin).split('\n').length - 1;
    statements.push({ text: sql.slice(begin, at), line });
    [counted, begin] = [begin, null];
  };
  while (at < sql.length) {
    CLIENT_COMMAND.lastIndex = at;
    const command = begin === null ? CLIENT_COMMAND.exec(sql) : null;
    if (command !== null) {
      delimiter = command[1] ?? delimiter;
      at = CLIENT_COMMAND.lastIndex;
    } else if (sql.startsWith(delimiter, at)) {
      end();
      at += delimiter.length;
    } else if (sql[at] === '*' && !isInExecutableComment) {
      // It closes no comment, and a delimiter such as `//` may follow it directly.
      begin ??= at;
      at += 1;
    } else {
      const { kind, text } = tokenAt(sql, at, MARIADB);
      const opensComment = kind === 'gap' && EXECUTABLE_COMMENT.test(text);
      isInExecutableComment = opensComment || (isInExecutableComment && text !== '*/');
      if (kind !== 'gap' || opensComment) begin ??= at;
      // A delimiter such as `$$` may follow a word directly, and is then a part of it.
      at += kind === 'word' && text.includes(delimiter) ? text.indexOf(delimiter) : text.length;
    }
  }
  end();
  return statements;
}
