import type { Socket } from 'node:net';
import { backendFor, exchange } from '../shared/contents/test-server.ts';
import { MessageReader } from './messages.ts';
import { errorField } from './statements.ts';

/** ReadyForQuery, without its status byte. */
const READY = Buffer.from('Z\0\0\0\x05', 'latin1');

/** Runs statements, and returns the first value of their result. */
export type Query = (statement: string) => Promise<string | null>;

/** A test's connection to the test server. Its open transaction can be looked into, while the test waits. */
export class TestConnection {
  readonly database: string;
  private readonly client: Socket;
  private readonly backend: Socket;
  /** The status of the last ReadyForQuery: `I` is idle, `T` in a transaction, and `E` in a failed one. */
  private status = 'I';
  private isBusy = true;
  private isBorrowed = false;

  /** `onResponse` is called whenever the server sends something to the client. */
  constructor(client: Socket, path: string, startup: Buffer, database: string, onResponse: () => void) {
    this.client = client;
    this.database = database;
    this.backend = backendFor(client, path, (bytes) => {
      if (this.isBorrowed) return;
      onResponse();
      if (!bytes.subarray(-6, -1).equals(READY)) return;
      this.status = bytes.toString('latin1', bytes.length - 1);
      this.isBusy = false;
    });
    this.backend.write(startup);
    client.on('data', () => (this.isBusy = true)).pipe(this.backend);
  }

  get isInTransaction(): boolean {
    return this.status !== 'I' && !this.backend.destroyed;
  }

  /** Whether it waits between two statements of a transaction. */
  get canBeBorrowed(): boolean {
    return this.isInTransaction && this.status === 'T' && !this.isBusy;
  }

  /** Runs work inside the client's transaction, and rolls its effects back. The client sees nothing of it. */
  async borrow<T>(work: (query: Query) => Promise<T>): Promise<T> {
    const { client, backend } = this;
    this.isBorrowed = true;
    client.unpipe(backend).pause();
    backend.unpipe(client).resume();
    try {
      await this.query(
        `savepoint lockstep; set local role none; set local search_path = public; set local lock_timeout = 500`,
      );
      return await work((statement) => this.query(statement));
    } finally {
      await this.query('rollback to savepoint lockstep; release savepoint lockstep').catch(() =>
        client.destroy(),
      );
      this.isBorrowed = false;
      backend.pipe(client);
      client.pipe(backend);
    }
  }

  private async query(statement: string): Promise<string | null> {
    const request = Buffer.from(`Q\0\0\0\0${statement}\0`);
    request.writeInt32BE(request.length - 1, 1);
    const messages = await exchange(this.backend, request, (bytes) =>
      bytes.subarray(-6, -1).equals(READY) ? new MessageReader().take(bytes) : null,
    );
    const error = messages.find(({ kind }) => kind === 'E');
    if (error !== undefined) throw new Error(errorField(error.body, 'M'));
    const row = messages.find(({ kind }) => kind === 'D')?.body;
    return row === undefined || row.readInt32BE(2) < 0
      ? null
      : row.toString('utf8', 6, 6 + row.readInt32BE(2));
  }
}
