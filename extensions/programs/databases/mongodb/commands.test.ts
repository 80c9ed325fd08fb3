import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { accessOf, formatMongoMessage, commandAction, skipsJournal } from './commands.ts';
import { MessageReader, bson, encodeCommand, expectsResponse, parseMessage } from './protocol.ts';
import type { Document } from './protocol.ts';

function response(body: Document): Buffer {
  const bytes = encodeCommand(body);
  bytes.writeInt32LE(1, 8);
  return bytes;
}

it.each([
  [encodeCommand({ find: 'users', filter: { id: 1 }, lsid: {} }), 'find users {"id":1}'],
  [response({ ok: 1, cursor: { firstBatch: [{ id: 1 }, { id: 2 }] } }), '2 documents: {"id":1}'],
  [response({ ok: 1, n: 1, nModified: 0 }), 'ok for 0 documents'],
  [response({ ok: 1, writeErrors: [{ code: 11_000, errmsg: 'duplicate' }] }), 'the error 11000: duplicate'],
  [response({ ok: 0, codeName: 'WriteConflict', errmsg: 'retry' }), 'the error WriteConflict: retry'],
  [encodeCommand({ update: 'a', updates: [{ q: 1 }] }), 'update a {"q":1}'],
  [encodeCommand({ aggregate: 1, pipeline: [1, 2] }), 'aggregate [1,2]'],
  [response({ ok: 1, cursor: { nextBatch: [] } }), 'no documents'],
  [response({ ok: 1, value: null }), 'no documents'],
  [response({ ok: 1, value: { id: 1 } }), '1 document: {"id":1}'],
  [response({ ok: 1, n: 1 }), 'ok for 1 document'],
  [response({ ok: 1 }), 'ok'],
  [response({ ok: 1, writeConcernError: { code: 64, errmsg: 'late' } }), 'the error 64: late'],
  [encodeCommand({}), ''],
  [Buffer.of(4, 0, 0, 0), null],
  [response({ ok: 1 }).fill(99, 0, 1), null],
  [Buffer.from('GET / HTTP/1.1\r\nhost: docs\r\n\r\n'), null],
])(
  'formats MongoDB commands, results and errors for the trace, and ignores other protocols (case %#)',
  (bytes, text) => {
    expect(formatMongoMessage(bytes)).toBe(text);
  },
);

it('reads document sequences, in chunks of any size', () => {
  const sequence = Buffer.concat([
    Buffer.from('\x01\0\0\0\0documents\0'),
    bson().serialize({ a: 1 }),
    bson().serialize({}),
  ]);
  sequence.writeInt32LE(sequence.length - 1, 1);
  const bytes = Buffer.concat([encodeCommand({ insert: 'users' }), sequence]);
  bytes.writeInt32LE(bytes.length);
  const reader = new MessageReader();
  expect([...bytes].flatMap((byte) => reader.take(Buffer.of(byte)))).toEqual([
    { isResponse: false, body: { insert: 'users', documents: [{ a: 1 }, {}] } },
  ]);
});

it('does not throw on a corrupted message', async () => {
  const whole = response({ ok: 1, cursor: { firstBatch: [{ id: 1 }] } });
  await fc.assert(
    fc.property(fc.nat(whole.length - 1), fc.nat(255), (at, byte) => {
      const bytes = Buffer.from(whole).fill(byte, at, at + 1);
      expect(formatMongoMessage(bytes) === null).toBe(parseMessage(bytes) === null);
    }),
    { seed: 1, numRuns: 1000 },
  );
});

it('counts a write as a change only if it has changed a document', () => {
  expect(commandAction({ update: 'items' }, { ok: 1, nModified: 1 })).toMatchObject({ changes: ['items'] });
  expect(commandAction({ update: 'items' }, { ok: 1, nModified: 0 })).toMatchObject({
    reads: ['items'],
    changes: [],
  });
  expect(commandAction({ findAndModify: 'a' }, { ok: 1, value: { text: 'the error' } })?.changes).toEqual([
    'a',
  ]);
  expect(commandAction({ hello: 1 }, { ok: 1 })).toBeNull();
});

it('tells the commands that read documents from those that write them', () => {
  const names = ['find', 'delete', 'createIndexes', 'hello'];
  expect(names.map((name) => accessOf({ [name]: 'a' }))).toEqual(['read', 'write', null, null]);
});

it.each([
  ['OP_QUERY', 2004, `\x02\0\0\0admin.$cmd\0${'\0'.repeat(8)}`, '', { a: 1 }, true],
  ['OP_REPLY', 1, '\0'.repeat(20), '', { a: 1 }, true],
  ['OP_MSG with a checksum', 2013, '\x01\0\0\0\0', 'csum', { a: 1 }, true],
  ['OP_MSG with moreToCome', 2013, '\x02\0\0\0\0', '', { a: 1 }, false],
  ['OP_COMPRESSED', 2012, '\0\0\0\0\0', '', undefined, true],
])('reads %s', (_name, operation, before, after, body, hasResponse) => {
  const bytes = Buffer.concat([
    Buffer.alloc(16),
    Buffer.from(before),
    bson().serialize({ a: 1 }),
    Buffer.from(after),
  ]);
  bytes.writeInt32LE(bytes.length);
  bytes.writeInt32LE(operation, 12);
  expect(parseMessage(bytes)?.body).toEqual(body);
  expect(expectsResponse(bytes)).toEqual(hasResponse);
});

it('takes at least a header from a stream, whatever length that states', () => {
  expect(new MessageReader().frames(Buffer.alloc(32)).map(({ length }) => length)).toEqual([16, 16]);
});

it.each([
  [undefined, false],
  [{ w: 'majority' }, false],
  [{ w: 1, j: true }, false],
  [{ w: 1 }, true],
  [{ w: 0 }, true],
])('knows whether the write concern %j skips the journal', (writeConcern, expected) => {
  expect(skipsJournal({ insert: 'items', writeConcern })).toBe(expected);
});
