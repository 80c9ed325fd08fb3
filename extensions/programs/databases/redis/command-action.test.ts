import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatExchange, commandAction, formatValue } from './command-action.ts';
import { CommandTable } from './commands.ts';
import { Conversation } from './conversation.ts';
import { ErrorReply, encodeCommand } from './protocol.ts';

it('formats commands and replies for the trace', () => {
  const asked = Buffer.concat([
    encodeCommand(['SET', 'name', 'two words']),
    encodeCommand(['INCR', 'stock']),
  ]);
  expect(formatExchange(asked, 'server')).toBe('SET name "two words"; INCR stock');
  expect(formatExchange(Buffer.from('+OK\r\n:3\r\n'), 'client')).toBe('OK; 3');
  expect(formatExchange(Buffer.from('*3\r\n$1\r\na\r\n$-1\r\n%1\r\n+b\r\n#t\r\n'), 'client')).toBe(
    '[a, nothing, { b: true }]',
  );
  expect(formatExchange(Buffer.from('-ERR no\r\n'), 'client')).toBe('the error "ERR no"');
});

it('does not format data of other protocols', async () => {
  expect(formatExchange(Buffer.from('GET /orders HTTP/1.1\r\n\r\n'), 'server')).toBeNull();
  await fc.assert(
    fc.property(fc.string(), fc.constantFrom('client' as const, 'server' as const), (text, to) => {
      expect(formatExchange(Buffer.from(text.replaceAll('\n', ' ')), to)).toBeNull();
    }),
    { seed: 1 },
  );
});

/** Excerpts from the reply of Redis 7 to COMMAND. */
const range = (
  flags: readonly string[],
  begin: readonly (string | number)[],
  last: number,
  limit = 0,
): unknown => [
  ...['flags', flags, 'begin_search', ['type', 'any', 'spec', begin]],
  ...['find_keys', ['type', 'range', 'spec', ['lastkey', last, 'keystep', 1, 'limit', limit]]],
];
const numbered = [
  ...['flags', ['RW', 'access', 'update'], 'begin_search', ['type', 'index', 'spec', ['index', 2]]],
  ...['find_keys', ['type', 'keynum', 'spec', ['keynumidx', 0, 'firstkey', 1, 'keystep', 1]]],
];
const commands = new CommandTable([
  ['get', 2, ['readonly'], 1, 1, 1, [], [], [range(['RO', 'access'], ['index', 1], 0)], []],
  ['del', -2, ['write'], 1, -1, 1, [], [], [range(['RM', 'delete'], ['index', 1], -1)], []],
  ['incr', 2, ['write'], 1, 1, 1, [], [], [range(['RW', 'access', 'update'], ['index', 1], 0)], []],
  ['eval', -3, [], 0, 0, 0, [], [], [numbered], []],
  [
    'xread',
    -4,
    ['readonly', 'blocking'],
    0,
    0,
    0,
    [],
    [],
    [range(['RO'], ['keyword', 'STREAMS', 'startfrom', 1], -1, 2)],
  ],
  [
    'pairs',
    -3,
    [],
    0,
    0,
    0,
    [],
    [],
    [
      [
        'flags',
        ['RO'],
        'begin_search',
        ['spec', ['index', 1]],
        'find_keys',
        ['spec', ['keynumidx', 1, 'firstkey', 2, 'keystep', 2]],
      ],
    ],
  ],
  // These entries have the format of Redis 6.
  ['echo', 2, [], 0, 0, 0, []],
  ['mset', -3, ['write'], 1, -1, 2, []],
  ['mget', -2, ['readonly'], 1, -1, 1, []],
  ['blpop', -3, ['write'], 1, -2, 1, []],
  ['smove', 4, ['write'], 1, 2, 1, []],
] as never);

it.each([
  ['GET a', ['a'], []],
  ['DEL a b', [], ['a', 'b']],
  ['incr a', ['a'], ['a']],
  ['EVAL script 2 a b c', ['a', 'b'], ['a', 'b']],
  ['XREAD COUNT 1 STREAMS a b 0 0', ['a', 'b'], []],
  ['MSET a 1 b 2', [], ['a', 'b']],
  ['MGET a b', ['a', 'b'], []],
  ['BLPOP a b 0', [], ['a', 'b']],
  ['SMOVE a b c', [], ['a', 'b']],
  ['XREAD COUNT 1', [], []],
  ['PING', [], []],
  ['ECHO a', [], []],
  ['PAIRS x 2 a 1 b 2 c', ['a', 'b'], []],
])('finds the keys that %s reads and changes', (command, reads, changes) => {
  expect(commandAction({ command: command.split(' '), reply: 'OK' }, commands)).toMatchObject({
    reads,
    changes,
  });
});

it('matches each command with its reply, including those of a transaction', () => {
  const conversation = new Conversation();
  const ask = (...texts: readonly string[]): void => {
    for (const text of texts) conversation.fromClient(encodeCommand(text.split(' ')));
  };
  const answers = (text: string): readonly string[] =>
    conversation
      .fromServer(Buffer.from(text))
      .map(({ command, reply: response }) => `${command.join(' ')}: ${formatValue(response)}`);
  ask('SUBSCRIBE one two', 'PING');
  const subscribed = (name: string): string => `*3\r\n$9\r\nsubscribe\r\n$3\r\n${name}\r\n:1\r\n`;
  expect(
    answers(`${subscribed('one')}${subscribed('two')}*3\r\n+message\r\n+one\r\n+hi\r\n+PONG\r\n`),
  ).toEqual(['SUBSCRIBE one two: [subscribe, one, 1]', 'PING: PONG']);
  ask('MULTI', 'INCR a', 'INCR b', 'EXEC');
  expect(answers('+OK\r\n+QUEUED\r\n+QUEUED\r\n*2\r\n:1\r\n:2\r\n')).toEqual([
    'MULTI: OK',
    'INCR a: 1',
    'INCR b: 2',
  ]);
});

it('formats only whole commands, and quotes empty arguments', () => {
  const texts = ['*2\r\n$3\r\nGET\r\n$0\r\n\r\n', '*0\r\n', '+OK\r\n', '*1\r\n+PING\r\n*', '*x\r\n'];
  expect(texts.map((text) => formatExchange(Buffer.from(text), 'server'))).toEqual([
    'GET ""',
    null,
    null,
    null,
    null,
  ]);
});

it('names a key once, and as changed only if the command has succeeded', () => {
  const did = (name: string, reply: unknown) => commandAction({ command: [name, 'a'], reply }, commands).did;
  expect(did('GET', 1)).toMatchObject({ reads: ['a'], changes: [] });
  expect(did('INCR', 1)).toMatchObject({ reads: [], changes: ['a'] });
  expect(did('INCR', new ErrorReply('no'))).toMatchObject({ changes: [] });
});
