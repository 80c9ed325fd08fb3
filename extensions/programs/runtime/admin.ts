/**
 * Direct access to the data of a database or a mock, without the simulated network. Its functions must be called in a step of that
 * node.
 */
export type Admin = (SqlAdmin | MongodbAdmin | RedisAdmin | MockAdmin) & {
  /** Runs the queries of the node's `state` and `invariants` within this step, which direct access alone does not. */
  refresh?(): void;
};

/** A privileged session that never waits for a lock. */
export interface SqlAdmin {
  readonly kind: 'postgres' | 'mariadb';
  /**
   * Runs a statement and returns its rows. PostgreSQL accepts several statements, and returns only the first
   * value, in the column `value`. `database` is one of {@link otherDatabases}; the default is the node's own.
   */
  query(statement: string, database?: string): Promise<readonly Readonly<Record<string, unknown>>[]>;
  /** The names of the further databases that belong to the system under test. */
  otherDatabases?(): Promise<readonly string[]>;
}

/** A connection to MongoDB. */
export interface MongodbAdmin {
  readonly kind: 'mongodb';
  /** Runs a command in the database `$db`, or in `admin`. Numbers in the response keep their BSON types. Rejects on an error. */
  run(command: Readonly<Record<string, unknown>>): Promise<Readonly<Record<string, unknown>>>;
}

/** A connection to Redis. */
export interface RedisAdmin {
  readonly kind: 'redis';
  /** Runs a Lua script that returns a string. */
  evaluate(script: string, argument: string): Promise<string>;
}

/** A webhook as its receiver would get it. */
export interface SentWebhook {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/** Direct access to the state of a mock HTTP or SMTP service. */
export interface MockAdmin {
  readonly kind: 'http' | 'smtp';
  state(): object;
  /** Replaces the state, and forgets idempotency keys and the used quota. Generated ids are not reused. */
  restore(state: object): void;
  /** Passes webhooks to this function instead of delivering them. */
  divertWebhooks?(receive: (webhook: SentWebhook) => void): void;
}
