import { mkdir, writeFile } from 'node:fs/promises';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LocalMembers, eventually } from '../member/testing/local-members.ts';
import { AddressBook } from './address-book.ts';

it('members that are not in the settings of each other meet again after a restart', async () => {
  const local = await LocalMembers.named('a', 'b', 'c');
  const { members } = local.settings('a');
  const start = (name: string) => local.start(name, { members: { a: members.a, [name]: members[name] } });
  const a = await start('a');
  await a.propose('kept');
  const added = [await start('b'), await start('c')];
  await eventually(() => {
    expect(added.map(({ voters }) => voters.length)).toEqual([3, 3]);
  });
  await Promise.all([a, ...added].map((member) => member.stop()));
  const b = await start('b');
  expect(b.voters).toEqual(['a', 'b', 'c']);
  await start('c');
  expect(await b.read('all')).toEqual(['kept']);
});

it('an address book with any other content is empty, and can be filled again', async () => {
  const folder = (await LocalMembers.named('a')).path('a');
  await mkdir(folder);
  const peer = { id: 'b', address: 'tls:b:1' };
  const entries = fc
    .array(fc.record({ id: fc.jsonValue(), address: fc.jsonValue() }))
    .map((each) => JSON.stringify(each));
  await fc.assert(
    fc.property(fc.oneof(fc.string(), fc.json(), entries), async (text) => {
      await writeFile(`${folder}/addresses.json`, text);
      const book = await AddressBook.in(folder);
      book.set(peer);
      book.merge([{ ...peer, address: 'tls:older:1' }]);
      await book.written;
      expect((await AddressBook.in(folder)).all()).toEqual([peer]);
    }),
    { seed: 1, numRuns: 40 },
  );
});
