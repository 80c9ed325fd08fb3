import { expect, it } from 'vitest';
import { encodeCommand } from '../databases/redis/protocol.ts';
import { CallSequence, haveSameResult } from './call.ts';
import type { Call } from './call.ts';
import { HttpProtocol } from './protocols/http-and-smtp.ts';
import type { Operation } from './protocols/protocol.ts';
import { RedisProtocol } from './protocols/redis.ts';
import { sqlOperation } from './protocols/sql.ts';

/** Returns the calls of one connection. A statement ends with the keys that it returns, or the number of changed rows. */
function sqlCalls(
  ...statements: readonly (readonly [string, readonly string[] | number, string?])[]
): Call[] {
  const calls = new CallSequence({ client: 1, server: 0, connection: 'c', kind: 'postgres' });
  let isInTransaction = false;
  return statements.map(([sql, found, result = '']) => {
    isInTransaction = sql === 'begin' || (isInTransaction && !/^(?:commit|rollback)/.test(sql));
    const rows = typeof found === 'number' ? { keys: [], changed: found } : { keys: found, changed: 0 };
    return calls.next(
      sqlOperation(sql) as Operation,
      { result, isError: false, isInTransaction, rows },
      0,
      0,
    );
  });
}

function redisCall(command: string, reply: string): Call {
  const protocol = new RedisProtocol('cache');
  const operation = protocol.split(encodeCommand(command.split(' ')))[0].operation as Operation;
  const calls = new CallSequence({ client: 1, server: 0, connection: 'c', kind: 'redis' });
  return calls.next(operation, protocol.replies(Buffer.from(reply))[0], 0, 0);
}

it('names a commit after the last write of its transaction, and counts the writes only then', () => {
  const calls = sqlCalls(['begin', 0], ['delete from a', 2], ['insert into b values (7)', 1], ['commit', 0]);
  expect(calls.map(({ committed }) => committed.length)).toEqual([0, 0, 0, 2]);
  expect(calls[3]).toMatchObject({ pattern: 'commit of insert into b values (?)', hasResult: true });
});

it.each([
  ['delete from a', 0, 'commit', 'COMMIT'],
  ['delete from a', 1, 'rollback', 'ROLLBACK'],
  ['delete from a', 1, 'commit', 'ROLLBACK'],
])('after "%s" of %i rows, a %s with the tag %s has no result', (write, rows, end, tag) => {
  expect(sqlCalls(['begin', 0], [write, rows], [end, 0, tag])[2]).toMatchObject({
    hasResult: false,
    committed: [],
  });
});

it('recognizes the same work by a shared row, or else by the text without its times', () => {
  const [one, both, other] = sqlCalls(['table a', ['1']], ['table a', ['2', '1']], ['table a', ['2']]);
  expect([both, other].map((call) => haveSameResult(one, call))).toEqual([true, false]);
  const [first, later, unrelated] = sqlCalls(
    ["update a set at = '2026-01-01 00:00:01' where id = 1", 1],
    ["update a set at = '2026-01-01 00:00:09' where id = 1", 1],
    ["update a set at = '2026-01-01 00:00:01' where id = 2", 1],
  );
  expect([later, unrelated].map((call) => haveSameResult(first, call))).toEqual([true, false]);
});

it.each([
  ['RPOP jobs:7', '$-1\r\n', 'rpop jobs:?', false],
  ['SMEMBERS due', '*0\r\n', 'smembers due', false],
  ['SREM due x', ':0\r\n', 'srem due', false],
  ['SET lock token NX', '+OK\r\n', 'set lock', true],
  ['EVALSHA 0a1b 1 queue x', '$1\r\nx\r\n', 'eval … queue', true],
])(
  'the command %s with the reply %j has the pattern "%s", and a result: %s',
  (command, reply, pattern, hasResult) => {
    expect(redisCall(command, reply)).toMatchObject({ pattern, hasResult });
  },
);

it('does not take the name of a queue in Redis for shared work', () => {
  const pop = (job: string): Call => redisCall('BRPOP q 0', `*2\r\n$1\r\nq\r\n$1\r\n${job}\r\n`);
  expect(['a', 'b'].map((job) => haveSameResult(pop('a'), pop(job)))).toEqual([true, false]);
});

it('finds an HTTP request once, wherever its first line is divided', () => {
  const request = Buffer.from('POST /hooks/1 HTTP/1.1\r\nhost: api\r\n\r\n');
  for (let at = 1; at < request.length; at += 1) {
    const protocol = new HttpProtocol('api');
    const units = [request.subarray(0, at), request.subarray(at)].flatMap((part) => protocol.split(part));
    expect(units.flatMap(({ operation }) => operation?.text ?? [])).toEqual(['POST api/hooks/1']);
  }
});
