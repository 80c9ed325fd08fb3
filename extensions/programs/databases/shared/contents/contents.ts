/** The committed data of one database at one moment. */
export interface DatabaseContents {
  readonly kind: 'postgres' | 'mariadb' | 'mongodb' | 'redis';
  /** The database name that clients used. Empty for Redis. */
  readonly database: string;
  /** SQL that creates the empty tables; empty for Redis. */
  readonly schema: string;
  /**
   * The rows of each table as JSON, without generated columns. Equal text means equal rows.
   *
   * - PostgreSQL: the name is quoted as SQL needs it, and the text is {@link PostgresRows}, or `[]`. Files of
   *   version 1 have an array of objects with the values of `to_json`.
   * - MariaDB: the name is plain, the text is an array of objects, and each value is a string, null, or `{ hex }` for bytes.
   * - MongoDB: the name is `DATABASE.COLLECTION`, and the text is canonical Extended JSON.
   * - Redis: each key is a table named `DB:KEY` with one {@link RedisRow}.
   */
  readonly tables: Readonly<Record<string, string>>;
  /** PostgreSQL only: the last value of each sequence that has been used. */
  readonly sequences: Readonly<Record<string, string>>;
}

/** The value and expiry of one Redis key. The key's name is decoded as one character per byte. */
export interface RedisRow {
  /** The result of `DUMP`, in Base64. */
  readonly dump: string;
  /** The expiry time in milliseconds since the Unix epoch, or null if the key never expires. */
  readonly expiresAt: number | null;
}

/** The rows of a PostgreSQL table. Each value is in the text form of its type, which loses nothing. */
export interface PostgresRows {
  readonly text: readonly Readonly<Record<string, string | null>>[];
}

/** A PostgreSQL query for {@link DatabaseContents.sequences}. */
export const POSTGRES_SEQUENCES = `
  select coalesce(json_object_agg(format('%I.%I', schemaname, sequencename), last_value::text order by schemaname, sequencename), '{}')
  from pg_sequences where last_value is not null and schemaname !~ '^pg_temp'`;
