import type { Message } from './messages.ts';

/** The command tags of statements that have written no row, unless a function or a `with` clause has. */
const NO_ROWS_WRITTEN = /^(?:SELECT \d+|BEGIN|START TRANSACTION|COMMIT|ROLLBACK)\0$/;
/** The tags of statements that have written no row, unless a trigger or a rule has. */
const NO_ROWS_MATCHED = /^(?:INSERT 0|UPDATE|DELETE) 0\0$/;
/** The tags of statements that can define a view, a trigger or a rule. */
const DEFINES = /^(?:CREATE|ALTER|DO|CALL)/;
const ROWS_WRITTEN = /^(?:INSERT|UPDATE|DELETE|MERGE) /;

/** Matches a name before a parenthesis, unless it is a keyword or a common function without effects. */
const FUNCTION_CALL =
  /\b(?!(?:all|and|any|as|by|coalesce|count|exists|from|in|join|make_interval|max|min|not|now|on|or|select|set|sum|using|values|where)\b)[\w$]+"?\s*\(/i;
/** Matches the words of statements whose tag hides what they write. A match in a literal or a comment only costs a check. */
const HIDDEN_WRITE = /\b(?:with|execute|create|call|do)\b|\bselect\b[^]*\binto\b/i;

/** What the code that a database stores can do without a sign in the text or the tag of a statement. */
export interface StoredCode {
  readonly database: string;
  /** Whether a statement that reports no rows can have written some. */
  readonly hasTriggers: boolean;
  /** Whether a view, a policy or a watched query reads the clock or calls a stored function, which can do anything. */
  readonly isOpaque: boolean;
}

/**
 * Decides whether the committed data of a server may have changed since its watched queries have last run. The
 * write-ahead log would not do, because asynchronous commits and unlogged tables do not sync it.
 */
export class DataChanges {
  mayHaveChanged = true;
  /** Null while it is unknown. */
  code: StoredCode | null = null;
  /** The sessions whose open transaction may have written rows, and those whose transaction may have changed the code. */
  private readonly writers = new WeakSet<object>();
  private readonly definers = new WeakSet<object>();

  /** Records anything that may have changed the data, the code, or the locks on whole tables. */
  add(): void {
    this.mayHaveChanged = true;
    this.code = null;
  }

  /** Records the server's messages in response to the statements of a session. */
  onResponse(session: object, statements: readonly string[], messages: readonly Message[]): void {
    const tags = messages.flatMap(({ kind, body }) => (kind === 'C' ? String(body) : []));
    const others = tags.filter(
      (tag) => !NO_ROWS_WRITTEN.test(tag) && !(this.code?.hasTriggers === false && NO_ROWS_MATCHED.test(tag)),
    );
    const mayHide = statements.some((text) => FUNCTION_CALL.test(text) || HIDDEN_WRITE.test(text));
    if (others.length > 0 || mayHide) this.writers.add(session);
    if (others.some((tag) => DEFINES.test(tag))) this.definers.add(session);
    if (!this.writers.has(session)) return;
    const last = messages.at(-1);
    const status = last?.kind === 'Z' ? String(last.body) : null;
    // Nobody else sees the rows of an open transaction. But one exchange can commit a transaction and begin the next.
    const isPrivate =
      status === 'T' && !tags.includes('COMMIT\0') && others.every((tag) => ROWS_WRITTEN.test(tag));
    this.mayHaveChanged ||= !isPrivate;
    if (this.definers.has(session)) this.code = null;
    if (status !== 'I') return;
    this.writers.delete(session);
    this.definers.delete(session);
  }
}
