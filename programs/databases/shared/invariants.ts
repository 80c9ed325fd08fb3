import { isDeepStrictEqual } from 'node:util';
import { propertyIdOf } from '../../../sim/index.ts';
import type { ProcessTypes, PropertyFamily } from '../../../sim/index.ts';
import { shorten } from '../../runtime/labels/short-text.ts';

/** The queries that properties run against a database after each commit. */
export interface Watched {
  /** The query whose rows are the node's state; null if it has none. */
  readonly state: string | null;
  /** For each invariant, the query that selects the rows that violate it. */
  readonly invariants: Readonly<Record<string, string>>;
}

/** A row of a database, as JSON. */
export type Row = Readonly<Record<string, unknown>>;

/** Violating rows that a report shows. */
export const MAX_SHOWN_ROWS = 3;

/** Why a query has no result at present. */
export interface Unavailable {
  readonly cause: 'locked' | 'missing';
  readonly message: string;
}

/** The result of an invariant's query. It is noted when it is first known, and whenever it changes. */
export interface InvariantNote {
  readonly kind: 'invariant';
  readonly sentence: string;
  /** The first violating rows. */
  readonly broken: readonly Row[];
  /** Set if the query could not run. */
  readonly unavailable?: Unavailable;
}

/** Whether a trace note is one. */
export function isInvariantNote(note: unknown): note is InvariantNote {
  return typeof note === 'object' && note !== null && 'kind' in note && note.kind === 'invariant';
}

/** The last result of each invariant of a database. */
export class InvariantResults {
  private readonly results = new Map<string, readonly Row[] | Unavailable>();

  /** Returns a note if the result differs from the last one. */
  update(sentence: string, result: readonly Row[] | Unavailable): readonly InvariantNote[] {
    if (isDeepStrictEqual(result, this.results.get(sentence))) return [];
    this.results.set(sentence, result);
    const found = 'cause' in result ? { broken: [], unavailable: result } : { broken: result };
    return [{ kind: 'invariant', sentence, ...found }];
  }
}

/** The property for one invariant of a database. */
export function invariant(sentence: string): PropertyFamily<ProcessTypes> {
  return invariantsProperty(sentence, (noted) => noted === sentence);
}

/** One property for the invariants of all databases, for a script, which adds its nodes during the run. */
export const databaseInvariants = invariantsProperty('database invariants hold', () => true);

function invariantsProperty(
  sentence: string,
  covers: (noted: string) => boolean,
): PropertyFamily<ProcessTypes> {
  const id = propertyIdOf(sentence);
  return {
    name: id,
    properties: [{ id, sentence, requirements: [], kind: 'always' }],
    monitor: (_view, report) => ({
      onNote(node, note) {
        if (!isInvariantNote(note) || !covers(note.sentence) || note.unavailable !== undefined) return;
        report.exercise(id);
        if (note.broken.length === 0) return;
        const seen = formatRows(note.broken);
        const message = note.sentence === sentence ? seen : `${note.sentence}: ${seen}`;
        report.violate(id, { node, others: [], message, expected: note.sentence, seen });
      },
    }),
  };
}

/** `id 'lamp', stock -1` */
export function formatRows(rows: readonly Row[]): string {
  const formatValue = (value: unknown): string =>
    typeof value === 'string' ? `'${value}'` : JSON.stringify(value ?? null);
  return shorten(
    rows
      .map((row) =>
        Object.entries(row)
          .map(([name, value]) => `${name} ${formatValue(value)}`)
          .join(', '),
      )
      .join('; '),
  );
}
