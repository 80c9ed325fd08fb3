import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { recoverMember } from 'lockstep/raft';
import { expect, it } from 'vitest';
import { LocalMembers, eventually } from '../../extensions/live/member/testing/local-members.ts';
import { store } from './project/store.ts';

/** The folders that `543b9a78/project/marked-members.ts` has written with each release. */
const STORED = join(import.meta.dirname, '543b9a78/project/stored/marked-members');
const LATER = ['de7332eb', '63c6cb2c'].map((release) =>
  join(import.meta.dirname, `${release}/project/stored/marked-${release}`),
);

async function withFolders(folders: Readonly<Record<string, string>>, from = STORED): Promise<LocalMembers> {
  const local = await LocalMembers.named('a', 'b');
  for (const [name, stored] of Object.entries(folders))
    cpSync(join(from, stored), local.path(name), { recursive: true });
  return local;
}

const MARKERS = [
  ['lost-entries', 'lacks writes that it has acknowledged'],
  ['last-save', 'lacks writes that it has acknowledged'],
  ['second-cluster', 'holds a second cluster'],
  ['replaced', 'has replaced'],
];

it.each([STORED, ...LATER].flatMap((from) => MARKERS.map((each) => [...each, from])))(
  'the marker %s keeps a member from starting, until it is recovered (%#)',
  async (stored, reason, from) => {
    const local = await withFolders({ b: stored }, from);
    await expect(local.start('b')).rejects.toThrow(reason);
    await recoverMember(local.settings('b'), () => true);
    expect((await local.start('b', { machine: store })).voters).toEqual(['b']);
  },
);

it('a recovery by the release still stops the folder that it has replaced', async () => {
  const local = await withFolders({ a: 'recovered', b: 'unmarked' });
  await local.start('a', { machine: store });
  await expect((await local.start('b', { machine: store })).stopped).rejects.toThrow('has replaced');
});

it('a folder that the release has marked as replaced stops that recovery once it is recovered itself', async () => {
  const local = await withFolders({ a: 'recovered', b: 'replaced' });
  await recoverMember(local.settings('b'), () => true);
  await (await local.start('b', { machine: store })).read('key');
  await expect((await local.start('a', { machine: store })).stopped).rejects.toThrow('has replaced');
});

it("a leftover recovery by the release does not stop a cluster that today's code has founded", async () => {
  const local = await withFolders({ a: 'recovered' });
  const b = await local.start('b', { members: { b: local.settings('b').members['b'] } });
  await b.propose('first');
  await local.start('a', { machine: store });
  await eventually(() => expect(local.lines.join()).toContain('a belongs to a second cluster'));
  await b.propose('second');
  expect(await b.read('all')).toEqual(['first', 'second']);
});
