import { cp, readFile, rename } from 'node:fs/promises';
import { expect, it } from 'vitest';
import type { RaftMember } from '../member/raft-member.ts';
import { recoverMember } from '../member/recover-member.ts';
import { LocalMembers, eventually } from '../member/testing/local-members.ts';
import type { WordList } from '../member/testing/local-members.ts';

const NAMES = ['a', 'b', 'c'];

/** Moves the leadership between `b` and `c` until the term is above `term`. */
async function passTerm(member: RaftMember<WordList>, term: number): Promise<void> {
  for (let turn = 0; member.metrics().term <= term; turn += 1)
    await member.transferLeadership(turn % 2 === 0 ? 'b' : 'c');
}

/**
 * Returns a stopped cluster in which the folders of `reverted` lack its second write, and its last term. That write
 * follows at least `elections` further elections.
 */
async function withReverted(reverted: readonly string[], elections = 0) {
  const local = await LocalMembers.named(...NAMES);
  let term = 0;
  for (const word of ['first', 'second']) {
    const members = await Promise.all(NAMES.map((name) => local.start(name)));
    if (word === 'second') await passTerm(members[0], term + elections);
    await members[0].transferLeadership('a');
    await members[0].propose(word);
    const { commitIndex } = members[0].metrics();
    for (const member of members)
      await eventually(() => expect(member.metrics().commitIndex).toBeGreaterThanOrEqual(commitIndex));
    for (const member of members.toReversed()) await member.stop();
    term = members[0].metrics().term;
    if (word === 'first')
      for (const name of reverted)
        await cp(local.path(name), local.path(`${name}.copy`), { recursive: true });
  }
  for (const name of reverted) {
    await rename(local.path(name), local.path(`${name}.gone`));
    await rename(local.path(`${name}.copy`), local.path(name));
  }
  return { local, term };
}

/** Runs `b` and `c` beyond `term` until they have discarded the start of their logs, and restarts them. */
async function compactReverted(local: LocalMembers, term: number) {
  const raft = { ...local.settings('b').raft, snapshotThreshold: 10, trailingLogs: 2 };
  const start = () => Promise.all([local.start('b', { raft }), local.start('c', { raft })]);
  const reverted = await start();
  await passTerm(reverted[0], term);
  for (let count = 0; count < 30; count += 1) await reverted[0].propose(String(count));
  const { commitIndex } = reverted[0].metrics();
  await eventually(() => expect(reverted[1].metrics().commitIndex).toBeGreaterThanOrEqual(commitIndex));
  for (const member of reverted) await member.stop();
  return start();
}

it('a reverted majority that has written since halts when the intact member returns, whose recovery has all', async () => {
  const { local } = await withReverted(['b', 'c']);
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
  const { local, term } = await withReverted(['b', 'c']);
  // With the later term in its log, only the reverted majority can elect a leader.
  await compactReverted(local, term);
  await expect((await local.start('a')).stopped).rejects.toThrow('lacks committed writes');

  await recoverMember(local.settings('a'), () => true);
  expect(await readFile(local.path('a/member.state'), 'utf8')).toContain('second');
});

it('no log is overwritten if the intact member has a later term than a reverted majority that has compacted', async () => {
  const { local } = await withReverted(['b', 'c'], 4);
  const members = [...(await compactReverted(local, 0)), await local.start('a')];
  // Either side can win the election, and then the other one halts.
  await expect(Promise.race(members.map(({ stopped }) => stopped))).rejects.toThrow('lacks committed writes');

  await Promise.all(members.map((member) => member.stop()));
  await recoverMember(local.settings('a'), () => true);
  expect(await readFile(local.path('a/member.state'), 'utf8')).toContain('second');
  expect(await readFile(local.path('b/member.state'), 'utf8')).toContain('"29"');
});

it('one reverted member halts although all others have restarted, and they keep serving', async () => {
  const { local } = await withReverted(['c']);
  const [a] = await Promise.all([local.start('a'), local.start('b')]);
  await expect((await local.start('c')).stopped).rejects.toThrow('lacks writes that it has acknowledged');
  expect(await a.read('all')).toEqual(['first', 'second']);
});
