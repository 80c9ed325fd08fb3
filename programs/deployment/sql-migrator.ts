import { createHash } from 'node:crypto';
import { basename, dirname } from 'node:path';
import type { Code } from '../code.ts';
import { program as current } from '../current.ts';
import { MessageReader, bytesOf, startMessage } from '../databases/messages.ts';
import type { Message } from '../databases/messages.ts';
import type { SchemaFile } from '../databases/schema-files.ts';
import { fieldOf } from '../databases/statements.ts';
import { isProgram } from '../load-programs.ts';
import { log } from '../node/console.ts';
import { connect } from '../node/net.ts';
import type { RunningProgram } from '../running-program.ts';

/** Where a migration finds its database. */
export interface Database {
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly name: string;
}

/** The files that have been carried out, as migration tools keep them. */
const TABLE = 'public.lockstep_migrations';

/** After so long without an answer it connects again: the machine of the database may have lost power. */
const PATIENCE_MS = 5000;

/** @throws {TypeError} if the URL names no database */
export function databaseAt(url = ''): Database {
  if (!/^postgres(?:ql)?:\/\//.test(url) || !URL.canParse(url))
    throw new TypeError(
      "migration: SQL needs its database: { env: { DATABASE_URL: 'postgres://shop@db/shop' } }",
    );
  const { hostname, port, username, pathname } = new URL(url);
  const user = decodeURIComponent(username) || 'postgres';
  return {
    host: hostname,
    port: Number(port || 5432),
    user,
    name: decodeURIComponent(pathname.slice(1)) || user,
  };
}

/**
 * A program that carries out the files which the database has not had, neither in its schema nor from an earlier attempt. Each file
 * is one transaction, together with the row that says so.
 */
export function sqlMigrator(files: readonly SchemaFile[], database: Database): Code {
  const hash = createHash('sha256');
  for (const { up } of files) hash.update(up);
  return {
    digest: hash.digest('hex').slice(0, 16),
    hasAssertions: false,
    start() {
      const program = current();
      const { kernel } = program;
      const node = kernel.nodes.indexOf(database.host);
      const server = node < 0 ? undefined : kernel.out.peer?.(node).process;
      const inSchema = server !== undefined && isProgram(server) ? (server.schemaFiles?.() ?? []) : [];
      program.hasLoaded = true;
      attempt(program, database, () =>
        queries(
          files.filter(({ file }) => !inSchema.includes(file)),
          program.name,
        ),
      );
      return {};
    },
  };
}

/** What is asked of the database, one after the other. Each is given the answer to the one before. */
type Queries = Generator<string, void, readonly Message[]>;

function* queries(files: readonly SchemaFile[], node: string): Queries {
  if (files.length === 0) return;
  const answer =
    yield `create table if not exists ${TABLE} (name text primary key); select name from ${TABLE}`;
  // A row has the number of its columns and the length of the first before its text.
  const done = answer.filter(({ kind }) => kind === 'D').map(({ body }) => body.toString('utf8', 6));
  for (const { file, up } of files) {
    const name = `${node} ${basename(dirname(file))}/${basename(file)}`;
    if (done.includes(name)) continue;
    // The locks of a migration whose machine has lost power would stay for hours.
    const begin = `begin; set local idle_in_transaction_session_timeout = ${PATIENCE_MS}`;
    yield `${begin}; insert into ${TABLE} values ('${name.replaceAll("'", "''")}')`;
    yield up;
    yield 'commit';
  }
}

function attempt(program: RunningProgram, database: Database, begin: () => Queries): void {
  const { host, port, user, name } = database;
  const asked = begin();
  const reader = new MessageReader();
  let answer: Message[] = [];
  const socket = connect({ host, port, timeout: PATIENCE_MS });
  const end = (error: string | null): void => {
    socket.removeAllListeners('close').destroy();
    if (error !== null) log('error', error);
    program.termination.exit(program.process, error === null ? 0 : 1);
  };
  socket.write(startMessage({ user, database: name }));
  socket.on('data', (data: Buffer) => {
    for (const message of reader.take(data)) {
      if (message.kind === 'E') return end(fieldOf(message.body, 'M'));
      answer.push(message);
      if (message.kind !== 'Z') continue;
      const query = asked.next(answer);
      if (query.done === true) return end(null);
      answer = [];
      socket.write(bytesOf({ kind: 'Q', body: Buffer.from(`${query.value}\0`) }));
    }
  });
  socket.on('timeout', () => {
    socket.removeAllListeners('close').destroy();
    attempt(program, database, begin);
  });
  socket.on('error', ({ message }) => end(message));
  socket.on('close', () => end('the database has closed the connection'));
}
