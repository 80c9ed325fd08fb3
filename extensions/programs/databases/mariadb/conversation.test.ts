import { expect, it } from 'vitest';
import type { TracedAction } from '../../../../sim/index.ts';
import { Conversation } from './conversation.ts';
import { encodePacket, encodeQuery } from './protocol.ts';
import { errorPacket, okPacket, packets, resultSet } from './testing/packets.ts';

it('traces a DDL statement after the transaction that it implicitly commits', () => {
  const conversation = new Conversation(() => 1);
  conversation.isLoggedIn = true;
  const told: TracedAction[] = [];
  const exchange = (statement: string, isInTransaction: boolean): void => {
    conversation.fromClient(encodeQuery(statement));
    const done = encodePacket({ sequence: 1, body: Buffer.of(0, 0, 0, Number(isInTransaction), 0, 0, 0) });
    conversation.fromServer(done, (action) => told.push(action()));
  };
  exchange('begin', true);
  exchange('alter table `orders` drop amount', false);
  expect(told.slice(1)).toEqual([
    { did: expect.objectContaining({ result: 'COMMIT', then: 'ends' }) as unknown, of: 'transaction 1' },
    {
      did: { kind: 'statement', reads: [], changes: ['orders'], result: 'ALTER' },
      reads: [],
      changes: ['orders'],
    },
  ]);
});

it("traces the text of a write that has waited, and that it is outside its client's open transaction", () => {
  const conversation = new Conversation(
    () => 1,
    () => true,
  );
  conversation.isLoggedIn = true;
  const told: TracedAction[] = [];
  conversation.fromClient(encodeQuery('drop table a'));

  for (const bytes of [Buffer.alloc(0), okPacket()])
    conversation.fromServer(bytes, (action) => told.push(action()));

  expect(told.at(-1)?.did).toMatchObject({ waited: 'drop table a', isBesideTransaction: true });
});

it('follows transactions through errors, waits and prepared statements', () => {
  let transactions = 0;
  const conversation = new Conversation(() => (transactions += 1));
  conversation.isLoggedIn = true;
  const nothing = Buffer.alloc(0);
  const exchange = (command: string, ...responses: Buffer[]) => {
    const actions: string[] = [];
    const request = packets(0, command);
    expect(conversation.fromClient(request.subarray(0, 3))).toEqual({ passed: nothing });
    expect(conversation.fromClient(request.subarray(3))).toEqual({ passed: request });
    const { statement } = conversation;
    const trace = (action: () => TracedAction) => {
      const { did, of } = action();
      actions.push([did.result ?? 'waits', of, did.then].filter(Boolean).join(', '));
    };
    for (const bytes of responses) expect(conversation.fromServer(bytes, trace)).toEqual(bytes);
    return {
      statement,
      actions,
      isInTransaction: conversation.isInTransaction,
      error: conversation.takeError(),
    };
  };
  expect(exchange('\x03drop table a', okPacket())).toEqual({
    statement: 'drop table a',
    actions: ['DROP'],
    isInTransaction: false,
    error: null,
  });
  expect(exchange('\x16bad', errorPacket(1064, 'syntax'))).toEqual({
    statement: null,
    actions: ['the error 1064: syntax'],
    isInTransaction: false,
    error: 'syntax',
  });
  expect(exchange('\x16delete from a', packets(1, '\0\x07\0\0\0\0\0\0\0'))).toEqual({
    statement: null,
    actions: [],
    isInTransaction: false,
    error: null,
  });
  expect(exchange('\x17\x07\0\0\0', nothing, nothing, okPacket(2, 1))).toEqual({
    statement: 'delete from a',
    actions: ['waits', 'DELETE 2, transaction 1'],
    isInTransaction: true,
    error: null,
  });
  expect(exchange('\x03create temporary table b', okPacket(0, 1))).toEqual({
    statement: 'create temporary table b',
    actions: ['CREATE, transaction 1'],
    isInTransaction: true,
    error: null,
  });
  expect(
    exchange('\x03select sleep (1)', nothing, resultSet('\xfe\0\0\x01\0', '\x010', '\xfe\0\0\x01\0')),
  ).toEqual({
    statement: 'select sleep (1)',
    actions: ['1 row: 0, transaction 1'],
    isInTransaction: true,
    error: null,
  });
  expect(exchange('\x03select 1', errorPacket(1205, 'timeout'))).toEqual({
    statement: 'select 1',
    actions: ['the error 1205: timeout, transaction 1'],
    isInTransaction: true,
    error: 'timeout',
  });
  expect(exchange('\x03drop table a', errorPacket(1213, 'deadlock'))).toEqual({
    statement: 'drop table a',
    actions: ['the error 1213: deadlock, transaction 1, ends'],
    isInTransaction: false,
    error: 'deadlock',
  });
  expect(exchange('\x03select 1', resultSet('\xfe\0\0\x01\0\0\0'))).toEqual({
    statement: 'select 1',
    actions: ['0 rows, transaction 2'],
    isInTransaction: true,
    error: null,
  });
  expect(exchange('\x0e', okPacket())).toEqual({
    statement: null,
    actions: [],
    isInTransaction: true,
    error: null,
  });
  expect(exchange('\x03 commit -- drop', okPacket())).toEqual({
    statement: ' commit -- drop',
    actions: ['COMMIT, transaction 2, ends'],
    isInTransaction: false,
    error: null,
  });
  expect(exchange('\x03begin', okPacket(0, 1))).toEqual({
    statement: 'begin',
    actions: ['BEGIN, transaction 3'],
    isInTransaction: true,
    error: null,
  });
  expect(exchange('\x1f', okPacket())).toEqual({
    statement: null,
    actions: [],
    isInTransaction: false,
    error: null,
  });
});

it('hides TLS and passwords from the server, and its random challenges from the client', () => {
  const conversation = new Conversation(() => 1);
  const fromServer = (bytes: Buffer) => conversation.fromServer(bytes, () => undefined);
  const greeting = (random: string, flags: string) =>
    packets(0, `\x0a11.4\0id00${random.repeat(8)}\0${flags}${'-'.repeat(16)}${random.repeat(12)}\0method\0`);
  const [withTls, withoutTls] = ['\0\x0a', '\0\x02'].map((flags) => flags.padEnd(32, '\0'));

  expect(fromServer(greeting('r', '\x21\x02'))).toEqual(greeting('s', '\x01\x0a'));
  expect(conversation.fromClient(Buffer.concat([packets(1, withTls), Buffer.from('hello')]))).toEqual({
    passed: Buffer.alloc(0),
    encrypted: Buffer.from('hello'),
  });
  expect(conversation.fromClient(packets(2, `${withTls}ann\0\x02pwdb\0`))).toEqual({
    passed: packets(1, `${withoutTls}ann\0\0db\0`),
    user: 'ann',
  });
  expect(fromServer(packets(2, `\xfemethod\0${'r'.repeat(20)}\0`))).toEqual(
    packets(3, `\xfemethod\0${'s'.repeat(20)}\0`),
  );
  expect(conversation.fromClient(packets(4, withoutTls))).toEqual({ passed: packets(3, '') });
  expect(fromServer(packets(4, '\0\0\0\x02'))).toEqual(packets(5, '\0\0\0\x02'));
  expect(conversation.isLoggedIn).toBe(true);

  expect(conversation.fromClient(packets(0, '\x11bob\0\x02pwdb\0'))).toEqual({
    passed: packets(0, '\x11bob\0\0db\0'),
    user: 'bob',
  });
  expect(conversation.isLoggedIn).toBe(false);
  expect(fromServer(errorPacket(1045, 'denied'))).toEqual(errorPacket(1045, 'denied'));
  expect(conversation.isLoggedIn).toBe(true);
});

it('passes on truncated packets and the later parts of a long command as they are', () => {
  const conversation = new Conversation(() => 1);
  for (const bytes of [packets(0, '\x01'), packets(1, 'x')])
    expect(conversation.fromClient(bytes).passed).toEqual(bytes);
  conversation.isLoggedIn = true;
  for (const bytes of [
    packets(1, '\x11a\0\x01b', '\x03a'),
    packets(0, '\x17\0\0\0'),
    packets(0, '\x0e\x08'.padEnd(32)),
  ]) {
    expect(conversation.fromClient(bytes)).toEqual({ passed: bytes });
    expect(conversation.isLoggedIn).toBe(true);
    expect(conversation.statement).toBeNull();
  }
});

it('traces the text of a statement only if it was prepared', () => {
  const conversation = new Conversation(() => 1);
  conversation.isLoggedIn = true;
  const texts: unknown[] = [];
  for (const command of ['\x16do 1', '\x17\0\0\0\0', '\x19\0\0\0\0', '\x03do 2']) {
    conversation.fromClient(packets(0, command));
    conversation.fromServer(okPacket(), (action) => texts.push(action().did.prepared));
  }
  expect(texts).toEqual(['do 1', undefined]);
});
