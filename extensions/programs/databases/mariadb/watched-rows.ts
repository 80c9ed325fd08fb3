import { ProgramError } from '../../../../platform/programs/program-error.ts';
import { EmptyTables } from '../shared/empty-tables.ts';
import { tablesOf } from '../shared/invariant-queries.ts';
import { MARIADB } from '../shared/sql-tokens.ts';
import { InvariantResults, MAX_SHOWN_ROWS } from '../shared/invariants.ts';
import type { InvariantNote, Row, UnavailableResult, WatchedQueries } from '../shared/invariants.ts';
import type { AdminSession } from './admin-session.ts';
import { rowsOf } from './protocol.ts';

const ER_NO_SUCH_TABLE = 1146;
const ER_LOCK_WAIT_TIMEOUT = 1205;

/** Runs the queries of `state` and `invariants` in the simulator's own session. */
export class WatchedRows {
  /** The latest result of the `state` query, or undefined if there is none yet. */
  rows: readonly Row[] | undefined = undefined;
  /** The `state` query with the reason why it has last failed, if it has. Null until it has been run. */
  stateOutcome: readonly [query: string, problem: string | null] | null = null;
  readonly emptyTables: EmptyTables;
  private readonly watched: WatchedQueries;
  readonly results = new InvariantResults();

  constructor(watched: WatchedQueries) {
    this.watched = watched;
    this.emptyTables = new EmptyTables(watched.invariants, (query) => tablesOf(query, MARIADB));
  }

  /**
   * Updates the state, and returns a note for each invariant whose result has changed.
   *
   * @throws {ProgramError} if the server rejects a query
   */
  async check(session: AdminSession): Promise<readonly InvariantNote[]> {
    const { state, invariants } = this.watched;
    const rows = state === null ? undefined : await select(session, state);
    if (rows !== undefined) this.stateOutcome = [state ?? '', 'cause' in rows ? rows.message : null];
    if (rows !== undefined && !('cause' in rows)) this.rows = rows;
    const notes: InvariantNote[] = [];
    for (const [description, query] of Object.entries(invariants)) {
      const result = await select(session, query);
      notes.push(
        ...this.results.update(description, 'cause' in result ? result : result.slice(0, MAX_SHOWN_ROWS)),
      );
    }
    const firstRowOf = async (query: string): Promise<Row | undefined> => {
      await session.send(query);
      const response = session.takeResponse();
      return response?.kind === 'rows' ? rowsOf(response)[0] : undefined;
    };
    await this.emptyTables.update({
      hasRows: async (table) => (await firstRowOf(`select 1 from ${table} limit 1`)) !== undefined,
      async definitionOf(table) {
        const row = await firstRowOf(`show create table ${table}`);
        if (row === undefined) return null;
        const view = row['Create View'];
        return typeof view === 'string' ? tablesOf(view.replace(/^.*? VIEW .*? AS /s, ''), MARIADB) : 'table';
      },
    });
    return notes;
  }
}

async function select(session: AdminSession, query: string): Promise<readonly Row[] | UnavailableResult> {
  await session.send(query);
  const response = session.takeResponse();
  if (response?.kind === 'rows') return rowsOf(response);
  const error = response?.kind === 'error' ? response : null;
  if (error?.code === ER_NO_SUCH_TABLE) return { cause: 'missing', message: error.message };
  if (error?.code === ER_LOCK_WAIT_TIMEOUT)
    return { cause: 'locked', message: 'a client has locked one of its tables' };
  const problem = error?.message ?? (response === null ? 'it blocks' : 'it is not a SELECT');
  throw new ProgramError(`database query, '${query}': ${problem}`, null);
}
