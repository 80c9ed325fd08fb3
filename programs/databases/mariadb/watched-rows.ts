import { isDeepStrictEqual } from 'node:util';
import { ProgramError } from '../../runtime/program-error.ts';
import type { InvariantNote, Row, Watched } from '../shared/invariants.ts';
import type { AdminSession } from './admin-session.ts';
import { rowsOf } from './protocol.ts';

/** Errors: a table is not there yet, or a client has locked it. */
const UNSEEN: ReadonlySet<number> = new Set([1146, 1205]);
/** So many rows say enough of what is broken. */
const SHOWN = 3;

/** What some statements return of what is committed, asked in a session of its own. */
export class WatchedRows {
  /** Undefined: nothing is known yet. */
  rows: readonly Row[] | undefined = undefined;
  private readonly watched: Watched;
  private readonly broken = new Map<string, readonly Row[]>();

  constructor(watched: Watched) {
    this.watched = watched;
  }

  /** Returns what has become known of the invariants. @throws {ProgramError} if the server rejects a statement */
  async look(session: AdminSession): Promise<readonly InvariantNote[]> {
    const { state, invariants } = this.watched;
    if (state !== null) this.rows = (await selected(session, state)) ?? this.rows;
    const notes: InvariantNote[] = [];
    for (const [sentence, statement] of Object.entries(invariants)) {
      const broken = (await selected(session, statement))?.slice(0, SHOWN);
      if (broken === undefined || isDeepStrictEqual(broken, this.broken.get(sentence))) continue;
      this.broken.set(sentence, broken);
      notes.push({ kind: 'invariant', sentence, broken });
    }
    return notes;
  }
}

async function selected(session: AdminSession, statement: string): Promise<readonly Row[] | null> {
  await session.send(statement);
  const response = session.answer();
  if (response?.kind === 'rows') return rowsOf(response);
  if (response?.kind === 'error' && UNSEEN.has(response.code)) return null;
  const wrong =
    response === null ? 'it waits' : response.kind === 'error' ? response.message : 'it selects nothing';
  throw new ProgramError(`database query, '${statement}': ${wrong}`, null);
}
