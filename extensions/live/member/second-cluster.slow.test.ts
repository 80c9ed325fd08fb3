import { rename } from 'node:fs/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { recoverMember } from './recover-member.ts';
import { LocalMembers, eventually } from './testing/local-members.ts';

/** Grows a cluster from the member `a` to three, writes a word, stops all members, and renames the folder of `a`. */
async function withoutFirstFolder() {
  const local = await LocalMembers.named('a', 'b', 'c');
  const alone = { members: { a: local.settings('a').members['a'] } };
  const members = [await local.start('a', alone)];
  await members[0].propose('old');
  for (const name of ['b', 'c']) members.push(await local.start(name, { join: true }));
  await eventually(() => expect(members.map(({ voters }) => voters.length)).toEqual([3, 3, 3]));
  await Promise.all(members.map((member) => member.stop()));
  await rename(local.path('a'), local.path('a.old'));
  return { local, alone };
}

it('with the option join, the first member waits for its cluster, and rejoins it', async () => {
  const { local, alone } = await withoutFirstFolder();
  const early = await local.start('a', { ...alone, join: true, timeout: 1000 });
  await expect(early.propose('early')).rejects.toMatchObject({ code: 'NO_LEADER' });
  expect(local.lines).toContainEqual(expect.stringContaining('a waits to join a cluster'));

  const [b] = await Promise.all([local.start('b'), local.start('c')]);
  await eventually(() => expect(early.voters).toContain('a'));
  expect(await b.read('all')).toEqual(['old']);
});

it('without it, that member stops when it meets its cluster, and refuses to start until it is replaced', async () => {
  const { local, alone } = await withoutFirstFolder();
  const split = await local.start('a', alone);
  await split.propose('stray');
  await Promise.all([local.start('b'), local.start('c')]);
  const message: unknown = expect.stringMatching(/holds a second cluster.*join: true/);
  await expect(split.stopped).rejects.toMatchObject({ code: 'HALTED', message });
  await expect(local.start('a', alone)).rejects.toMatchObject({ code: 'CANNOT_START', message });
  await eventually(() => expect(local.lines.join('\n')).toContain('a has started a second cluster'));

  await rename(local.path('a'), local.path('a.split'));
  const replaced = await local.start('a', { ...alone, join: true });
  expect(await replaced.read('all')).toEqual(['old']);
});

it('a recovered member wins over the cluster that lists its earlier incarnation', async () => {
  const { local, alone } = await withoutFirstFolder();
  await rename(local.path('a.old'), local.path('a'));
  await recoverMember(local.settings('a'), () => true);
  const recovered = await local.start('a', { ...alone, join: true });
  const old = await local.start('b');
  await expect(old.stopped).rejects.toThrow('has replaced');
  expect(await recovered.read('all')).toEqual(['old']);
});

it('members that have each started a cluster of their own warn when they meet', async () => {
  const local = await LocalMembers.named('a', 'b');
  for (const name of ['a', 'b']) {
    const alone = await local.start(name, { members: { [name]: local.settings(name).members[name] } });
    await alone.propose(name);
    await alone.stop();
  }
  await Promise.all([local.start('a'), local.start('b')]);
  for (const name of ['a', 'b'])
    await eventually(() => expect(local.lines.join('\n')).toContain(`${name} belongs to a second cluster`));
});

it('a leftover member of an abandoned cluster stops nobody in the cluster that was founded after it', async () => {
  const local = await LocalMembers.named('a', 'b', 'c', 'd');
  const { a, b, c, d } = local.settings('a').members;
  const found = async (members: Record<string, string>) => {
    const all = await Promise.all(Object.keys(members).map((name) => local.start(name, { members })));
    for (const member of all) await member.propose(member.name);
    return all;
  };
  await Promise.all((await found({ a, b, c })).map((member) => member.stop()));
  for (const name of ['a', 'b']) await rename(local.path(name), local.path(`${name}.trial`));
  const real = await found({ a, b, d });

  await local.start('c', { members: { a, b, c }, join: true });
  await eventually(() => expect(local.lines.join('\n')).toContain('c belongs to a second cluster'));
  for (const member of real) await member.propose('later');
  expect(await real[0].read('count')).toBe(6);
});

it('refuses a value of join that is not a boolean, such as the text of an environment variable', async () => {
  const local = await LocalMembers.named('a');
  await expect(local.start('a', { join: 'false' })).rejects.toThrow('join has to be true or false');
});

it('an empty member does not join an abandoned cluster that dials it, but the one at its addresses', async () => {
  const local = await LocalMembers.named('a', 'b', 'c');
  const { a = '', b = '', c = '' } = local.settings('a').members;
  const abandoned = await local.start('a', { members: { a, c }, learners: ['c'] });
  await abandoned.propose('abandoned');
  const meant = await local.start('b', { members: { b } });
  await meant.propose('meant');
  await meant.stop();

  const warning = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warning.mockRestore());
  // The abandoned cluster is the first to reach it.
  await abandoned.stop();
  const empty = await local.start('c', { members: { b, c }, join: true });
  await local.start('a', { members: { a, c }, learners: ['c'] });
  await local.start('b', {
    members: { b, c },
    learners: ['c'],
    raft: { heartbeatTimeout: '2s', electionTimeout: '2s' },
  });
  expect(await empty.read('all')).toEqual(['meant']);
});
