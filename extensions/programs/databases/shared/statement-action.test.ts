import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { encodeMessage, encodeStartupMessage } from '../postgres/messages.ts';
import {
  formatConversation,
  formatStatement,
  isRejected,
  statementAction,
  lockWaitAction,
} from './statement-action.ts';
import { beginsTransaction, endsTransaction } from '../postgres/statements.ts';
import type { StatementAction } from './statement-action.ts';

const said = (...messages: readonly (readonly [string, string])[]): string | null =>
  formatConversation(
    Buffer.concat(messages.map(([kind, body]) => encodeMessage({ kind, body: Buffer.from(body, 'latin1') }))),
  );

/** Builds the messages that `pg` sends for a statement with a parameter. */
const WITH_VALUE = [
  ['P', '\0select stock from items where id = $1\0\0\0'],
  ['B', '\0\0\0\0\0\x01\0\0\0\x04lamp\0\0'],
  ['D', 'P\0'],
  ['E', '\0\0\0\0\0'],
  ['S', ''],
] as const;

it('formats client and server messages for the trace', () => {
  expect(said(...WITH_VALUE)).toBe("select stock from items where id = 'lamp'");
  expect(said(['Q', 'begin\0'])).toBe('begin');
  expect(said(['D', '\0\x02\0\0\0\x011\xff\xff\xff\xff'], ['C', 'SELECT 1\0'], ['Z', 'T'])).toBe(
    '1 row: 1, null',
  );
  expect(said(['C', 'UPDATE 1\0'], ['Z', 'T'])).toBe('UPDATE 1');
  expect(said(['E', 'SERROR\0C40P01\0Mdeadlock detected\0\0'], ['Z', 'E'])).toBe(
    'the error "deadlock detected"',
  );
  expect(said(['d', '1\n'], ['c', ''])).toBe('rows to copy');
  expect(said(['A', '\0\0\0\x07news\0first\0'])).toBe("the notification on news: 'first'");
  expect(formatConversation(encodeStartupMessage({ user: 'ann', database: 'shop' }))).toBe(
    'a login request of ann for shop',
  );
  const whole = encodeMessage({ kind: 'P', body: Buffer.from('\0select stock from items\0\0\0') });
  expect(formatConversation(whole.subarray(0, 18))).toBe('the start of select stock');
  const encrypt = Buffer.from('0000000804d2162f', 'hex');
  expect(formatConversation(encrypt)).toBe('a TLS request');
});

it('does not format data of other protocols', async () => {
  for (const method of ['GET', 'PUT', 'POST', 'PATCH', 'QUERY'])
    expect(formatConversation(Buffer.from(`${method} /orders HTTP/1.1\r\n\r\n`))).toBeNull();
  await fc.assert(
    fc.property(fc.string({ minLength: 1 }), (text) => {
      expect(formatConversation(Buffer.from(text.replaceAll('\0', ' ')))).toBeNull();
    }),
    { seed: 1 },
  );
});

it.each([
  ["select stock from items where id = 'lamp'", '1 row: 1', 'reads items: 1 row: 1'],
  ["update items set stock = 1 where id = 'lamp'", 'UPDATE 1', 'changes items: UPDATE 1'],
  ["update items set stock = 1 where id = 'lamp'", 'UPDATE 0', 'reads items: UPDATE 0'],
  ['commit', 'COMMIT', undefined],
])('describes the result of %s', (statement, result, words) => {
  expect(formatStatement(statementAction(statement, result).did as StatementAction)).toBe(words);
});

it('names the transaction of a statement, and whether it waits or ends', () => {
  const words = ({ did }: { readonly did?: unknown }) => formatStatement(did as StatementAction);
  expect(words(statementAction('select 1 from items', '1 row: 1', { transaction: 2 }))).toBe(
    'transaction 2 reads items: 1 row: 1',
  );
  expect(words(statementAction('commit', 'COMMIT', { transaction: 2, then: 'ends' }))).toBe(
    'transaction 2 ends: COMMIT',
  );
  expect(words(lockWaitAction(2))).toBe('transaction 2 waits for a lock');
  expect(words(lockWaitAction(null))).toBe('waits for a lock');
});

it('detects where a transaction begins and ends', () => {
  const begin = ['BEGIN', 'begin;', 'start transaction isolation level serializable'];
  const end = ['COMMIT', 'rollback;', 'end', 'abort'];
  const others = [
    'begin; select 1; commit',
    'rollback to savepoint a',
    'ROLLBACK TO a',
    'savepoint begin',
    'select 1',
  ];
  expect([...begin, ...end, ...others].filter(beginsTransaction)).toEqual(begin);
  expect([...begin, ...end, ...others].filter(endsTransaction)).toEqual(end);
});

it.each([
  ['X', 'a disconnect'],
  ['PS', 'a statement to prepare'],
  ['RSZ', 'a login confirmation'],
  ['SD', 'the rest of a response'],
  ['ZS', 'the rest of a response'],
  ['dd', 'rows to copy'],
  ['f', 'rows to copy'],
  ['Hdc', 'the rest of a response'],
  ['dcZ', 'the rest of a response'],
  ['cZ', 'the rest of a response'],
  ['P?S', null],
  ['Z?Z', null],
  ['', null],
])('formats empty messages of the types %j as %s', (kinds, text) => {
  expect(said(...Array.from(kinds, (kind) => [kind, ''] as const))).toBe(text);
});

it.each([
  ['Q\0\0\0\x0bselect', 'the start of select'],
  ['P\0\0\0\x40name\0select', 'the start of select'],
  ['Q\0\0\0\x0aselect more', null],
  ['Q\0\0\0\x40?select', null],
  ['Q\0\0\0\x40select\0x', null],
  ['xQ\0\0\0\x40select', null],
  ['\0\0\0\x08\x04\xd2\x16\x2fx', null],
  ['\0\0\0\x08\x04\xd2\x16\x30', null],
  ['\0\0\0\x09\0\x03\0\0\0', null],
])('formats the partial or initial bytes %j as %s', (bytes, text) => {
  expect(formatConversation(Buffer.from(bytes, 'latin1'))).toBe(text);
});

it('names the rows of a statement unless it ends its transaction, and the text of a prepared one', () => {
  const did = { kind: 'statement', reads: [], changes: ['a'], result: 'DELETE 1' };
  const statement = 'delete from a where id = 1';
  expect(statementAction(statement, 'DELETE 1')).toStrictEqual({
    did,
    reads: [],
    changes: ['a where id = 1'],
  });
  const ends = { transaction: 2, then: 'ends' } as const;
  expect(statementAction(statement, 'DELETE 1', ends)).toStrictEqual({
    did: { ...did, ...ends },
    of: 'transaction 2',
  });
  expect(formatStatement(statementAction(statement, 'DELETE 1', { isPrepared: true }).did)).toBe(
    `executes ${statement}: DELETE 1`,
  );
  expect(statementAction(statement, '1 row: DELETE 0').changes).toHaveLength(1);
  const result = 'the error "no"';
  expect([{ ...did, result }, did, { kind: 'write', result }, { result }].map(isRejected)).toEqual([
    true,
    false,
    false,
    false,
  ]);
});
