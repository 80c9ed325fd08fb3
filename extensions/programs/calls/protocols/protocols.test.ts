import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { encodeLogin, encodePacket, encodeQuery } from '../../databases/mariadb/protocol.ts';
import { encodeMessage, encodeStartupMessage } from '../../databases/postgres/messages.ts';
import { encodeCommand } from '../../databases/redis/protocol.ts';
import { MariadbProtocol } from './mariadb.ts';
import { HttpProtocol, SmtpProtocol } from './http-and-smtp.ts';
import { PostgresProtocol } from './postgres.ts';
import type { Protocol } from './protocol.ts';
import { RedisProtocol } from './redis.ts';
import { sqlOperation } from './sql.ts';

const message = (kind: string, body: string): Buffer =>
  encodeMessage({ kind, body: Buffer.from(body, 'latin1') });

const CONVERSATIONS: readonly (readonly [string, () => Protocol, readonly Buffer[], readonly string[]])[] = [
  [
    'PostgreSQL',
    () => new PostgresProtocol(),
    [
      encodeStartupMessage({ user: 'app' }),
      message('Q', "set time zone 'UTC'\0"),
      message('P', '\0delete from a where id = $1\0\0\0'),
      message('B', '\0\0\0\0\0\x01\0\0\0\x017\0\0'),
      message('E', '\0\0\0\0\0'),
      message('S', ''),
    ],
    ['delete from a where id = 7'],
  ],
  [
    'MariaDB',
    () => new MariadbProtocol(),
    [encodeLogin('app', 0), encodeQuery('select 1'), encodeQuery('delete from `a`')],
    ['delete from a'],
  ],
  [
    'Redis',
    () => new RedisProtocol('cache'),
    [['PING'], ['get', 'a'], ['MULTI'], ['INCR', 'a'], ['EXEC']].map(encodeCommand),
    ['GET a', 'MULTI; INCR a; EXEC'],
  ],
  [
    'SMTP',
    () => new SmtpProtocol('mail'),
    [Buffer.from('EHLO app\r\nDATA\r\nHello.\r\n.\r\n')],
    ['send a mail through mail'],
  ],
];

it.each(CONVERSATIONS)(
  'finds the operations of %s, and keeps the bytes, however they arrive',
  async (_name, create, parts, texts) => {
    const bytes = Buffer.concat(parts);
    await fc.assert(
      fc.property(fc.uniqueArray(fc.integer({ min: 1, max: bytes.length - 1 })), (cuts) => {
        const protocol = create();
        const starts = [0, ...cuts.sort((a, b) => a - b)];
        const units = starts.flatMap((start, at) => protocol.split(bytes.subarray(start, starts[at + 1])));
        expect(Buffer.concat(units.map((unit) => unit.bytes))).toEqual(bytes);
        expect(units.flatMap(({ operation }) => operation?.text ?? [])).toEqual(texts);
      }),
      { seed: 1, numRuns: 50 },
    );
  },
);

it.each([...CONVERSATIONS, ['HTTP', () => new HttpProtocol('api'), [], []] as const])(
  'passes on only a prefix of any bytes as %s',
  async (_name, create, parts) => {
    await fc.assert(
      fc.property(fc.nat(parts.length), fc.array(fc.uint8Array({ minLength: 1 })), (valid, noise) => {
        const protocol = create();
        const chunks = [...parts.slice(0, valid), ...noise.map((each) => Buffer.from(each))];
        const passed = Buffer.concat(
          chunks.flatMap((chunk) => protocol.split(chunk).map(({ bytes }) => bytes)),
        );
        for (const chunk of noise) protocol.replies(Buffer.from(chunk));
        expect(Buffer.concat(chunks).subarray(0, passed.length)).toEqual(passed);
      }),
      { seed: 1, numRuns: 100 },
    );
  },
);

it('gives a statement the same shape with other values', () => {
  const [one, other] = [
    'update public."Items" set a = \'x\' where id in (1, 2)',
    'update public."Items" set a = null where id in (30)',
  ].map((sql) => sqlOperation(sql));
  expect(one?.shape).toBe(other?.shape);
  expect(one?.writes).toEqual(['items']);
});

it('gives each pipelined command of MariaDB one reply, after the last of its results', () => {
  const packets = (sequence: number, ...bodies: string[]): Buffer =>
    Buffer.concat(bodies.map((body) => encodePacket({ sequence, body: Buffer.from(body, 'latin1') })));
  const ok = (status: number): string => `\0\x01\0${String.fromCharCode(status)}\0\0\0`;
  const protocol = new MariadbProtocol();
  protocol.split(encodeLogin('app', 0));
  const units = protocol.split(
    packets(0, '\x16delete from a', '\x17\xff\xff\xff\xff', '\x03delete from b; commit'),
  );
  expect(units.map(({ operation }) => operation?.writes)).toEqual([undefined, ['a'], ['b']]);
  const replies = [...packets(1, '\0\x07'.padEnd(12, '\0'), ok(1), ok(9), ok(0))].flatMap((byte) =>
    protocol.replies(Buffer.of(byte)),
  );
  expect(replies.map(({ isInTransaction }) => isInTransaction)).toEqual([true, false]);
});

it.each([
  [Buffer.from([0x82, 0xa5, 0x61]), /^GET \(binary [\da-f]{8}\)$/],
  [Buffer.from([1, 7]), /^GET \(binary [\da-f]{8}\)$/],
  [Buffer.from('café\n'), /^GET café\n$/],
])('prints an argument of Redis only if it is text (%#)', (key, text) => {
  const command = `*2\r\n$3\r\nGET\r\n$${key.length}\r\n${key.toString('latin1')}\r\n`;
  expect(new RedisProtocol('cache').split(Buffer.from(command, 'latin1'))[0]?.operation?.text).toMatch(text);
});

it('gives each Execute of PostgreSQL its result, whether a Sync or a Flush follows it', async () => {
  const batches = fc.array(fc.record({ flushes: fc.nat(3), failing: fc.nat(5) }));
  await fc.assert(
    fc.property(batches, (all) => {
      const protocol = new PostgresProtocol();
      protocol.split(encodeStartupMessage({ user: 'app' }));
      protocol.replies(message('Z', 'I'));
      const executes = all.flatMap(({ flushes, failing }) =>
        Array.from({ length: flushes + 1 }, (_, at) => ({ at, failing, isLast: at === flushes })),
      );
      const sent = executes.flatMap(({ isLast }) => [
        message('E', '\0\0\0\0\0'),
        message(isLast ? 'S' : 'H', ''),
      ]);
      const received = executes.flatMap(({ at, failing, isLast }) => [
        ...(at > failing ? [] : [at === failing ? message('E', 'Mno\0\0') : message('C', `DELETE ${at}\0`)]),
        ...(isLast ? [message('Z', 'I')] : []),
      ]);
      expect(protocol.split(Buffer.concat(sent)).filter(({ hasReply }) => hasReply)).toHaveLength(
        executes.length,
      );
      expect(protocol.replies(Buffer.concat(received)).map(({ result }) => result)).toEqual(
        executes.map(({ at, failing }) =>
          at > failing ? '' : at === failing ? 'the error "no"' : `DELETE ${at}`,
        ),
      );
    }),
    { seed: 1 },
  );
});
