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
import { credentialsIn } from './login.ts';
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

const ASTERISK = 0x2a;

/** The default user accepts any password, but only if it is named. So it replaces the user of each login. */
function withDefaultUser(command: Buffer, args: readonly string[]): Buffer {
  const { at, values } = credentialsIn(args) ?? { at: 0, values: [] };
  return values.length === 0 ? command : encodeCommand(args.toSpliced(at, values.length, 'default', 'any'));
}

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
    let unread: Buffer = Buffer.alloc(0);
    client
      .on('end', () => backend.end())
      .on('data', (data) => {
        for (unread = Buffer.concat([unread, data]); unread.length > 0;) {
          // An inline command is passed on as it is.
          const next = unread[0] === ASTERISK ? parseValue(unread, 0) : { value: [], end: unread.length };
          if (next === null) return;
          if (!(next.end > 0)) return void client.destroy();
          backend.write(withDefaultUser(unread.subarray(0, next.end), [next.value].flat().map(String)));
          unread = unread.subarray(next.end);
        }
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
