import { touchedBy } from '../../../programs/databases/shared/touched-rows.ts';
import type { Operation } from './protocol.ts';

/**
 * Matches the statements that drivers and pools send on their own. They depend on whether a connection is
 * new, so they are not counted as calls.
 */
const HOUSEKEEPING =
  /^\s*(?:set\s(?!transaction|local|constraints)|show\s|pragma\s|discard\s|deallocate\s|select\s+(?:1(?:\s*\+\s*1)?(?:\s+as\s+\w+)?|version\(\).*|@@.*)\s*;?\s*$|;?\s*$)|\bpg_catalog\.pg_|\bpg_type\b|\binformation_schema\b/i;

/**
 * Caches the tables of each statement, because a statement of an ORM has thousands of characters and
 * experiments repeat it.
 */
const tablesByShape = new Map<string, Pick<Operation, 'reads' | 'writes'>>();
const MAX_CACHED_SHAPES = 5000;

/** Returns the name of a table without its schema and quotes, in lower case. */
export function plainTableName(name: string): string {
  return name.replace(/^.*\.|["`]/g, '').toLowerCase();
}

/** Describes an SQL statement as an operation. Returns null for a driver's own housekeeping. */
export function sqlOperation(statement: string): Operation | null {
  if (HOUSEKEEPING.test(statement)) return null;
  const text = statement.replace(/\s+/g, ' ').trim();
  const shape = text
    .replace(/'(?:[^']|'')*'|…|\bnull\b|-?\b\d[\w.]*|(?<=savepoint )\S+/gi, '?')
    .replace(/\?(?:, ?\?)+/g, '?')
    .toLowerCase();
  let tables = tablesByShape.get(shape);
  if (tables === undefined) {
    const { reads, changes } = touchedBy(text.replaceAll('`', '')).tables;
    tables = { reads: reads.map(plainTableName), writes: changes.map(plainTableName) };
    if (tablesByShape.size >= MAX_CACHED_SHAPES) tablesByShape.clear();
    tablesByShape.set(shape, tables);
  }
  return { text, shape, ...tables };
}
