import { expect, it } from 'vitest';
import { LocalMembers, eventually } from './testing/local-members.ts';

it('a learner can watch the state without a vote, and can be promoted, made leader and demoted', async () => {
  const local = await LocalMembers.named('a', 'b');
  const settings = { learners: ['b'] };
  await expect(local.start('a', { learners: ['z'] })).rejects.toThrow(/learners has z, and members does not/);
  await expect(local.start('a', { learners: ['a', 'b'] })).rejects.toThrow(/at least one member has to vote/);
  // The voter bootstraps the cluster without the learner.
  const a = await local.start('a', settings);
  await a.propose('one');
  await a.propose('two');
  const b = await local.start('b', settings);
  const counts: unknown[] = [];
  const ended: unknown[] = [];
  b.watch('count', (count) => counts.push(count));
  const end = b.watch('all', (all) => {
    ended.push(all);
    end();
  });
  await eventually(() => {
    expect(counts).toEqual([2]);
  });
  await b.propose('three');
  expect(a.voters).toEqual(['a']);
  expect(a.learners).toEqual(['b']);
  expect(b.learners).toEqual(['b']);
  expect(a.metrics()).toMatchObject({ isLeader: true, voters: 1, learners: 1, peers: 1 });
  expect(a.metrics().saves).toBeGreaterThan(3);
  await expect(b.transferLeadership('b')).rejects.toThrow(/b cannot become the leader: it is not a voter/);
  await expect(a.promote('z')).rejects.toThrow(/z cannot be promoted: it is not a member/);
  await expect(a.demote('a')).rejects.toThrow(/a cannot be demoted: it is the last voter/);

  await b.promote('b');
  await eventually(() => {
    expect(a.voters).toEqual(['a', 'b']);
  });
  // On a busy machine, a transfer can take longer than these short timeouts allow.
  await eventually(async () => {
    await a.transferLeadership('b');
    expect(a.leader).toBe('b');
  });
  await eventually(async () => {
    const before = a.leader;
    await a.transferLeadership();
    expect([before, a.leader].toSorted()).toEqual(['a', 'b']);
  });
  await b.demote('a');
  await a.propose('four');
  await eventually(() => {
    expect(counts).toEqual([2, 3, 4]);
    expect(a.voters).toEqual(['b']);
    expect(a.leader).toBe('b');
  });
  expect(ended).toEqual([['one', 'two']]);
});
