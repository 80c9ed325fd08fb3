import type { Call } from '../lab/actor.ts';
import type { Outcome } from '../lab/experiment.ts';
import { plainTableName } from '../../../programs/calls/protocols/sql.ts';
import type { TableChange } from '../state/stores.ts';

/**
 * The tables that a request reads and writes. Redis and mocks count as one table, which has the name of their
 * node.
 */
export interface Footprint extends Pick<Call, 'reads' | 'writes'> {
  /** Those of `writes` into which it only inserts, without reading them. */
  readonly appends?: readonly string[];
}

/** Returns the name under which a changed table appears in the reads and writes of calls. */
export function resourceOf({ table, kind }: Pick<TableChange, 'table' | 'kind'>): string {
  return kind === 'sql' ? plainTableName(table) : table.slice(0, table.indexOf('.'));
}

/**
 * Returns the footprint of a request's calls. `changes` adds the tables that cascades and triggers have
 * written.
 */
export function footprintOf(calls: readonly Call[], changes: Outcome['changes']): Footprint {
  const reads = [...new Set(calls.flatMap((call) => call.reads))];
  const writes = [...new Set([...calls.flatMap((call) => call.writes), ...changes.map(resourceOf)])];
  const isAppend = (table: string): boolean =>
    !reads.includes(table) &&
    calls.every(({ onlyInserts, writes: own }) => !own.includes(table) || onlyInserts === true) &&
    changes.every((change) => resourceOf(change) !== table || change.removed.length === 0);
  return { reads, writes, appends: writes.filter(isAppend) };
}

/** What one of the two writes, and the other reads or writes. Two plain inserts into the same table do not conflict. */
export function conflicts(one: Footprint, other: Footprint): readonly string[] {
  const writesUsedBy = (a: Footprint, b: Footprint): string[] =>
    a.writes.filter((name) => b.reads.includes(name) || b.writes.includes(name));
  const bothAppend = (name: string): boolean => [one, other].every(({ appends }) => appends?.includes(name));
  return [...new Set([...writesUsedBy(one, other), ...writesUsedBy(other, one)])].filter(
    (name) => !bothAppend(name),
  );
}

/** Whether a call makes a change durable: it is a commit, or a write outside a transaction. */
export function isCommit({ ends, writes, isInTransaction, isError }: Call): boolean {
  return !isInTransaction && !isError && (writes.length > 0 || ends === 'commit');
}
