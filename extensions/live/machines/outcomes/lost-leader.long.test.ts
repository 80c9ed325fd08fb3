import { describe, expect, it } from 'vitest';
import { eventually } from '../../member/testing/local-members.ts';
import { powerLoss, versionedCluster } from '../testing/versioned-cluster.ts';
import type { Kind, VersionedCluster } from '../testing/versioned-cluster.ts';

const FAILED = { code: 'COMMAND_FAILED' };

/** Has all machines lose power when the leader `a` has responded to a word, which the others have not applied yet. */
async function losePowerAfter(cluster: VersionedCluster, word: string): Promise<void> {
  await cluster.members.a.propose(word).catch(() => undefined);
  await powerLoss(cluster)();
}

describe.each<Kind>(['plain', 'streaming'])('after the loss of the leader of a %s service', (kind) => {
  /** Only `a` knows the word `new`, and nobody has a `machineVersion`. The others start again without it. */
  async function afterAcknowledgement(): Promise<VersionedCluster> {
    const cluster = await versionedCluster(kind, false, 2, 1, 1);
    await losePowerAfter(cluster, 'new');
    await Promise.all([cluster.run('b', 1), cluster.run('c', 1)]);
    await Promise.all([cluster.suspensionOf('b'), cluster.suspensionOf('c')]);
    return cluster;
  }

  it('a command that only that leader could apply is kept until it returns', async () => {
    const { run, members } = await afterAcknowledgement();
    await run('a', 2, true);
    expect(await members.b.read('all')).toEqual(['new']);
  });

  it('such a command is served once one other member is upgraded', async () => {
    const { run, members } = await afterAcknowledgement();
    await run('c', 2);
    expect(await members.b.read('all')).toEqual(['new']);
  });

  it.each([1, 2])(
    'the others serve without it, with version %i and the command that has failed there',
    async (version) => {
      const cluster = await versionedCluster(kind, false, 1, 1, 1);
      await losePowerAfter(cluster, 'new');
      await Promise.all([cluster.run('b', version), cluster.run('c', version)]);
      await cluster.write(['last'], 'b');
      expect(await cluster.members.b.read('all')).toEqual(['last']);
    },
  );

  it('it is removed without force after its first failing command', async () => {
    const cluster = await versionedCluster(kind, false, 1, 1, 1);
    await losePowerAfter(cluster, 'bad');
    await Promise.all([cluster.run('b', 1), cluster.run('c', 1)]);
    await cluster.members.b.remove('a');
    await eventually(() => expect(cluster.members.b.voters).toEqual(['b', 'c']));
  });

  it('a rollback of the only member lets no command fail that has succeeded a moment ago', async () => {
    const cluster = await versionedCluster(kind, false, 2);
    await losePowerAfter(cluster, 'new');
    await cluster.run('a', 1);
    await cluster.suspensionOf('a');
  });
});

describe.each<Kind>(['plain', 'streaming'])('a %s service with one member down for good', (kind) => {
  it('serves after an invalid command of an upgraded member, whose leader is older', async () => {
    const { members, write } = await versionedCluster(kind, true, 1, 2, 1);
    await members.c.stop();
    await expect(members.b.propose('bad')).rejects.toMatchObject(FAILED);
    await write(['last']);
    expect(await members.a.read('all')).toEqual(['last']);
  });

  it('keeps the order of a batch in which an older leader meets a new command', async () => {
    const { members } = await versionedCluster(kind, true, 1, 2, 1);
    await members.c.stop();
    const words = ['first', 'new', 'bad', 'last'];
    const results = await Promise.allSettled(words.map((word) => members.b.propose(word)));
    expect(results.map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', 'rejected', 'fulfilled']);
    expect(await members.b.read('all')).toEqual(['first', 'new', 'last']);
  });
});
