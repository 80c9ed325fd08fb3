import { DataChanges } from './data-changes.ts';
import type { Server } from './server.ts';

/** Starts a node's server for the user and database names of its first client. */
export interface ServerSource {
  start(user: string, database: string): Promise<Server>;
}

/** The data of a PostgreSQL node in one run, and its server, which starts when the first client connects. */
export class DatabaseData {
  server: Server | null = null;
  /** Whether a role, a database or the server may have stored TCP keep-alive settings. */
  mayStoreKeepAlive = false;
  /** The number of the last transaction in the trace. It continues after a restart. */
  transactions = 0;
  readonly changes = new DataChanges();
  private readonly template: ServerSource;

  constructor(template: ServerSource) {
    this.template = template;
  }

  async serverFor(user: string, database: string): Promise<Server> {
    this.server ??= await this.template.start(user, database);
    return this.server;
  }
}
