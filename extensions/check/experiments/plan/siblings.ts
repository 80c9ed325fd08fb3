import { unescape } from 'node:querystring';
import { SEQUENCES } from '../flow/step.ts';
import type { Snapshot, StepRequest } from '../flow/step.ts';
import type { Footprint } from '../probes/footprint.ts';
import type { Subject } from '../probes/probe.ts';
import { plainTableName } from '../../../programs/calls/protocols/sql.ts';
import { segmentsOf } from './routes.ts';

const MAX_SIBLINGS = 2;
/** Only this many values of a request, and rows of a table, are examined. */
const MAX_REFERENCES = 20;
const MAX_ROWS = 1000;
const KEY_COLUMN = /^(?:_?id|uuid|slug|code|key|sku|number|name|username|email|handle)$/i;
const ID_NAME = /(?:^id|_id|Id|ID)$/;
const FIELD = /"(\w+)":\s?(?:(\d+)(?![\d.eE])|"([^"\\]{1,200})")/g;

/** A row whose values are all text. */
type TextRow = Readonly<Record<string, string>>;

/** A value in a request that may be the key of a row. */
interface Reference {
  readonly value: string;
  /** The words that may name its table, such as `guestId`. */
  readonly names: readonly string[];
  /** Whether it counts only for a table that it names, because it may just as well be an amount. */
  readonly needsName: boolean;
  /** Returns the request with another key in its place, or null if that key does not fit there. */
  replaced(this: void, key: string): StepRequest | null;
}

/**
 * Returns variants of a request that name another row of the same table, as a second guest does who wants the last seat.
 * The tests may have no such request, although their data have the row.
 */
export function siblingsOf(
  subject: Subject,
  state: Snapshot,
  { reads, writes }: Footprint,
): readonly StepRequest[] {
  const tables = tablesIn(state);
  const used = [...new Set([...writes, ...reads])].flatMap((name) =>
    tables.filter((table) => table.name === name),
  );
  return referencesIn(subject)
    .flatMap(({ value, names, needsName, replaced }) => {
      const named = tables.filter(({ name }) => names.some((each) => stemOf(each) === stemOf(name)));
      for (const { text } of needsName ? named : [...named, ...used]) {
        const siblings = text.includes(value) ? siblingKeys(rowsIn(text), value) : null;
        if (siblings !== null) return siblings.slice(0, 1).flatMap((key) => replaced(key) ?? []);
      }
      return [];
    })
    .slice(0, MAX_SIBLINGS);
}

function tablesIn(state: Snapshot): readonly { readonly name: string; readonly text: string }[] {
  return Object.values(state)
    .flatMap((each) => Object.entries(each))
    .filter(([name]) => name !== SEQUENCES)
    .map(([name, text]) => ({ name: plainTableName(name), text }));
}

/** The fields of the body come first, and then the path from its end, because a path begins with what requests share. */
function referencesIn({ route, declaredRoute, request }: Subject): readonly Reference[] {
  const { path, body } = request;
  const segments = segmentsOf(path);
  const patterns = [route, declaredRoute ?? ''].map((name) => segmentsOf(name.split(' ')[1] ?? ''));
  const inPath = segments.flatMap((segment, at): Reference[] => {
    const parameters = patterns.flatMap((pattern) =>
      pattern[at]?.startsWith(':') === true ? pattern[at] : [],
    );
    const replaced = (key: string): StepRequest => ({
      ...request,
      path: segments.with(at, encodeURIComponent(key)).join('/') + path.replace(/^[^?]*/, ''),
    });
    const names = [segments[at - 1] ?? '', ...parameters];
    return parameters.length === 0 ? [] : [{ value: unescape(segment), names, needsName: false, replaced }];
  });
  const inBody = [...body.matchAll(FIELD)].slice(0, MAX_REFERENCES).map((match): Reference => {
    const [field, name = '', number, text = ''] = match;
    const replaced = (key: string): StepRequest | null => {
      if (number !== undefined && !/^\d+$/.test(key)) return null;
      const value = number === undefined ? Buffer.from(JSON.stringify(key)).toString('latin1') : key;
      return {
        ...request,
        body: `${body.slice(0, match.index)}"${name}":${value}${body.slice(match.index + field.length)}`,
      };
    };
    const value = number ?? Buffer.from(text, 'latin1').toString();
    return { value, names: [name], needsName: number !== undefined && !ID_NAME.test(name), replaced };
  });
  return [...inBody, ...inPath.reverse()];
}

/** Gives `guestId`, `guest_id` and `guests` the same form. */
function stemOf(name: string): string {
  return name
    .replace(ID_NAME, '')
    .toLowerCase()
    .replace(/[^a-z]/g, '')
    .replace(/(?:ies|es|[sey])$/, '');
}

/** Returns the keys of the other rows, the most similar first, or null if no row has this key. */
function siblingKeys(rows: readonly TextRow[], key: string): readonly string[] | null {
  for (const column of Object.keys(rows[0] ?? {}).filter((name) => KEY_COLUMN.test(name))) {
    const [own, second] = rows.filter((row) => row[column] === key);
    if (own === undefined || second !== undefined) continue;
    const similarity = (row: TextRow): number =>
      Object.keys(own).filter((name) => own[name] === row[name]).length;
    return rows
      .slice(0, MAX_ROWS)
      .filter((row) => row !== own)
      .sort((a, b) => similarity(b) - similarity(a))
      .flatMap((row) => row[column] ?? []);
  }
  return null;
}

/** Reads a table of a snapshot. PostgreSQL has its rows under `text`, and MongoDB wraps ids and numbers in objects. */
function rowsIn(table: string): readonly TextRow[] {
  const parsed: unknown = JSON.parse(table);
  const rows: unknown = Array.isArray(parsed) ? parsed : Reflect.get(Object(parsed) as object, 'text');
  const textOf = (value: unknown): string => {
    const [[wrapper = '', inner] = []] = typeof value === 'object' ? Object.entries(value ?? {}) : [];
    if (wrapper.startsWith('$')) return textOf(inner);
    return typeof value === 'string' ? value : JSON.stringify(value);
  };
  return (Array.isArray(rows) ? (rows as unknown[]) : []).map((row) =>
    Object.fromEntries(
      Object.entries(Object(row) as object).flatMap(([name, value]) =>
        value === null ? [] : [[name, textOf(value)]],
      ),
    ),
  );
}
