import { rmSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { numbersBelow } from '../../extensions/live/machines/testing/list-machine.ts';
import { clusterOfReleases, powerLoss } from '../../extensions/live/machines/testing/versioned-cluster.ts';
import type { Kind, VersionedCluster } from '../../extensions/live/machines/testing/versioned-cluster.ts';
import type { startMember } from '../../extensions/live/member/start-member.ts';
import { eventually } from '../../extensions/live/member/testing/local-members.ts';
import { inRepository } from '../../extensions/live/testing/repository.ts';

// The job `last-release` builds that release before it runs this file.
const { startMember: old } = (await import(
  inRepository('build/last-release/extensions/live/member/start-member.ts')
)) as { startMember: typeof startMember };

const FAILED = { code: 'COMMAND_FAILED' };
const LARGE = `large ${'x'.repeat(50_000)}`;
const MANY = numbersBelow(30);

/** Has all machines lose power when the leader `a` of that release has committed a word, and begins to apply it. */
async function losePowerAt(cluster: VersionedCluster, word: string): Promise<void> {
  let end: (() => Promise<void>) | undefined;
  cluster.hooks.onApply = (name, each) => {
    if (name === 'a' && each === word) end ??= powerLoss(cluster);
  };
  await cluster.members.a.propose(word).catch(() => undefined);
  await end?.();
}

const namesRemoval = ({ warnings }: VersionedCluster) =>
  eventually(() =>
    expect(warnings).toHaveBeenCalledWith(expect.stringContaining("remove('a', { force: true })")),
  );

describe.each<Kind>(['plain', 'streaming'])('members of two releases with a %s machine', (kind) => {
  describe.each([
    { leader: 'the last release', releases: { a: old, b: old } },
    { leader: "today's code", releases: { b: old, c: old } },
  ])('and a leader with $leader', ({ releases }) => {
    it('show a follower each success and no failure, although it has the next service', async () => {
      const { members, write, wordsAt } = await clusterOfReleases(releases, kind, true, 1, 1, 2);
      let seen: unknown;
      members.c.watch('all', (words) => (seen = words));
      await Promise.allSettled(['first', 'new', 'bad', 'second'].map((word) => members.b.propose(word)));
      await write(['last']);
      await eventually(() => expect(seen).toEqual(['first', 'second', 'last']));
      expect(await wordsAt('c')).toEqual(seen);
    });

    it('tell a follower that catches up which commands have failed', async () => {
      const { members, run, write, wordsAt } = await clusterOfReleases(releases, kind, true, 1, 1, 1);
      await write([LARGE, ...MANY]);
      await members.c.stop();
      await expect(members.a.propose('new')).rejects.toMatchObject(FAILED);
      await write(MANY);
      await run('c', 2);
      expect(await wordsAt('c')).toEqual(['large', ...MANY, ...MANY]);
      await run('c', 2);
      expect(await wordsAt('c')).toEqual(['large', ...MANY, ...MANY]);
    });

    it('suspend a follower that cannot apply an acknowledged command', async () => {
      const { run, write, wordsAt, suspensionOf } = await clusterOfReleases(releases, kind, false, 2, 2, 1);
      await write(['new']);
      await suspensionOf('c');
      await run('c', 2);
      expect(await wordsAt('c')).toEqual(['new']);
    });
  });

  it("keep a failure final after the loss of a leader with today's code, without waiting for it", async () => {
    const cluster = await clusterOfReleases({ b: old, c: old }, kind, true, 1, 1, 1);
    await expect(cluster.members.a.propose('new')).rejects.toMatchObject(FAILED);
    await powerLoss(cluster)();
    await Promise.all([cluster.run('b', 2), cluster.run('c', 2)]);
    await cluster.write(['last'], 'b');
    expect(await cluster.members.b.read('all')).toEqual(['last']);
  });

  it('serve without a dead follower after an old leader has handed over an invalid command', async () => {
    const { members, write } = await clusterOfReleases({ a: old }, kind, true, 1, 2, 1);
    await members.c.stop();
    await expect(members.b.propose('bad')).rejects.toMatchObject(FAILED);
    await write(['last']);
    expect(await members.a.read('all')).toEqual(['last']);
  });

  it('serve without an old leader that was lost while commands failed', async () => {
    const cluster = await clusterOfReleases({ a: old }, kind, false, 1, 1, 1);
    await expect(cluster.members.a.propose('bad')).rejects.toMatchObject(FAILED);
    await losePowerAt(cluster, 'bad again');
    await Promise.all([cluster.run('b', 1), cluster.run('c', 1)]);
    await cluster.write(['last'], 'b');
    expect(await cluster.members.b.read('all')).toEqual(['last']);
  });

  it.each(['the last release', "today's code", 'an empty folder'])(
    'keep a command that only a lost old leader could apply, until it returns with %s',
    async (how) => {
      const cluster = await clusterOfReleases({ a: old }, kind, false, 2, 1, 1);
      await losePowerAt(cluster, 'new');
      await Promise.all([cluster.run('b', 1), cluster.run('c', 1)]);
      await namesRemoval(cluster);
      await expect(cluster.members.b.remove('a')).rejects.toThrow('it may have acknowledged a command');
      if (how !== 'the last release') cluster.local.releases.delete('a');
      if (how === 'an empty folder') rmSync(cluster.local.path('a'), { recursive: true });
      await cluster.run('a', 2);
      expect(await cluster.members.b.read('all')).toEqual(['new']);
    },
  );

  it.each(['its return', 'its forced removal'])(
    'let the first invalid command of a lost old leader fail after %s',
    async (how) => {
      const cluster = await clusterOfReleases({ a: old }, kind, false, 1, 1, 1);
      await losePowerAt(cluster, 'bad');
      await Promise.all([cluster.run('b', 1), cluster.run('c', 1)]);
      await namesRemoval(cluster);
      await (how === 'its return' ? cluster.run('a', 1) : cluster.members.b.remove('a', { force: true }));
      await cluster.write(['last'], 'b');
      expect(await cluster.members.b.read('all')).toEqual(['last']);
    },
  );

  it('let an old leader decide an inherited invalid command, once the upgraded members have tried it', async () => {
    const cluster = await clusterOfReleases({ a: old, b: old }, kind, false, 1, 1, 1);
    await cluster.members.c.stop();
    await losePowerAt(cluster, 'bad');
    // Only `b` has that command, so it must win.
    await Promise.all([cluster.run('b', 1), cluster.run('c', 1)]);
    await eventually(() => expect(cluster.members.c.leader).toBe('b'));
    cluster.local.releases.delete('a');
    await cluster.run('a', 1);
    await cluster.write(['last'], 'b');
    expect(await cluster.wordsAt('c')).toEqual(['last']);
  });

  it('leave a folder that the last release refuses, and does not change', async () => {
    const { local, run, write, wordsAt } = await clusterOfReleases({ a: old }, kind, false, 1);
    await write(MANY);
    local.releases.delete('a');
    await run('a', 1);
    local.releases.set('a', old);
    await expect(run('a', 1)).rejects.toThrow('run the version of Lockstep that wrote it');
    local.releases.delete('a');
    await run('a', 1);
    expect(await wordsAt('a')).toEqual(MANY);
  });
});

it('a value that the last release has acknowledged keeps its effect, although it is not JSON', async () => {
  const { local, members } = await clusterOfReleases({ a: old }, 'plain', false, 1);
  const machine = {
    initial: [],
    apply: (state: unknown[], word: string) => ({
      state: [...state, word === 'date' ? new Date(0) : word],
      result: null,
    }),
    query: (state: unknown[]) => state,
  };
  await members.a.stop();
  const before = await local.start('a', { machine });
  await before.propose('date');
  await before.stop();
  local.releases.delete('a');
  const after = await local.start('a', { machine });
  await after.propose('text');
  await expect(after.propose('date')).rejects.toMatchObject(FAILED);
  expect(await after.read('all')).toEqual([new Date(0), 'text']);
});

it('a BigInt that the last release has acknowledged can move, and survives snapshots', async () => {
  const { local, members } = await clusterOfReleases({ a: old }, 'plain', false, 1);
  const machine = {
    initial: [],
    apply: (state: unknown[], word: string) => ({
      state: word === 'shift' ? state.slice(1) : [...state, word === 'big' ? { count: 1n } : word],
      result: null,
    }),
    query: (state: unknown[]) => state,
  };
  const settings = { machine, raft: { ...local.settings('a').raft, snapshotThreshold: 10, trailingLogs: 5 } };
  await members.a.stop();
  const before = await local.start('a', { machine });
  for (const word of ['first', 'big']) await before.propose(word);
  await before.stop();
  local.releases.delete('a');
  const after = await local.start('a', settings);
  for (const word of ['shift', ...MANY]) await after.propose(word);
  await after.stop();
  expect(await (await local.start('a', settings)).read('all')).toEqual([{ count: 1n }, ...MANY]);
});
