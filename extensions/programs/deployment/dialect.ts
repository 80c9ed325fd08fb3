/** The database-specific parts of an SQL migration: defaults, wire protocol and bookkeeping queries. */
export interface Dialect {
  /** The default port. It and `user` apply if the database URL does not specify them. */
  readonly port: number;
  readonly user: string;
  /** Starts a session on a new connection. The session's first reply is the response to the login. */
  session(user: string, database: string, write: (bytes: Buffer) => void): Session;
  /**
   * Returns the queries that start a session. The last one selects the names of the files that have already
   * been applied.
   */
  setupQueries(database: string, idleMs: number): readonly string[];
  /**
   * Returns the queries that apply a file and record its `name`, which is a quoted SQL string. The server
   * aborts a transaction that is idle for `idleMs`; otherwise the locks of a migration whose machine has lost
   * power would be held for hours.
   */
  migrationQueries(name: string, sql: string, idleMs: number): readonly string[];
}

/** A database session that sends one query at a time. */
export interface Session {
  sendQuery(query: string): void;
  /** Consumes bytes from the server. Returns the reply once it is complete, and null until then. */
  receive(data: Buffer): Reply | null;
}

/** The result of a query: an error, or the first column of its rows. */
export type Reply =
  | { readonly kind: 'error'; readonly message: string }
  | { readonly kind: 'done'; readonly column: readonly string[] };
