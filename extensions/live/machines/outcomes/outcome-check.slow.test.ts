import { expect, it } from 'vitest';
import { versionedCluster } from '../testing/versioned-cluster.ts';

it('an older member passes a command that throws everywhere, and waits for its upgrade at one that does not', async () => {
  const { members, run, write, wordsAt, suspensionOf } = await versionedCluster('streaming', true, 2, 2, 1);
  await expect(members.c.propose('bad')).rejects.toMatchObject({ code: 'COMMAND_FAILED' });
  await write(['first', 'new', 'last']);
  await suspensionOf('c');
  await run('c', 2);
  expect(await wordsAt('c')).toEqual(['first', 'new', 'last']);
});
