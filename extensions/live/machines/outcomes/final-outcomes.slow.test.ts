import { cp, readFile, rm, writeFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { recoverMember } from '../../member/recover-member.ts';
import { eventually } from '../../member/testing/local-members.ts';
import { numbersBelow } from '../testing/list-machine.ts';
import { versionedCluster } from '../testing/versioned-cluster.ts';
import type { Kind, VersionedCluster } from '../testing/versioned-cluster.ts';

const FAILED = { code: 'COMMAND_FAILED' };

/** Stops the member `a`, and leaves its folder as a crash at the time of the call would have. */
async function crash({ local, members }: VersionedCluster): Promise<void> {
  const filter = (path: string): boolean => !/\/(lock-\w+|process)$|\.new$/.test(path);
  await cp(local.path('a'), local.path('crashed'), { recursive: true, filter });
  await members.a.stop();
  await rm(local.path('a'), { recursive: true });
  await cp(local.path('crashed'), local.path('a'), { recursive: true });
}

describe.each<Kind>(['plain', 'streaming'])('a command that has failed on a %s machine', (kind) => {
  it.each([0, 12])('stays failed after %i further writes, a crash and an upgrade', async (count) => {
    const cluster = await versionedCluster(kind, true, 1);
    await cluster.write([`large ${'x'.repeat(50_000)}`, ...numbersBelow(22)]);
    await expect(cluster.members.a.propose('new')).rejects.toMatchObject(FAILED);
    await cluster.write(numbersBelow(count));
    await crash(cluster);
    await cluster.run('a', 2);
    expect(await cluster.wordsAt('a')).not.toContain('new');
  });

  it('stays failed after the recovery of a folder that is damaged behind it', async () => {
    const { local, members, run, write, wordsAt } = await versionedCluster(kind, true, 1);
    await write([`large ${'x'.repeat(50_000)}`, ...numbersBelow(22)]);
    await expect(members.a.propose('new')).rejects.toMatchObject(FAILED);
    await write([...numbersBelow(12), 'damaged', 'last']);
    await members.a.stop();
    const content = await readFile(local.path('a/member.state'));
    await writeFile(
      local.path('a/member.state'),
      content.fill(1, content.indexOf('damaged'), content.indexOf('damaged') + 1),
    );
    await recoverMember(local.settings('a'), () => true);
    await run('a', 2);
    await write(['after']);
    const [, ...words] = (await wordsAt('a')) as string[];
    expect(words).toEqual([...numbersBelow(22), ...numbersBelow(12), 'after']);
  });
});

it('an upgraded plain machine without a version shows a failed command to nobody, and keeps serving', async () => {
  const { members, warnings, write, wordsAt } = await versionedCluster('plain', false, 1, 1, 2);
  const seen: unknown[] = [];
  members.c.watch('all', (words) => seen.push(words));
  await eventually(() => expect(seen).toHaveLength(1));
  await expect(members.a.propose('new')).rejects.toMatchObject(FAILED);
  await write(['last']);
  expect(await wordsAt('c')).toEqual(['last']);
  await eventually(() => expect(seen).toEqual([[], ['last']]));
  expect(warnings.mock.calls).toEqual([]);
});

it('an upgraded streaming machine without a version builds its state again without a failed command', async () => {
  const { members, warnings, write, wordsAt } = await versionedCluster('streaming', false, 1, 1, 2);
  const seen: unknown[] = [];
  members.c.watch('all', (words) => seen.push(words));
  await eventually(() => expect(seen).toHaveLength(1));
  for (const word of ['new', 'newer']) await expect(members.a.propose(word)).rejects.toMatchObject(FAILED);
  await write(['last']);
  expect(await wordsAt('c')).toEqual(['last']);
  await eventually(() => expect(seen).toEqual([[], ['last']]));
  expect(warnings.mock.calls).toEqual([[expect.stringContaining('raise machineVersion')]]);
});
