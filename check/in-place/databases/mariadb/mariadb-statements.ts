import { replaceAsync } from '../replace-async.ts';

/** Maps the names of databases to those of their copies. */
export interface DatabaseNames {
  /** Returns the name of the copy, which is made if the original exists. The server's own databases keep their names. */
  copyOf(name: string): Promise<string>;
  /** Whether there is an original or a copy of this name. */
  exists(name: string): boolean;
  /** Whether an original has a table or a routine of this name. */
  contains(name: string, object: string): boolean;
}

const name = (group: string): string =>
  String.raw`(?<${group}>\x60(?:[^\x60]|\x60\x60)+\x60|[\w$\x80-\xff]+)`;
/** The server runs the text of a comment that begins with `/*!` or `/*M!`, so that does not count as a comment. */
const COMMENT = String.raw`(?:#|--(?=\s))[^\n]*(?![^\n])|/\*(?!M?!)(?:(?!\*/)[^])*\*/`;
const GAP = String.raw`(?:\s|${COMMENT}|/\*M?!\d*|\*/)+`;
/** `USE` is a reserved word, whose only other meaning is an index hint. */
const USE = String.raw`(?<![.@])use(?!${GAP}(?:index|key)\b)`;
const BEFORE_OBJECT =
  'from|join|into|update|table|tables|exists|references|view|trigger|procedure|function|event|sequence|call|truncate|to|like';
/**
 * Matches one token of a statement. The alternatives are, in order: a comparison with a database name, a string or a
 * comment, a clause that names a database, a qualified name, and any other identifier.
 */
const TOKEN = new RegExp(
  [
    String.raw`(?<column>\x60?\b\w*schema(?:_name)?\x60?\s*=\s*|\bshow\s+(?:databases|schemas)\s+like\s+)['"](?<literal>[^'"\\]*)['"]`,
    String.raw`'(?:[^'\\]|\\[^]|'')*'|"(?:[^"\\]|\\[^]|"")*"|${COMMENT}`,
    String.raw`(?<verb>(?:${USE}|\b(?:create(?:\s+or\s+replace)?|drop|alter)${GAP}(?:database|schema)(?:${GAP}if${GAP}(?:not${GAP})?exists)?|\bshow\s+(?:full\s+)?(?:tables|table\s+status|triggers)\s+(?:from|in))(?:${GAP}|(?=\x60)))${name('database')}`,
    String.raw`(?<keyword>\b(?:${BEFORE_OBJECT})\s+)?${name('qualifier')}(?=\s*\.\s*${name('object')}(?<third>\s*\.)?)`,
    String.raw`\x60(?:[^\x60]|\x60\x60)*\x60|[\w$\x80-\xff]+`,
  ].join('|'),
  'gi',
);

/** Removes the backticks from an identifier, and decodes it as UTF-8. `text` has one character for each byte. */
const unquote = (text: string): string =>
  Buffer.from(text.startsWith('`') ? text.slice(1, -1).replaceAll('``', '`') : text, 'latin1').toString();

/**
 * Rewrites a statement, given with one character for each byte, so that it affects only copies. In `shop.orders`, `shop`
 * may also be a table. It is a database if the syntax says so, or if the statement could otherwise reach an original.
 */
export function rewriteStatement(statement: string, names: DatabaseNames): Promise<string> {
  return replaceAsync(
    statement,
    TOKEN,
    async ({ column, literal, verb, database, keyword = '', qualifier, object = '', third }, whole) => {
      if (literal !== undefined)
        return names.exists(unquote(literal)) ? `${column}'${await names.copyOf(unquote(literal))}'` : whole;
      // ALTER DATABASE may leave out the name.
      if (database !== undefined)
        return /^(?:default|character|charset|collate)$/i.test(database)
          ? whole
          : `${verb?.replace(/ +$/, '')} \`${await names.copyOf(unquote(database))}\``;
      if (qualifier === undefined || !names.exists(unquote(qualifier))) return whole;
      const isDatabase =
        keyword !== '' || third !== undefined || names.contains(unquote(qualifier), unquote(object));
      return isDatabase ? `${keyword}\`${await names.copyOf(unquote(qualifier))}\`` : whole;
    },
  );
}
