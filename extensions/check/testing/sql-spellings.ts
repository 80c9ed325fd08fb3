import * as fc from 'fast-check';

export type SqlDialect = 'postgres' | 'mariadb';

/** Texts that look like the statements that `check` classifies or rewrites. */
export const MISLEADING_TEXT = fc
  .array(
    fc.constantFrom(
      ...`shop|; drop database shop; | shop.items |datname = 'shop'|table_schema = 'shop'|information_schema|pg_type|; commit|'|"|\\|\`|-- |/*|$$|$1|ü`.split(
        '|',
      ),
    ),
    { maxLength: 4 },
  )
  .map((parts) => parts.join(''));

/** The ways to write a string. */
export function literalsOf(dialect: SqlDialect, text: string): fc.Arbitrary<string> {
  const escaped = text.replace(/['"\\]/g, '\\$&');
  return dialect === 'postgres'
    ? fc.constantFrom(
        `'${text.replaceAll("'", "''")}'`,
        `E'${escaped}'`,
        `$t${text.length}$${text}$t${text.length}$`,
      )
    : fc.constantFrom(`'${escaped}'`, `"${escaped}"`, `'${text.replace(/['\\]/g, '$&$&')}'`);
}

/**
 * Generates equivalent spellings of a statement whose tokens are separated by spaces. In the template, `:name` is a name,
 * `'text'` is that string with `~` for a space, `TEXT` is any string, and `a|b` is either token.
 */
export function spellingsOf(dialect: SqlDialect, template: string): fc.Arbitrary<string> {
  const isPostgres = dialect === 'postgres';
  const gap = fc.constantFrom(
    ' ',
    ' ',
    '\n\t',
    " /* it's; */",
    ' -- use shop; "\n',
    isPostgres ? " /* /* */ ' */" : " # it's\n",
  );
  const spell = (token: string): fc.Arbitrary<string> => {
    if (token === 'TEXT') return MISLEADING_TEXT.chain((text) => literalsOf(dialect, text));
    if (token.startsWith("'")) return literalsOf(dialect, token.slice(1, -1).replaceAll('~', ' '));
    const name = token.slice(1);
    if (token.startsWith(':'))
      return fc.constantFrom(
        name,
        ...(isPostgres ? [`"${name}"`, name.toUpperCase(), `U&"${name}"`] : [`\`${name}\``]),
      );
    return fc.constantFrom(
      token,
      token.toUpperCase(),
      isPostgres || !/^[a-z]+$/.test(token) ? token : `/*!40000 ${token}*/`,
    );
  };
  const tokens = template.split(' ').flatMap((choices) => [gap, fc.oneof(...choices.split('|').map(spell))]);
  return fc.tuple(...tokens).map((parts) => parts.join(''));
}
