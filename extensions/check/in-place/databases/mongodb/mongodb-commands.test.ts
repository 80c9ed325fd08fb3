import { expect, it } from 'vitest';
import { bson, encodeCommand, parseMessage } from '../../../../programs/api/mongodb.ts';
import { CopyNames } from '../copy-names.ts';
import { observeMessage, rewriteMessage, withOriginalNames } from './mongodb-commands.ts';

const CONTEXT = { copyFor: (name: string) => Promise.resolve(`copy_${name}`), passedOn() {} };

it.each([
  [
    'admin',
    'unchanged',
    'isMaster find commitTransaction startSession endSessions getParameter listDatabases serverStatus',
  ],
  ['admin', 'passed on', 'createUser dropAllRolesFromDatabase setParameter replSetInitiate'],
  ['admin', 'refused', 'insert resetParameter settle forgetAll serverStatusReset undropUser'],
  ['shop', 'unchanged', 'hello saslStart'],
  ['shop', 'refused', 'createUser bulkWrite killAllSessions killAllSessionsByPattern'],
  ['shop', 'redirected', 'find mapping pingAll noshutdown shutdownLater'],
  ['shop_admin', 'redirected', 'insert'],
  ['localized', 'redirected', 'insert'],
])('in %s, these commands are %s: %s', async ($db, expected, names) => {
  for (const name of names.split(' ')) {
    let unchanged = 'unchanged';
    const message = encodeCommand({ [name]: 'a', $db });
    const outcome = await rewriteMessage(message, {
      ...CONTEXT,
      passedOn: () => (unchanged = 'passed on'),
    }).then(
      (rewritten) => (rewritten.equals(message) ? unchanged : 'redirected'),
      (error: Error) => error.message.replace(/.*beyond the copy$/, 'refused'),
    );
    expect(outcome, name).toEqual(expected);
  }
});

it('renames a collection between copies only, and keeps the types of other fields', async () => {
  const rename = (renameCollection: string, to: string) =>
    encodeCommand({ renameCollection, to, txnNumber: bson().Long.ONE, $db: 'admin' });
  expect(await rewriteMessage(rename('a.b.c', 'd.e'), CONTEXT)).toEqual(rename('copy_a.b.c', 'copy_d.e'));
  await expect(rewriteMessage(rename('a.b', 'local.b'), CONTEXT)).rejects.toThrow('on local.b');
});

it('finds the command behind a sequence of documents', async () => {
  const plain = encodeCommand({ insert: 'a', $db: 'shop' });
  const sequence = Buffer.concat([Buffer.from('\u0001\0\0\0\0documents\0'), bson().serialize({ n: 1 })]);
  sequence.writeInt32LE(sequence.length - 1, 1);
  const message = Buffer.concat([plain.subarray(0, 20), sequence, plain.subarray(20)]);
  message.writeInt32LE(message.length);
  expect(parseMessage(await rewriteMessage(message, CONTEXT)).body).toEqual({
    insert: 'a',
    documents: [{ n: 1 }],
    $db: 'copy_shop',
  });
});

it('refuses a message whose database it cannot replace', async () => {
  const withChecksum = Buffer.concat([
    encodeCommand({ find: 'a', $db: 'shop' }).fill(1, 16, 17),
    Buffer.alloc(4),
  ]);
  withChecksum.writeInt32LE(withChecksum.length);
  for (const message of [withChecksum, encodeCommand({ find: 'a', $db: 1 })])
    await expect(rewriteMessage(message, CONTEXT)).rejects.toThrow('cannot be read');
  await expect(
    rewriteMessage(encodeCommand({ find: 'a', $db: 'shop', filter: { $db: 'b' } }), CONTEXT),
  ).rejects.toThrow('cannot be redirected');
});

it.each([
  [{ ping: 1, $db: 'shop' }, []],
  [{ find: 'a', $db: 'local' }, []],
  [{ find: 'a', $db: 'shop' }, ['shop']],
  [{ insert: 'a', $db: 'local' }, ['local']],
  [{ dropDatabase: 1, $db: 'local' }, ['local']],
  [{ aggregate: 'a', pipeline: [{ $out: 'b' }], $db: 'shop' }, ['shop']],
  [{ aggregate: 'a', pipeline: [{ $out: { db: 'b', coll: 'c' } }], $db: 'shop' }, ['shop', 'b']],
])('sees that %j uses the disposable databases %j', async (command, expected) => {
  const used: string[] = [];
  await observeMessage(encodeCommand(command), { copyFor: (name) => used.push(name) });
  expect(used).toEqual(expected);
});

it('changes nothing in an error but the name in its message', () => {
  const copy = new CopyNames().next();
  const response = (name: string) =>
    encodeCommand({
      errmsg: `in ${name}`,
      ns: copy,
      n: bson().Long.ONE,
      pattern: new (bson().BSONRegExp)('a', 'x'),
    });
  expect(withOriginalNames(response(copy), () => 'shop')).toEqual(response('shop'));
});
