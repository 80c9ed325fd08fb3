import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { Admin } from '../../../runtime/admin.ts';
import { ProgramError } from '../../../../../platform/programs/program-error.ts';
import type { ServerSupervisor } from '../server-supervisor.ts';
import type { DatabaseContents } from './contents.ts';

/**
 * A snapshot of a server's databases. Calling it returns the contents of the database that clients have used
 * most recently.
 */
export interface Snapshot {
  (): DatabaseContents;
  /** The further databases that the node's schema has created, by name. */
  readonly others?: ReadonlyMap<string, DatabaseContents>;
}

/** Returns a function that reads the data of the database to which `admin` leads. */
export type OpenReader = (admin: Admin) => () => Promise<Pick<DatabaseContents, 'tables' | 'sequences'>>;

/** A temporary server outside the simulation, with the real clock, for a project's own tests. It accepts any user and password. */
export interface TestServer {
  readonly kind: DatabaseContents['kind'];
  /** The port that the server tells its clients to connect to, if it does so. */
  readonly advertisedPort?: number;
  /** Whether a client has an open transaction whose rows a snapshot lacks. */
  readonly isInTransaction: boolean;
  accept(client: Socket): void;
  /**
   * Takes a snapshot. Unchanged contents keep their object identity. Rejects if a table stays locked. Calls must not
   * overlap, and the first must precede all clients, because PostgreSQL cannot copy a database that is being read.
   */
  snapshot(open: OpenReader): Promise<Snapshot>;
  close(): void;
}

/** A database node that can start a {@link TestServer}. */
export interface HasTestServer {
  /** Starts a server with the node's initial data. Returns undefined until the node is loaded. */
  testServer(): Promise<TestServer> | undefined;
}

/** The name of the test server, which is the only server of its supervisor. */
export const TEST_SERVER = 'tests';

/** Starts the test server on the initial data in the folder `source`, and waits until it is ready. */
export async function startServer(
  supervisor: ServerSupervisor,
  source: string,
  isReady: () => boolean | Promise<boolean>,
): Promise<void> {
  supervisor.start(TEST_SERVER, undefined, source);
  for (
    const deadline = supervisor.deadline(TEST_SERVER, 'has not started');
    !(await isReady());
    deadline.check()
  ) {
    if (supervisor.hasEnded(TEST_SERVER)) {
      const log = supervisor.outputOf(TEST_SERVER).join('\n');
      supervisor.close();
      throw new ProgramError(`the temporary ${supervisor.kind.name} server does not start: ${log}`, null);
    }
    await sleep(20);
  }
}

/** Whether a server listens on a Unix socket. */
export function listensAt(path: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(path, () => {
      socket.destroy();
      resolve(true);
    }).on('error', () => resolve(false));
  });
}

/**
 * Opens a connection to the server's Unix socket at `path`, and pipes the server's output to `client`.
 * `onResponse` is called with each chunk before the client receives it.
 */
export function backendFor(client: Socket, path: string, onResponse: (bytes: Buffer) => void): Socket {
  const backend = connect(path).on('error', () => client.destroy());
  backend.on('data', onResponse).pipe(client);
  client.on('close', () => backend.destroy());
  return backend;
}

/** Sends a request, and reads until `parse` returns a complete response. */
export function exchange<T>(socket: Socket, request: Buffer, parse: (bytes: Buffer) => T | null): Promise<T> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    const closed = (): void => reject(new Error('the database server has closed the connection'));
    const read = (data: Buffer): void => {
      chunks.push(data);
      const response = parse(Buffer.concat(chunks));
      if (response === null) return;
      socket.off('data', read).off('close', closed);
      resolve(response);
    };
    socket.on('data', read).on('close', closed).write(request);
  });
}

/**
 * Returns the earlier contents if nothing has changed. Otherwise returns the new contents, reusing the
 * strings of unchanged tables to save memory.
 */
export function shareUnchanged(
  before: DatabaseContents | undefined,
  now: DatabaseContents,
): DatabaseContents {
  if (before === undefined) return now;
  if (isDeepStrictEqual(before, now)) return before;
  const tables = Object.entries(now.tables).map(([name, rows]) => {
    const earlier = before.tables[name];
    return [name, earlier === rows ? earlier : rows] as const;
  });
  return { ...now, tables: Object.fromEntries(tables) };
}
