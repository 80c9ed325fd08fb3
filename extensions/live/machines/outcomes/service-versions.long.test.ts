import { describe, expect, it } from 'vitest';
import { recoverMember, restoreMember } from '../../member/recover-member.ts';
import { eventually } from '../../member/testing/local-members.ts';
import { numbersBelow } from '../testing/list-machine.ts';
import { versionedCluster } from '../testing/versioned-cluster.ts';
import type { Kind, VersionedCluster } from '../testing/versioned-cluster.ts';

const MANY = numbersBelow(30);

describe.each<Kind>(['plain', 'streaming'])('a service with a %s machine', (kind) => {
  describe.each([true, false])('and a declared version: %s', (isDeclared) => {
    it('suspends an older member, which still votes, and has every command after its upgrade', async () => {
      const { members, warnings, run, write, wordsAt, suspensionOf } = await versionedCluster(
        kind,
        isDeclared,
        2,
        2,
        1,
      );
      await write(['new']);
      await suspensionOf('c');
      await members.b.stop();
      await write(MANY, 'c');
      await run('c', 2);
      expect(await wordsAt('c')).toEqual(['new', ...MANY]);
      expect(warnings.mock.calls).toEqual([[expect.stringContaining('keeps its log and its vote')]]);
    });

    it('serves no read from a suspended member that has become the leader', async () => {
      const { members, write, suspensionOf } = await versionedCluster(kind, isDeclared, 2, 2, 1);
      await write(['new']);
      await suspensionOf('c');
      await members.a.transferLeadership('c').catch(() => undefined);
      expect(await members.c.read('all')).toEqual(['new']);
    });

    it('skips no command that an older member gets while it catches up', async () => {
      const { members, run, write, wordsAt } = await versionedCluster(kind, isDeclared, 2, 2, 1);
      await write([`large ${'x'.repeat(50_000)}`, ...MANY]);
      await members.c.stop();
      await write(['new', ...MANY]);
      await run('c', 1);
      await eventually(() => {
        const { suspension, appliedIndex } = members.c.metrics();
        expect(suspension !== null || appliedIndex >= members.a.metrics().appliedIndex).toBe(true);
      });
      await run('c', 2);
      expect(await wordsAt('c')).toContain('new');
    });

    it.each([
      [2, 1, 1],
      [1, 1, 2],
    ])(
      'lets a command that throws on the versions %i, %i and %i fail, without a warning',
      async (...versions) => {
        const { members, warnings, run, write, wordsAt } = await versionedCluster(
          kind,
          isDeclared,
          ...versions,
        );
        for (const name of ['a', 'b', 'c'] as const) {
          const failed = members[name].propose('bad');
          await Promise.all([
            expect(failed).rejects.toMatchObject({ code: 'COMMAND_FAILED', message: 'unknown bad' }),
            write([name], name),
          ]);
        }
        await run('b', 2);
        for (const name of ['a', 'b', 'c'] as const) expect(await wordsAt(name)).toEqual(['a', 'b', 'c']);
        expect(warnings.mock.calls).toEqual([]);
      },
    );

    it('does not serve after a rollback to a version that cannot apply a stored command', async () => {
      const { members, run, write, wordsAt } = await versionedCluster(kind, isDeclared, 2);
      await write([`large ${'x'.repeat(50_000)}`, ...MANY, 'new', ...(kind === 'plain' ? [] : MANY)]);
      const reason = await run('a', 1).then(
        () => eventually(() => members.a.metrics().suspension ?? Promise.reject(new Error('not suspended'))),
        ({ message }: Error) => message,
      );
      expect(reason).toContain('has succeeded before');
      await run('a', 2);
      expect(await wordsAt('a')).toContain('new');
    });
  });

  it('lets a newer member serve its command although the leader is older', async () => {
    const { members, write, suspensionOf } = await versionedCluster(kind, true, 1, 1, 2);
    await write(['new'], 'c');
    await Promise.all(['a', 'b'].map(suspensionOf));
    expect(await members.a.read('all')).toEqual(['new']);
  });

  it('applies on no version a command that has failed on an older leader', async () => {
    const { members, warnings, run, write, wordsAt } = await versionedCluster(kind, true, 1, 1, 2);
    await write([`large ${'x'.repeat(50_000)}`, ...MANY]);
    await expect(members.a.propose('new')).rejects.toMatchObject({ code: 'COMMAND_FAILED' });
    await write(kind === 'plain' ? [] : MANY);
    for (const name of ['a', 'b'] as const) await run(name, 2);
    for (const name of ['a', 'b', 'c'] as const) expect(await wordsAt(name)).not.toContain('new');
    expect(warnings.mock.calls).toEqual([]);
  });

  describe.each(['recovery', 'restore'])('after a %s', (how) => {
    async function beginAgain({ local, members: { a } }: VersionedCluster): Promise<void> {
      await a.backup(local.path('backup'));
      await a.stop();
      if (how === 'recovery') await recoverMember(local.settings('a'), () => true);
      else await restoreMember(local.settings('a'), local.path('backup'), () => true);
    }

    it('applies no command that has failed under the older version', async () => {
      const cluster = await versionedCluster(kind, true, 1);
      await cluster.write([`large ${'x'.repeat(50_000)}`, ...MANY]);
      await expect(cluster.members.a.propose('new')).rejects.toMatchObject({ code: 'COMMAND_FAILED' });
      await cluster.write(kind === 'plain' ? [] : MANY);
      await cluster.run('a', 2);
      await beginAgain(cluster);
      await cluster.run('a', 2);
      expect(await cluster.wordsAt('a')).not.toContain('new');
    });

    it('does not serve with a version that cannot apply a stored command', async () => {
      const cluster = await versionedCluster(kind, false, 2);
      await cluster.write([`large ${'x'.repeat(50_000)}`, ...MANY, 'new', ...(kind === 'plain' ? [] : MANY)]);
      await beginAgain(cluster);
      const outcome = await cluster.run('a', 1).then(
        () =>
          Promise.race([
            cluster.suspensionOf('a').then(() => cluster.members.a.metrics().suspension),
            cluster.members.a.read('all').then(() => 'it serves'),
          ]),
        ({ message }: Error) => message,
      );
      expect(outcome).toContain('has succeeded before');
    });
  });
});
