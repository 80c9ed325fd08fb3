import { cp, readFile, rename } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { recoverMember } from '../member/recover-member.ts';
import { LocalMembers, eventually } from '../member/testing/local-members.ts';

const NAMES = ['a', 'b', 'c'];

/** Returns a stopped cluster in which the folders of `reverted` lack its second write. */
async function withReverted(...reverted: readonly string[]): Promise<LocalMembers> {
  const local = await LocalMembers.named(...NAMES);
  for (const word of ['first', 'second']) {
    const members = await Promise.all(NAMES.map((name) => local.start(name)));
    await members[0].transferLeadership('a');
    await members[0].propose(word);
    const { commitIndex } = members[0].metrics();
    for (const member of members)
      await eventually(() => expect(member.metrics().commitIndex).toBeGreaterThanOrEqual(commitIndex));
    for (const member of members.toReversed()) await member.stop();
    if (word === 'first')
      for (const name of reverted)
        await cp(local.path(name), local.path(`${name}.copy`), { recursive: true });
  }
  for (const name of reverted) {
    await rename(local.path(name), local.path(`${name}.gone`));
    await rename(local.path(`${name}.copy`), local.path(name));
  }
  return local;
}

it('a reverted majority that has written since halts when the intact member returns, whose recovery has all', async () => {
  const local = await withReverted('b', 'c');
  const reverted = await Promise.all([local.start('b'), local.start('c')]);
  for (const word of ['one', 'two', 'three']) await reverted[0].propose(word);
  const intact = await local.start('a');
  for (const { stopped } of reverted)
    await expect(stopped).rejects.toThrow('lacks writes that it has acknowledged');

  await intact.stop();
  await recoverMember(local.settings('a'), () => true);
  expect(await (await local.start('a')).read('all')).toEqual(['first', 'second']);
});

it('the intact member halts and keeps its data if a reverted majority has discarded the place of its entries', async () => {
  const local = await withReverted('b', 'c');
  const raft = { ...local.settings('b').raft, snapshotThreshold: 10, trailingLogs: 2 };
  const startReverted = () => Promise.all([local.start('b', { raft }), local.start('c', { raft })]);
  const reverted = await startReverted();
  for (let count = 0; count < 30; count += 1) await reverted[0].propose(String(count));
  for (const member of reverted) await member.stop();
  await startReverted();
  await expect((await local.start('a')).stopped).rejects.toThrow('lacks committed writes');

  await recoverMember(local.settings('a'), () => true);
  expect(await readFile(local.path('a/member.state'), 'utf8')).toContain('second');
});

it('one reverted member halts although all others have restarted, and they keep serving', async () => {
  const local = await withReverted('c');
  const [a] = await Promise.all([local.start('a'), local.start('b')]);
  await expect((await local.start('c')).stopped).rejects.toThrow('lacks writes that it has acknowledged');
  expect(await a.read('all')).toEqual(['first', 'second']);
});
