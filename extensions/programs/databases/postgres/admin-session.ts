import type { Backend } from './backend.ts';
import type { Server } from './server.ts';
import { errorField } from './statements.ts';

/** A superuser's session in the clients' database. A statement that would wait for a lock is cancelled. */
export class AdminSession {
  private backend: Backend | null = null;
  private database = '';

  /**
   * Executes statements and returns the first value of their result.
   *
   * @throws {Error} with the server's error message
   */
  async query(server: Server, statements: string, database = server.database): Promise<string | null> {
    if (this.backend === null || this.backend.isClosed || this.database !== database) {
      await this.backend?.closeInput();
      await this.backend?.waitUntilClosed();
      this.database = database;
      this.backend = await server.openAdminSession(database);
    }
    const { backend } = this;
    backend.send([{ kind: 'Q', body: Buffer.from(`${statements}\0`) }]);
    while (!(await backend.isReadyWithin(5)))
      if (await server.isWaiting(backend.pid)) server.machine.signal(backend.pid, 'SIGINT');
    const messages = backend.take();
    const error = messages.find(({ kind }) => kind === 'E');
    if (error !== undefined) throw new Error(errorField(error.body, 'M'));
    if (backend.isClosed) throw new Error('the session was terminated');
    const row = messages.find(({ kind }) => kind === 'D')?.body;
    const length = row?.readInt32BE(2) ?? -1;
    return row === undefined || length < 0 ? null : row.toString('utf8', 6, 6 + length);
  }
}
