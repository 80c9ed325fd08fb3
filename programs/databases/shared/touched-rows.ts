/** What a statement reads and changes, as far as its text tells. */
export interface Touched {
  readonly tables: Uses;
  /** With what it says of single columns: `items where id = 'lamp'`. By these, who reads is matched with who has changed it. */
  readonly rows: Uses;
}

interface Uses {
  readonly reads: readonly string[];
  readonly changes: readonly string[];
}

const CHANGED =
  /(?:\binsert\s+into|\bdelete\s+from|\bmerge\s+into|\b(?:alter|drop)\s+table(?:\s+if\s+exists)?|\brename\s+table|\bcreate\s+(?:unique\s+)?index\s+(?:\w+\s+){0,5}?on|\btruncate(?:\s+table)?|\bcopy(?=\s+[\w.]+\s*(?:\([^)]*\)\s*)?from\b)|(?<!\b(?:for|key|do)\s+)\bupdate)\s+(?:only\s+)?([\w.]+)/g;
const READ =
  /(?:(?<!\bdelete\s+)\b(?:from(?!\s+stdin\b)|join)|\bcopy(?=\s+[\w.]+\s*(?:\([^)]*\)\s*)?to\b))\s+(?:only\s+)?([\w.]+)/g;

/** MariaDB has words between a verb and its table, which say nothing of the rows: `insert ignore into`. */
const MODIFIERS =
  /\b(insert|replace|update|delete)(?:\s+(?:ignore|low_priority|high_priority|delayed|quick)(?!\w|\s+set\b))+/g;

/** A text stands for its place in the list of them: it can say anything. */
const VALUE = /^(?:'\d+'|-?\d+)(?=$|::)/;
const EQUAL = /(?<![\w.])(?:(\w+)\.)?(\w+)\s*=\s*('\d+'|-?\d+)(?![\w.]|\s*[-+*/|])/g;

/** See {@link Touched}. */
export function touchedBy(statement: string): Touched {
  const texts: string[] = [];
  const text = statement
    .replace(/'(?:[^']|'')*'/g, (value) => `'${texts.push(value) - 1}'`)
    .toLowerCase()
    .replaceAll('"', '')
    .replace(MODIFIERS, '$1')
    .replace(/\breplace(?=\s+into\b)/g, 'insert');
  const tablesMatching = (pattern: RegExp): string[] => [
    ...new Set(Array.from(text.matchAll(pattern), ([, name = '']) => name)),
  ];
  const tables = { reads: tablesMatching(READ), changes: tablesMatching(CHANGED) };
  const set = changedColumns(text);
  const rowsOf = (table: string): string => {
    const known = [...insertedFields(table, text), ...whereFields(table, text, tables)];
    const fields = known
      .filter(([column]) => !set.has(column))
      .map(
        ([column, value]) => `${column} = ${value.replace(/'(\d+)'/, (_all, at) => texts[Number(at)] ?? '')}`,
      );
    return fields.length === 0 ? table : `${table} where ${fields.join(' and ')}`;
  };
  return { tables, rows: { reads: tables.reads.map(rowsOf), changes: tables.changes.map(rowsOf) } };
}

type Field = readonly [column: string, value: string];

/** The columns that an update gives new values: the rows had others before. */
function changedColumns(text: string): ReadonlySet<string> {
  const [, changes = ''] = /\bset\s+(.*?)(?:\bwhere\b|$)/s.exec(text) ?? [];
  return new Set(Array.from(changes.matchAll(/(\w+)\s*=/g), ([, column = '']) => column));
}

/** The columns of a new row; of several, nothing is known. */
function insertedFields(table: string, text: string): readonly Field[] {
  const begin = /\binsert\s+into\s+([\w.]+)\s*\(([^()]*)\)\s*values\s*\(/.exec(text);
  if (begin?.[1] !== table) return [];
  const { items, rest } = splitList(text.slice(begin.index + begin[0].length));
  if (/^\s*,/.test(rest)) return [];
  return (begin[2] ?? '').split(',').flatMap((column, at): Field[] => {
    const [value] = VALUE.exec(items[at]?.trim() ?? '') ?? [];
    return value === undefined ? [] : [[column.trim(), value]];
  });
}

/** What stands between commas up to the end of a parenthesis, and what follows. */
function splitList(text: string): { readonly items: readonly string[]; readonly rest: string } {
  const items = [''];
  let depth = 0;
  for (let at = 0; at < text.length; at += 1) {
    const each = text[at] ?? '';
    if (each === ')' && depth === 0) return { items, rest: text.slice(at + 1) };
    if (each === ',' && depth === 0) items.push('');
    else items.push(`${items.pop() ?? ''}${each}`);
    depth += Number(each === '(') - Number(each === ')');
  }
  return { items, rest: '' };
}

/** What a condition says of the rows of a table, if all of it has to be true. */
function whereFields(table: string, text: string, { reads, changes }: Uses): readonly Field[] {
  const [, condition, ...others] = text.split(/\bwhere\b/);
  const isPlain = others.length === 0 && !/\b(?:or|not|select|case)\b/.test(condition ?? '');
  if (condition === undefined || !isPlain || /\binsert\s+into\s+\S+[^]*\bvalues\b/.test(text)) return [];
  // Rows of one table that a statement joins are not the same.
  if ([...text.matchAll(new RegExp(`\\b(?:from|join|update)\\s+${table}(?![\\w.])`, 'g'))].length > 1)
    return [];
  const isAlone = new Set([...reads, ...changes]).size === 1;
  const alias = new RegExp(`(?<![\\w.])${table}\\s+(?:as\\s+)?(\\w+)`).exec(text)?.[1];
  return Array.from(condition.matchAll(EQUAL)).flatMap(([, of, column = '', value = '']): Field[] =>
    (of === undefined ? isAlone : of === table || of === alias) ? [[column, value]] : [],
  );
}
