/** Stands for all tables in the reads and writes of an operation that is not understood. */
export const ANY_TABLE = '*';

/** One thing that a request sends to a database or a mock: a statement, a command, an API call or a mail. */
export interface Operation {
  readonly text: string;
  /** The text without its values, by which the same operation is recognised in another experiment. */
  readonly shape: string;
  /** A finer `shape`, where that has only the name of a command. */
  readonly pattern?: string;
  /** The tables that the operation reads. For Redis and mocks, this is the name of the node. */
  readonly reads: readonly string[];
  readonly writes: readonly string[];
  /** Whether its writes only add rows, whatever their tables hold. */
  readonly onlyInserts?: boolean;
  /** How it ends a transaction, if it does. */
  readonly ends?: 'commit' | 'rollback';
}

/** A part of what a client sends that can be delayed as a whole. */
export interface Unit {
  readonly bytes: Buffer;
  /** The operation in the unit, or null for a login, a ping and the like. */
  readonly operation: Operation | null;
  readonly hasReply: boolean;
  /** The SQL that it runs, with what a driver sends for its housekeeping. */
  readonly statements?: readonly string[];
}

/** The summary of a server's complete reply to a unit. */
export interface Reply {
  readonly result: string;
  readonly isError: boolean;
  readonly isInTransaction: boolean;
  /** Absent for a server without rows. */
  readonly rows?: Rows;
}

/** What a database has found and changed. */
export interface Rows {
  /** The first value of each returned row, up to {@link MAX_KEYS}. */
  readonly keys: readonly string[];
  /** The number of rows that it reports as inserted, updated or deleted. */
  readonly changed: number;
}

/** The number of rows by which results are compared. */
export const MAX_KEYS = 20;

/**
 * A parser for one connection. The units that it returns hold exactly the bytes that the client has sent, in
 * order.
 */
export interface Protocol {
  /** Whether a transaction belongs to a session that can use any connection. */
  readonly hasSessions?: boolean;
  /** Takes data from the client, and returns the units that are now complete. */
  split(data: Buffer): readonly Unit[];
  /** Takes data from the server, and returns the replies that are now complete. */
  replies(data: Buffer): readonly Reply[];
}

/** Returns a unit whose bytes are passed on without being parsed. */
export function opaque(bytes: Buffer): Unit {
  return { bytes, operation: null, hasReply: false };
}
