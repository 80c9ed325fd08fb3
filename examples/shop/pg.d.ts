/** The part of `pg` that the shop uses. The package `@types/pg` has the complete types. */
declare module 'pg' {
  interface Result<Row> {
    readonly rows: readonly Row[];
  }

  interface Client {
    query<Row>(statement: string, values?: readonly unknown[]): Promise<Result<Row>>;
    /** Returns the client to the pool, or closes it if `isBroken` is true. */
    release(isBroken?: boolean): void;
    on(event: 'error', listener: (error: Error) => void): this;
  }

  /** A pool of reusable connections. */
  export class Pool {
    constructor(options: {
      readonly connectionString: string | undefined;
      readonly connectionTimeoutMillis?: number;
      readonly query_timeout?: number;
    });
    connect(): Promise<Client>;
    on(event: 'connect', listener: (client: Client) => void): this;
    on(event: 'error', listener: (error: Error) => void): this;
  }
}
