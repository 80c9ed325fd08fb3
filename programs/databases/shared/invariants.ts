import { propertyIdOf } from '../../../sim/index.ts';
import type { ProcessTypes, PropertyFamily } from '../../../sim/index.ts';
import { short } from '../../runtime/labels/short-text.ts';

/** The queries that properties run against a database after each commit. */
export interface Watched {
  /** The query whose rows are the node's state; null if it has none. */
  readonly state: string | null;
  /** For each invariant, the query that selects the rows that violate it. */
  readonly invariants: Readonly<Record<string, string>>;
}

/** A row of a database, as JSON. */
export type Row = Readonly<Record<string, unknown>>;

/** Whether something holds in a database that must: noted when that is first known, and when it changes. */
export interface InvariantNote {
  readonly kind: 'invariant';
  readonly sentence: string;
  /** Some of the rows that break it; none: it holds. */
  readonly broken: readonly Row[];
}

function isInvariantNote(note: unknown): note is InvariantNote {
  return typeof note === 'object' && note !== null && 'kind' in note && note.kind === 'invariant';
}

/** The property that what a sentence says holds in a database, as far as that is committed. */
export function invariant(sentence: string): PropertyFamily<ProcessTypes> {
  const id = propertyIdOf(sentence);
  return {
    name: id,
    properties: [{ id, sentence, requirements: [], kind: 'always' }],
    monitor: (_view, report) => ({
      onNote(node, note) {
        if (!isInvariantNote(note) || note.sentence !== sentence) return;
        report.exercise(id);
        if (note.broken.length === 0) return;
        const seen = formatRows(note.broken);
        report.violate(id, { node, others: [], message: seen, expected: sentence, seen });
      },
    }),
  };
}

/** `id 'lamp', stock -1` */
export function formatRows(rows: readonly Row[]): string {
  const words = (value: unknown): string =>
    typeof value === 'string' ? `'${value}'` : JSON.stringify(value ?? null);
  return short(
    rows
      .map((row) =>
        Object.entries(row)
          .map(([name, value]) => `${name} ${words(value)}`)
          .join(', '),
      )
      .join('; '),
  );
}
