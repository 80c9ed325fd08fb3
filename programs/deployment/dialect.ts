/** What a migration in SQL has to know of a kind of database. */
export interface Dialect {
  /** The port and the user of a URL that names none. */
  readonly port: number;
  readonly user: string;
  /** Begins a session on a new connection. Its first reply is that to the login. */
  session(user: string, database: string, write: (bytes: Buffer) => void): Session;
  /** The first queries of a session. The last one returns the names of the files that have been carried out. */
  setupQueries(database: string, idleMs: number): readonly string[];
  /**
   * The queries that carry out a file and record its `name`, a text in quotes. The server ends a transaction that is idle for
   * `idleMs`: the locks of a migration whose machine has lost power would stay for hours.
   */
  migrationQueries(name: string, sql: string, idleMs: number): readonly string[];
}

/** A session that asks one query at a time. */
export interface Session {
  sendQuery(query: string): void;
  /** Takes bytes of the server; null: its reply is not whole yet. */
  take(data: Buffer): Reply | null;
}

/** What has come of a query. `column`: the first one of its rows. */
export type Reply =
  | { readonly kind: 'error'; readonly message: string }
  | { readonly kind: 'done'; readonly column: readonly string[] };
