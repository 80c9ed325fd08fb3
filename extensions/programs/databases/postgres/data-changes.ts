import type { Micros } from '../../../../sim/index.ts';
import type { Message } from './messages.ts';

/** The longest time for which the results of the watched queries count as current. A view can hide a use of the clock. */
const MAX_RESULT_AGE = 1_000_000;

/** The command tags of statements that have written no row, unless a function or a `with` clause has. */
const NO_ROWS_WRITTEN =
  /^(?:SELECT \d+|BEGIN|START TRANSACTION|COMMIT|ROLLBACK|(?:INSERT 0|UPDATE|DELETE) 0)\0$/;
const ROWS_WRITTEN = /^(?:INSERT|UPDATE|DELETE|MERGE) /;

/** Matches a name before a parenthesis, unless it is a keyword or a common function without effects. */
const FUNCTION_CALL =
  /\b(?!(?:all|and|any|as|by|coalesce|count|exists|from|in|join|make_interval|max|min|not|now|on|or|select|set|sum|using|values|where)\b)[\w$]+"?\s*\(/i;
const HIDDEN_WRITE = /^\s*(?:with|execute|create)\b|^\s*select\b[^]*\binto\b/i;

/**
 * Decides whether the committed data of a server may have changed since its watched queries have last run. The
 * write-ahead log would not do, because asynchronous commits and unlogged tables do not sync it.
 */
export class DataChanges {
  private mayHaveChanged = true;
  private checkedAt = -Infinity;
  /** The sessions whose open transaction may have written rows. */
  private readonly writers = new WeakSet<object>();

  /** Records anything that may have changed the data, or the locks on whole tables. */
  add(): void {
    this.mayHaveChanged = true;
  }

  /** Records the server's messages in response to the statements of a session. */
  onResponse(session: object, statements: readonly string[], messages: readonly Message[]): void {
    const tags = messages.flatMap(({ kind, body }) => (kind === 'C' ? String(body) : []));
    const others = tags.filter((tag) => !NO_ROWS_WRITTEN.test(tag));
    const mayHide = statements.some((text) => FUNCTION_CALL.test(text) || HIDDEN_WRITE.test(text));
    if (others.length > 0 || mayHide) this.writers.add(session);
    if (!this.writers.has(session)) return;
    const last = messages.at(-1);
    const status = last?.kind === 'Z' ? String(last.body) : null;
    // Nobody else sees the rows of an open transaction. But one exchange can commit a transaction and begin the next.
    const isPrivate =
      status === 'T' && !tags.includes('COMMIT\0') && others.every((tag) => ROWS_WRITTEN.test(tag));
    if (!isPrivate) this.add();
    if (status === 'I') this.writers.delete(session);
  }

  /** Whether the results of the last check still hold, if they depend on nothing but the data. */
  areChecked(now: Micros): boolean {
    return !this.mayHaveChanged && now < this.checkedAt + MAX_RESULT_AGE;
  }

  markChecked(now: Micros): void {
    this.mayHaveChanged = false;
    this.checkedAt = now;
  }
}
