import type { Call } from '../lab/actor.ts';
import type { Outcome } from '../lab/trial.ts';
import { plainTableName } from '../protocols/sql.ts';
import type { TableChange } from '../state/stores.ts';

/** The tables, and the servers without tables, that a request uses. */
export type Footprint = Pick<Call, 'reads' | 'writes'>;

/** The name that calls have for a table. */
export function resourceOf({ table, kind }: Pick<TableChange, 'table' | 'kind'>): string {
  return kind === 'sql' ? plainTableName(table) : table.slice(0, table.indexOf('.'));
}

/** `changes` adds what cascades and triggers write. */
export function footprintOf(calls: readonly Call[], changes: Outcome['changes']): Footprint {
  return {
    reads: [...new Set(calls.flatMap(({ reads }) => reads))],
    writes: [...new Set([...calls.flatMap(({ writes }) => writes), ...changes.map(resourceOf)])],
  };
}

/** What one of the two writes, and the other reads or writes. */
export function conflicts(one: Footprint, other: Footprint): readonly string[] {
  const writesUsedBy = (a: Footprint, b: Footprint): string[] =>
    a.writes.filter((name) => b.reads.includes(name) || b.writes.includes(name));
  return [...new Set([...writesUsedBy(one, other), ...writesUsedBy(other, one)])];
}

/** Whether a call makes a change lasting. */
export function isCommit({ text, writes, isInTransaction, isError }: Call): boolean {
  return !isInTransaction && !isError && (writes.length > 0 || /^(?:commit|end)\b/i.test(text));
}
