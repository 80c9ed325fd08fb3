import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import type { DatabaseContents, RedisRow } from '../shared/contents/contents.ts';
import {
  TEST_SERVER,
  backendFor,
  exchange,
  listensAt,
  shareUnchanged,
  startServer,
} from '../shared/contents/test-server.ts';
import type { Snapshot, TestServer } from '../shared/contents/test-server.ts';
import { ServerSupervisor } from '../shared/server-supervisor.ts';
import { findRedisServer } from './installation.ts';
import { ErrorReply, encodeCommand, parseValue, textIn } from './protocol.ts';

/**
 * A Lua script that returns a line `DB KEY DUMP EXPIRY` for each key, with key and dump in hexadecimal.
 * Servers before version 7 only report the remaining time to live.
 */
const ALL_KEYS = `
local function hex(text) return (text:gsub('.', function(c) return string.format('%02x', c:byte()) end)) end
local lines = {}
for db = 0, 15 do
  redis.call('SELECT', db)
  for _, key in ipairs(redis.call('KEYS', '*')) do
    local expiry = redis.pcall('PEXPIRETIME', key)
    if type(expiry) ~= 'number' then
      expiry = redis.call('PTTL', key)
      if expiry >= 0 then expiry = expiry + ARGV[1] end
    end
    lines[#lines + 1] = string.format('%d %s %s %.0f', db, hex(key), hex(redis.call('DUMP', key)), expiry)
  end
end
return table.concat(lines, '\\n')`;

/** Matches an encoded `AUTH password` or `AUTH user password` command, up to the password. */
const AUTH = /\*(?:2\r\n\$4\r\nauth\r\n|3\r\n\$4\r\nauth\r\n\$\d+\r\n.*\r\n)/i;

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
  private contents: DatabaseContents | undefined;

  static async start(): Promise<TestServer> {
    const server = new RedisTestServer();
    await startServer(server.supervisor, '', () => listensAt(server.socket));
    return server;
  }

  accept(client: Socket): void {
    const backend = backendFor(client, this.socket, () => {});
    // The default user accepts any password, but only if it is named.
    client.once('data', (first) => {
      backend.write(
        first.toString('latin1').replace(AUTH, () => '*3\r\n$4\r\nAUTH\r\n$7\r\ndefault\r\n'),
        'latin1',
      );
      client.pipe(backend);
    });
  }

  async snapshot(): Promise<Snapshot> {
    const session = connect(this.socket).on('error', () => {});
    const request = encodeCommand(['EVAL', ALL_KEYS, '0', String(Date.now())]);
    const { value } = await this.supervisor
      .deadline(TEST_SERVER, 'has not responded')
      .limit(exchange(session, request, (bytes) => parseValue(bytes, 0)))
      .finally(() => session.destroy());
    if (value instanceof ErrorReply) throw new Error(value.message);
    const keys = (textIn(value).match(/.+/g) ?? []).sort().map((line) => {
      const [db, key = '', dump = '', expiry] = line.split(' ');
      const row: RedisRow = {
        dump: Buffer.from(dump, 'hex').toString('base64'),
        expiresAt: Number(expiry) < 0 ? null : Number(expiry),
      };
      return [`${db}:${Buffer.from(key, 'hex').toString('latin1')}`, JSON.stringify([row])] as const;
    });
    const now = {
      kind: this.kind,
      database: '',
      schema: '',
      tables: Object.fromEntries(keys),
      sequences: {},
    } as const;
    const contents = (this.contents = shareUnchanged(this.contents, now));
    return () => contents;
  }

  close(): void {
    this.supervisor.close();
  }
}
