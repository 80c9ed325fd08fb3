import { isDeepStrictEqual } from 'node:util';
import { defineExcuse, propertyIdOf } from '../../../../sim/index.ts';
import type { ProcessTypes, PropertyFamily } from '../../../../sim/index.ts';
import { shorten } from '../../runtime/labels/short-text.ts';
import { programOf } from '../../runtime/program-states.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { emptyTablesIn } from './empty-tables.ts';

/** The queries that properties run against a database after each commit. */
export interface WatchedQueries {
  /** The query whose rows are the node's state, or null if there is none. */
  readonly state: string | null;
  /** For each invariant, the query that selects the rows that violate it. */
  readonly invariants: Readonly<Record<string, string>>;
}

/** A row of a database, as JSON. */
export type Row = Readonly<Record<string, unknown>>;

/** The maximum number of violating rows that a report shows. */
export const MAX_SHOWN_ROWS = 3;

/** The reason why a query currently has no result: a table is locked or missing. */
export interface UnavailableResult {
  readonly cause: 'locked' | 'missing';
  readonly message: string;
}

/**
 * A trace note with the result of an invariant's query. It is emitted for the first result, and for every
 * change.
 */
export interface InvariantNote {
  readonly kind: 'invariant';
  readonly sentence: string;
  /** The first violating rows. */
  readonly broken: readonly Row[];
  /** The reason why the invariant's query could not run. It is absent if the query ran. */
  readonly unavailable?: UnavailableResult;
}

/** Whether a trace note is an {@link InvariantNote}. */
export function isInvariantNote(note: unknown): note is InvariantNote {
  return typeof note === 'object' && note !== null && 'kind' in note && note.kind === 'invariant';
}

/** By the node list of a world: how often each invariant's query has confirmed its last result, which needs no note. */
const confirmations = new WeakMap<readonly string[], Map<string, number>>();

/** The last result of each invariant of a database. */
export class InvariantResults {
  private readonly results = new Map<string, readonly Row[] | UnavailableResult>();
  /** The sentence of each confirmation that is not in its run's count yet. */
  private readonly confirmed: string[] = [];

  /** Stores an invariant's result, and returns a note if it differs from the previous one. */
  update(sentence: string, result: readonly Row[] | UnavailableResult): readonly InvariantNote[] {
    if (isDeepStrictEqual(result, this.results.get(sentence))) {
      if (!('cause' in result)) this.confirmed.push(sentence);
      return [];
    }
    this.results.set(sentence, result);
    const found = 'cause' in result ? { broken: [], unavailable: result } : { broken: result };
    return [{ kind: 'invariant', sentence, ...found }];
  }

  /** Adds the confirmations so far to the count of the server's run. */
  record({ kernel }: RunningProgram): void {
    const counts = confirmations.getOrInsert(kernel.nodes, new Map<string, number>());
    for (const sentence of this.confirmed.splice(0)) counts.set(sentence, (counts.get(sentence) ?? 0) + 1);
  }
}

/** The final contents of the database are unchecked. */
export const QUERY_FAILS = defineExcuse({
  effect: 'undecided',
  cause: 'because its query could not run at the end',
  remedy: 'To decide it, correct the query, or give the system a longer `recovery` if a table is locked.',
});

/** Returns the property for the database invariant with the given description. */
export function invariant(sentence: string): PropertyFamily<ProcessTypes> {
  return invariantsProperty(sentence, (description) => description === sentence);
}

/**
 * A single property that covers the invariants of all databases. Scripts need it, because they add their
 * nodes during the run.
 */
export const databaseInvariants = invariantsProperty('database invariants hold', () => true);

function invariantsProperty(
  sentence: string,
  covers: (description: string) => boolean,
): PropertyFamily<ProcessTypes> {
  const id = propertyIdOf(sentence);
  return {
    name: id,
    properties: [{ id, sentence, requirements: [], kind: 'always' }],
    monitor(view, report) {
      /** Why a query has no result at the moment, by node and invariant. */
      const unavailable = new Map<string, string>();
      let server: RunningProgram | undefined;
      return {
        onNote(node, note) {
          if (!isInvariantNote(note) || !covers(note.sentence)) return;
          server ??= programOf(view.state(node));
          const key = `${node} ${note.sentence}`;
          if (note.unavailable !== undefined) return void unavailable.set(key, note.unavailable.message);
          unavailable.delete(key);
          report.exercise(id);
          if (note.broken.length === 0) return;
          const seen = formatRows(note.broken);
          const message = note.sentence === sentence ? seen : `${note.sentence}: ${seen}`;
          report.violate(id, { node, others: [], message, expected: note.sentence, seen });
        },
        onEnd() {
          for (const [each, times] of (server && confirmations.get(server.kernel.nodes)) ?? [])
            if (covers(each)) report.exercise(id, times);
          for (const message of unavailable.values()) report.excuse?.(id, QUERY_FAILS, message);
          const covered = [...(server === undefined ? [] : emptyTablesIn(server))].filter(([each]) =>
            covers(each),
          );
          if (covered.length === 0 || covered.some(([, tables]) => tables.length === 0)) return;
          const names = [...new Set(covered.flatMap(([, tables]) => tables))].join(' and ');
          report.couldNotFail?.(id, `because ${names} never had a row: send a request that adds one`);
        },
      };
    },
  };
}

/** Formats rows for a report: `id 'lamp', stock -1`. */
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
