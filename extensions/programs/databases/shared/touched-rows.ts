/** The tables and rows that a statement reads and changes, as far as its text reveals. */
export interface TouchedData {
  readonly tables: ReadWriteSet;
  /**
   * The tables with their known column values: `items where id = 'lamp'`. These are used to match readers
   * with writers.
   */
  readonly rows: ReadWriteSet;
}

interface ReadWriteSet {
  readonly reads: readonly string[];
  readonly changes: readonly string[];
}

const CHANGED =
  /(?:\binsert\s+into|\bdelete\s+from|\bmerge\s+into|\b(?:alter|drop)\s+table(?:\s+if\s+exists)?|\brename\s+table|\bcreate\s+(?:unique\s+)?index\s+(?:\w+\s+){0,5}?on|\btruncate(?:\s+table)?|\bcopy(?=\s+[\w.]+\s*(?:\([^)]*\)\s*)?from\b)|(?<!\b(?:for|key|do)\s+)\bupdate)\s+(?:only\s+)?([\w.]+)/g;
const READ =
  /(?:(?<!\bdelete\s+)\b(?:from(?!\s+stdin\b)|join)|\bcopy(?=\s+[\w.]+\s*(?:\([^)]*\)\s*)?to\b))\s+(?:only\s+)?([\w.]+)/g;

/**
 * Matches MariaDB's modifiers between a verb and its table, as in `insert ignore into`. They do not affect
 * which rows are touched.
 */
const MODIFIERS =
  /\b(insert|replace|update|delete)(?:\s+(?:ignore|low_priority|high_priority|delayed|quick)(?!\w|\s+set\b))+/g;

/**
 * Matches a literal value. String literals have been replaced by their index in a list, because they can
 * contain any text.
 */
const VALUE = /^(?:'\d+'|-?\d+)(?=$|::)/;
const EQUAL = /(?<![\w.])(?:(\w+)\.)?(\w+)\s*=\s*('\d+'|-?\d+)(?![\w.]|\s*[-+*/|])/g;

/** Returns the tables and rows that a statement reads and changes. */
export function touchedBy(statement: string): TouchedData {
  const texts: string[] = [];
  const text = statement
    .replace(/(?:'[^']*')+/g, (value) => `'${texts.push(value) - 1}'`)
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

/** Returns the columns that an update assigns, whose old values therefore differ. */
function changedColumns(text: string): ReadonlySet<string> {
  const [, changes = ''] = /\bset\s+(.*?)(?:\bwhere\b|$)/s.exec(text) ?? [];
  return new Set(Array.from(changes.matchAll(/(\w+)\s*=/g), ([, column = '']) => column));
}

/** Returns the literal column values of a single inserted row, or none if several rows are inserted. */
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

/**
 * Splits a comma-separated list up to its closing parenthesis, and returns the items and the remaining text.
 */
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

/**
 * Returns the column values that a WHERE clause requires of a table's rows, if the clause is a plain
 * conjunction.
 */
function whereFields(table: string, text: string, { reads, changes }: ReadWriteSet): readonly Field[] {
  const [, condition, ...others] = text.split(/\bwhere\b/);
  const isPlain = others.length === 0 && !/\b(?:or|not|select|case)\b/.test(condition ?? '');
  if (condition === undefined || !isPlain || /\binsert\s+into\s+\S+[^]*\bvalues\b/.test(text)) return [];
  // In a self-join, the conditions refer to different rows.
  if ([...text.matchAll(new RegExp(`\\b(?:from|join|update)\\s+${table}(?![\\w.])`, 'g'))].length > 1)
    return [];
  const isAlone = new Set([...reads, ...changes]).size === 1;
  const alias = new RegExp(`(?<![\\w.])${table}\\s+(?:as\\s+)?(\\w+)`).exec(text)?.[1];
  return Array.from(condition.matchAll(EQUAL)).flatMap(([, of, column = '', value = '']): Field[] =>
    (of === undefined ? isAlone : of === table || of === alias) ? [[column, value]] : [],
  );
}
