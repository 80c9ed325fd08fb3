import { cpSync, renameSync, rmSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { eventually } from '../../member/testing/local-members.ts';
import { versionedCluster } from '../testing/versioned-cluster.ts';
import type { Kind, VersionedCluster } from '../testing/versioned-cluster.ts';

const FAILED = { code: 'COMMAND_FAILED' };

/** Copies all folders at once. The returned function stops the members, and leaves the folders as a power loss then would have. */
function powerLoss({ local, members }: VersionedCluster): () => Promise<void> {
  const filter = (path: string): boolean => !/\/(lock-\w+|process)$|\.new$/.test(path);
  const names = Object.keys(members);
  for (const name of names) cpSync(local.path(name), local.path(`${name}.lost`), { recursive: true, filter });
  return async () => {
    await Promise.all(Object.values(members).map((member) => member.stop()));
    for (const name of names) {
      rmSync(local.path(name), { recursive: true });
      renameSync(local.path(`${name}.lost`), local.path(name));
    }
  };
}

/** Has all machines lose power when the leader `a` has committed a word, and begins to apply it. */
async function losePowerAt(cluster: VersionedCluster, word: string): Promise<void> {
  let end: (() => Promise<void>) | undefined;
  cluster.hooks.onApply = (name, each) => {
    if (name === 'a' && each === word) end ??= powerLoss(cluster);
  };
  await cluster.members.a.propose(word).catch(() => undefined);
  await end?.();
}

const waitsFor = ({ warnings }: VersionedCluster, name: string) =>
  eventually(() => expect(warnings).toHaveBeenCalledWith(expect.stringContaining(`or replace ${name},`)));

describe.each<Kind>(['plain', 'streaming'])('after the loss of the leader of a %s service', (kind) => {
  /** Only `a` knows the word `new`, and nobody has a `machineVersion`. The others start again without it. */
  async function afterAcknowledgement(): Promise<VersionedCluster> {
    const cluster = await versionedCluster(kind, false, 2, 1, 1);
    await losePowerAt(cluster, 'new');
    await Promise.all([cluster.run('b', 1), cluster.run('c', 1)]);
    await waitsFor(cluster, 'a');
    return cluster;
  }

  it('a command that only that leader could apply is kept until it returns', async () => {
    const { run, members } = await afterAcknowledgement();
    await run('a', 2, true);
    expect(await members.b.read('all')).toEqual(['new']);
  });

  it('the metrics say why the others wait, for as long as they do', async () => {
    const cluster = await versionedCluster(kind, false, 1, 1, 1);
    const reasons = () => [cluster.members.b, cluster.members.c].map((each) => each.metrics().suspension);
    await losePowerAt(cluster, 'bad');
    await Promise.all([cluster.run('b', 1), cluster.run('c', 1)]);
    const reason: unknown = expect.stringContaining('may have acknowledged');
    await eventually(() => expect(reasons()).toEqual([reason, reason]));
    await cluster.run('a', 1);
    await eventually(() => expect(reasons()).toEqual([null, null]));
  });

  it('such a command is kept for the member that replaces it', async () => {
    const { local, run, members } = await afterAcknowledgement();
    rmSync(local.path('a'), { recursive: true });
    await run('a', 2);
    expect(await members.b.read('all')).toEqual(['new']);
  });

  it('that leader is neither removed nor demoted, so its command is kept', async () => {
    const { run, members } = await afterAcknowledgement();
    const refusal = /a cannot be \w+: it may have acknowledged a command/;
    await expect(members.b.remove('a')).rejects.toThrow(refusal);
    await expect(members.c.demote('a')).rejects.toThrow(refusal);
    await run('a', 2, true);
    expect(await members.b.read('all')).toEqual(['new']);
  });

  it('its removal is refused also if it is requested before the others have reached that command', async () => {
    const cluster = await versionedCluster(kind, false, 2, 1, 1);
    await cluster.write(Array.from({ length: 300 }, (_, at) => `word ${at}`));
    await losePowerAt(cluster, 'new');
    await Promise.all([cluster.run('b', 1), cluster.run('c', 1)]);
    await expect(cluster.members.b.remove('a')).rejects.toThrow();
    await cluster.run('a', 2, true);
    expect(await cluster.members.b.read('all')).toContain('new');
  });

  it('the forced removal of that leader lets a command fail that throws everywhere', async () => {
    const cluster = await versionedCluster(kind, false, 1, 1, 1);
    await losePowerAt(cluster, 'bad');
    await Promise.all([cluster.run('b', 1), cluster.run('c', 1)]);
    await cluster.members.b.remove('a', { force: true });
    await cluster.write(['last'], 'b');
    expect(await cluster.members.b.read('all')).toEqual(['last']);
  });

  it('a leader that was lost while commands failed is removed without force', async () => {
    const cluster = await versionedCluster(kind, false, 1, 1, 1);
    await expect(cluster.members.a.propose('bad')).rejects.toMatchObject(FAILED);
    await losePowerAt(cluster, 'bad again');
    await Promise.all([cluster.run('b', 1), cluster.run('c', 1)]);
    await cluster.members.b.remove('a');
    await eventually(() => expect(cluster.members.b.voters).toEqual(['b', 'c']));
  });

  it('the others serve without it if commands have failed before', async () => {
    const cluster = await versionedCluster(kind, false, 1, 1, 1);
    await expect(cluster.members.a.propose('bad')).rejects.toMatchObject(FAILED);
    await losePowerAt(cluster, 'bad again');
    await Promise.all([cluster.run('b', 1), cluster.run('c', 1)]);
    await cluster.write(['last'], 'b');
    expect(await cluster.members.b.read('all')).toEqual(['last']);
  });

  it('the log has the success of a command that it has acknowledged while others failed', async () => {
    const cluster = await versionedCluster(kind, false, 2, 1, 1);
    await expect(cluster.members.a.propose('bad')).rejects.toMatchObject(FAILED);
    await cluster.write(['new']);
    await powerLoss(cluster)();
    for (const name of ['b', 'c']) rmSync(cluster.local.path(`${name}/failed-commands`), { force: true });
    await Promise.all([cluster.run('b', 1), cluster.run('c', 1)]);
    await eventually(() =>
      expect(
        [cluster.members.b, cluster.members.c].map((each) => each.metrics().suspension).join(),
      ).toContain('unknown new'),
    );
    await cluster.run('c', 2);
    expect(await cluster.members.b.read('all')).toEqual(['new']);
  });

  it('a rollback of the only member lets no command fail that has succeeded a moment ago', async () => {
    const cluster = await versionedCluster(kind, false, 2);
    await cluster.write(['new']);
    const { appliedIndex } = cluster.members.a.metrics();
    await eventually(() => expect(cluster.members.a.metrics().appliedIndex).toBeGreaterThan(appliedIndex));
    await powerLoss(cluster)();
    await cluster.run('a', 1);
    await cluster.suspensionOf('a');
  });
});
