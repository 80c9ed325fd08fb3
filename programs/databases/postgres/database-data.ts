import type { Server } from './server.ts';

/** Starts the server of a node, whose first client gives these names. */
export interface ServerSource {
  start(user: string, database: string): Promise<Server>;
}

/** The data of a node in one run, and the server on them, which starts when the first client names the database. */
export class DatabaseData {
  server: Server | null = null;
  /** Whether a role, a database or the server may have settings for dead connections. */
  mayStoreKeepAlive = false;
  private readonly template: ServerSource;

  constructor(template: ServerSource) {
    this.template = template;
  }

  async serverFor(user: string, database: string): Promise<Server> {
    this.server ??= await this.template.start(user, database);
    return this.server;
  }
}
