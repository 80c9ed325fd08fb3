import { isDeepStrictEqual } from 'node:util';
import { ProgramError } from '../../runtime/program-error.ts';
import type { Backend } from './backend.ts';
import type { InvariantNote, Row, Watched } from '../shared/invariants.ts';
import type { Server } from './server.ts';
import { fieldOf } from './statements.ts';

/** The code of an error: a table is not there. Programs often make theirs when they start. */
const NO_TABLE = '42P01';
const CANCELLED = '57014';
/** So many rows say enough of what is broken. */
const SHOWN = 3;

/** What some statements return at any time, asked together in a session of its own. */
export class WatchedState {
  /** Undefined: nothing is known yet. */
  rows: unknown = undefined;
  private readonly hasState: boolean;
  private readonly sentences: readonly string[];
  private readonly statements: readonly string[];
  /** The rows that break each sentence, once that is known. */
  private readonly broken = new Map<string, readonly Row[]>();
  private backend: Backend | null = null;

  constructor({ state, invariants }: Watched) {
    this.hasState = state !== null;
    this.sentences = Object.keys(invariants);
    this.statements = [...(state === null ? [] : [state]), ...Object.values(invariants)].map((statement) =>
      statement.trim().replace(/;$/, ''),
    );
  }

  /**
   * Returns what has become known of the invariants.
   *
   * @throws {ProgramError} if the server rejects a statement
   */
  async look(server: Server): Promise<readonly InvariantNote[]> {
    if (this.statements.length === 0) return [];
    if (this.backend === null || this.backend.isClosed) this.backend = await server.session(server.database);
    const { backend } = this;
    const { text, endsAt } = this.question();
    backend.send([{ kind: 'Q', body: Buffer.from(`${text}\0`) }]);
    while (!(await backend.isReadyWithin(5))) {
      // A client has locked the table: its state stays as it was seen last.
      if (await server.isWaiting(backend.pid)) server.machine.signal(backend.pid, 'SIGINT');
    }
    const answers = backend.take();
    const error = answers.find(({ kind }) => kind === 'E')?.body;
    const code = error === undefined ? null : fieldOf(error, 'C');
    if (code === CANCELLED) return [];
    if (error !== undefined && code !== NO_TABLE) {
      // Only mistakes in the text have a place there. An error of its execution can be of any statement.
      const at = Number(fieldOf(error, 'P')) || Infinity;
      const statement = this.statements[endsAt.findIndex((end) => at <= end)] ?? this.statements.join('; ');
      throw new ProgramError(`database query, '${statement}': ${fieldOf(error, 'M')}`, null);
    }
    const row = answers.find(({ kind }) => kind === 'D')?.body;
    const found =
      row === undefined ? [] : (JSON.parse(row.toString('utf8', 6)) as readonly (readonly Row[])[]);
    if (this.hasState) this.rows = found[0];
    return row === undefined ? [] : this.news(found.slice(this.hasState ? 1 : 0));
  }

  /** All statements as one, and where each of them ends, in characters. */
  private question(): { readonly text: string; readonly endsAt: readonly number[] } {
    const endsAt: number[] = [];
    let text = 'select json_build_array(';
    for (const [at, statement] of this.statements.entries()) {
      const limit = this.hasState && at === 0 ? '' : ` limit ${SHOWN}`;
      text += `${at === 0 ? '' : ', '}(select coalesce(json_agg(watched), '[]') from (select * from (${statement}\n) asked${limit}) watched)`;
      endsAt.push([...text].length);
    }
    return { text: `${text})`, endsAt };
  }

  private news(broken: readonly (readonly Row[])[]): readonly InvariantNote[] {
    return this.sentences.flatMap((sentence, at) => {
      const [rows = [], before] = [broken[at], this.broken.get(sentence)];
      if (before !== undefined && isDeepStrictEqual(rows, before)) return [];
      this.broken.set(sentence, rows);
      return { kind: 'invariant', sentence, broken: rows } as const;
    });
  }
}
