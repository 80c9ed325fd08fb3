import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { Transform } from 'node:stream';
import type { TransformCallback } from 'node:stream';
import type { DatabaseContents } from '../shared/contents/contents.ts';
import {
  TEST_SERVER,
  backendFor,
  exchange,
  listensAt,
  shareUnchanged,
  startServer,
} from '../shared/contents/test-server.ts';
import type { OpenReader, Snapshot, TestServer } from '../shared/contents/test-server.ts';
import { ServerSupervisor } from '../shared/server-supervisor.ts';
import { findRedisServer } from './installation.ts';
import { credentialsIn } from './login.ts';
import { ErrorReply, encodeCommand, parseValue, textIn } from './protocol.ts';

const [ASTERISK, LINE_FEED] = [0x2a, 0x0a];

/** A real Redis server for a project's own tests. */
export class RedisTestServer implements TestServer {
  readonly kind = 'redis';
  readonly isInTransaction = false;
  private readonly supervisor = new ServerSupervisor({
    name: 'redis',
    programs: findRedisServer(),
    user: null,
    libraries: [],
    prepare: '',
    command: '"$programs" --port 0 --unixsocket "$PWD/socket" --save ""',
  });
  private readonly socket = join(this.supervisor.folder, 'socket');
  /** The users that clients have created or changed. */
  private readonly users = new Set<string>();
  private contents: DatabaseContents | undefined;

  static async start(): Promise<TestServer> {
    const server = new RedisTestServer();
    await startServer(server.supervisor, '', () => listensAt(server.socket));
    return server;
  }

  accept(client: Socket): void {
    const backend = backendFor(client, this.socket, () => {});
    let chunks: Buffer[] = [];
    const transform = (chunk: Buffer, _encoding: string, done: TransformCallback): void => {
      chunks.push(chunk);
      // Any other chunk ends inside a command, so more data follow.
      if (chunk.at(-1) !== LINE_FEED) return done();
      const commands: Buffer[] = [];
      let unread = Buffer.concat(chunks);
      while (unread.length > 0) {
        // An inline command is passed on as it is.
        const next = unread[0] === ASTERISK ? parseValue(unread, 0) : { value: [], end: unread.length };
        if (next === null) break;
        if (!(next.end > 0)) return void client.destroy();
        commands.push(this.withKnownUser(unread.subarray(0, next.end), [next.value].flat().map(String)));
        unread = unread.subarray(next.end);
      }
      chunks = [unread];
      done(null, Buffer.concat(commands));
    };
    client.pipe(new Transform({ transform })).pipe(backend);
  }

  async snapshot(open: OpenReader): Promise<Snapshot> {
    const evaluate = async (script: string, argument: string): Promise<string> => {
      const session = connect(this.socket).on('error', () => {});
      const request = encodeCommand(['EVAL', script, '0', argument]);
      const { value } = await this.supervisor
        .deadline(TEST_SERVER, 'has not responded')
        .limit(exchange(session, request, (bytes) => parseValue(bytes, 0)))
        .finally(() => session.destroy());
      if (value instanceof ErrorReply) throw new Error(value.message);
      return textIn(value);
    };
    const data = await open({ kind: this.kind, evaluate })();
    const contents = shareUnchanged(this.contents, { kind: this.kind, database: '', schema: '', ...data });
    this.contents = contents;
    return () => contents;
  }

  close(): void {
    this.supervisor.close();
  }

  /** The default user accepts any password, but only if it is named. So it replaces each user that no client has created. */
  private withKnownUser(command: Buffer, args: readonly string[]): Buffer {
    const [name = '', action = '', created = ''] = args;
    if (/^acl$/i.test(name) && /^setuser$/i.test(action)) this.users.add(created);
    const login = credentialsIn(args);
    return login === null || this.users.has(login.values.at(-2) ?? 'default')
      ? command
      : encodeCommand(args.toSpliced(login.at, login.values.length, 'default', 'any'));
  }
}
