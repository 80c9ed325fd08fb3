/** The committed data of one database at one moment. */
export interface DatabaseContents {
  readonly kind: 'postgres' | 'mariadb' | 'redis';
  /** The name under which clients used it; empty for Redis. */
  readonly database: string;
  /** SQL that creates the empty tables; empty for Redis. */
  readonly schema: string;
  /**
   * The rows of each table as a JSON array of objects, without generated columns. Equal text means equal rows.
   *
   * - PostgreSQL: the name is quoted as SQL needs it, and the values are those of `to_json`.
   * - MariaDB: the name is plain, and each value is a string, null, or `{ hex }` for bytes.
   * - Redis: each key is a table named `DB:KEY` with one {@link RedisRow}.
   */
  readonly tables: Readonly<Record<string, string>>;
  /** PostgreSQL only: the last value of each sequence that has been used. */
  readonly sequences: Readonly<Record<string, string>>;
}

/** A key of Redis. Its name has one character for each byte. */
export interface RedisRow {
  /** The result of `DUMP`, in Base64. */
  readonly dump: string;
  /** Milliseconds since 1970; null: never. */
  readonly expiresAt: number | null;
}
