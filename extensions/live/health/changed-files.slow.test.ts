import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ON_LINUX } from '../../../dev/vitest/host.ts';
import { listMachine, numbersBelow } from '../machines/testing/list-machine.ts';
import { LocalMembers, eventually } from '../member/testing/local-members.ts';
import { startHolder } from '../storage/lock/testing/lock-holder.ts';

const pathsIn = (folder: string, name: RegExp): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => name.test(basename(path)))
    .map((path) => join(folder, path));

const copy = (from: string, to: string) =>
  cpSync(from, to, { recursive: true, filter: (path) => !basename(path).startsWith('lock-') });

/**
 * Starts the only voter. Its first command is so large that no snapshot follows the one that holds it, so its files stay
 * the same during a test. The folder `older` is an earlier copy of its folder.
 */
async function streamingMember(...learners: string[]) {
  const local = await LocalMembers.named('a', ...learners);
  const settings = { learners, raft: { ...local.settings('a').raft, snapshotThreshold: 3, trailingLogs: 1 } };
  const start = (name = 'a') => local.startStreaming(name, listMachine(), settings);
  const folder = local.path('a');
  const member = await start();
  await member.propose(`large ${'x'.repeat(100_000)}`);
  for (const text of numbersBelow(10)) await member.propose(text);
  await eventually(async () => {
    await member.propose('more');
    expect(pathsIn(folder, /^snapshot-/)).toEqual([expect.stringMatching(/snapshot-[1-9]\d*-\w+$/)]);
  });
  copy(folder, local.path('older'));
  for (const text of numbersBelow(10)) await member.propose(text);
  return { local, folder, member, start };
}

/** Deletes a folder in which a save that is under way may still create a file. */
function deleteInUse(folder: string): void {
  try {
    rmSync(folder, { recursive: true });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOTEMPTY') throw error;
    deleteInUse(folder);
  }
}

/** Windows does not let anybody delete or move these files while they are open. */
describe.runIf(ON_LINUX)('a running member', () => {
  const state = (folder: string) => join(folder, 'member.state');
  const each = (name: RegExp, change: (path: string) => void) => (folder: string) => {
    for (const path of pathsIn(folder, name)) change(path);
  };
  const CHANGES: Record<string, (folder: string, older: string) => void> = {
    'its folder is deleted': deleteInUse,
    'its folder is moved': (folder) => renameSync(folder, `${folder}.old`),
    'its folder is replaced with a current copy': (folder) => {
      renameSync(folder, `${folder}.old`);
      copy(`${folder}.old`, folder);
    },
    'its state file is deleted': (folder) => rmSync(state(folder)),
    'its state file is emptied': (folder) => truncateSync(state(folder)),
    'its state file is overwritten': (folder, older) =>
      writeFileSync(state(folder), readFileSync(state(older))),
    'its state file is replaced': (folder, older) => renameSync(state(older), state(folder)),
  };
  const MACHINE_CHANGES: Record<string, (folder: string) => void> = {
    'its snapshot is deleted': each(/^snapshot-/, rmSync),
    'its snapshot is cut': each(/^snapshot-/, (path) => truncateSync(path, 20)),
    'its journal is deleted': each(/^commands-/, rmSync),
    'its journal is emptied': each(/^commands-/, truncateSync),
  };

  it.each(Object.keys(CHANGES))('acknowledges no further write, and halts, once %s', async (change) => {
    const { local, folder, member } = await streamingMember();
    CHANGES[change](folder, local.path('older'));
    await expect(member.propose('lost')).rejects.toMatchObject({ name: 'RaftError' });
    await expect(member.stopped).rejects.toThrow(
      /has been deleted or replaced while it was in use.*repair\.md/,
    );
  });

  it.each(Object.keys(MACHINE_CHANGES))('halts before it compacts its log, once %s', async (change) => {
    const { folder, member } = await streamingMember();
    MACHINE_CHANGES[change](folder);
    const writeMany = async () => {
      for (const text of numbersBelow(4)) await member.propose(text);
    };
    await expect(writeMany()).rejects.toMatchObject({ name: 'RaftError' });
    await expect(member.stopped).rejects.toThrow('has been deleted or replaced while it was in use');
  });

  it('leaves an older copy unchanged that has overwritten its state file just before a write', async () => {
    const { local, folder, member } = await streamingMember();
    const older = readFileSync(state(local.path('older')));
    writeFileSync(state(folder), older);
    await member.propose('lost').catch(() => undefined);
    await member.stopped.catch(() => undefined);
    expect(readFileSync(state(folder)).equals(older)).toBe(true);
  });

  it.each([/^member\.state$/, /^snapshot-/])(
    'halts without any write once its file %s is deleted',
    async (name) => {
      const { folder, member } = await streamingMember();
      each(name, rmSync)(folder);
      await expect(member.stopped).rejects.toThrow('has been deleted or replaced while it was in use');
    },
  );

  it.each([/^process$/, /^lock-/, /^(process$|lock-)/])(
    'takes its lock again, and keeps serving, once its files %s are deleted',
    async (name) => {
      const { local, folder, member } = await streamingMember();
      each(name, rmSync)(folder);
      await eventually(() => expect(local.lines.join()).toContain('has been taken again'));
      await member.propose('next');
      await expect(startHolder(folder)).rejects.toThrow(`is in use by process ${process.pid}:`);
    },
  );

  it('halts if another process has taken its deleted lock', async () => {
    const { local, folder, member } = await streamingMember();
    const other = local.path('other');
    await startHolder(other);
    each(/^(process$|lock-)/, rmSync)(folder);
    for (const name of readdirSync(other)) renameSync(join(other, name), join(folder, name));
    await expect(member.stopped).rejects.toThrow('cannot be taken again');
  });

  it('keeps serving, and loses nothing, when a symbolic link on the way to its folder is removed', async () => {
    const local = await LocalMembers.named('a');
    mkdirSync(local.path('a'));
    symlinkSync(local.path('a'), local.path('link'));
    const raft = { ...local.settings('a').raft, snapshotThreshold: 3, trailingLogs: 1 };
    const member = await local.startStreaming('a', listMachine(), { folder: local.path('link'), raft });
    await member.propose('first');
    rmSync(local.path('link'));
    for (const text of numbersBelow(20)) await member.propose(text);
    await member.stop();
    expect(await (await local.startStreaming('a', listMachine())).read(null)).toHaveLength(21);
  });

  it('refuses to start from an older copy that was put in place while it ran, until its own files are back', async () => {
    const { local, folder, member, start } = await streamingMember();
    const count = await member.propose('last');
    renameSync(state(folder), local.path('own.state'));
    renameSync(state(local.path('older')), state(folder));
    await member.stop();
    await expect(start()).rejects.toThrow(/lacks writes that it has acknowledged.*join: true/);

    renameSync(local.path('own.state'), state(folder));
    expect(await (await start()).propose('next')).toBe(count + 1);
    expect(pathsIn(folder, /^last-save-/)).toEqual([]);
  });

  it('starts again with every acknowledged write once its moved folder is back', async () => {
    const { folder, member, start } = await streamingMember();
    const count = await member.propose('last');
    renameSync(folder, `${folder}.old`);
    await expect(member.stopped).rejects.toThrow('put it back');
    expect(existsSync(folder)).toBe(false);
    renameSync(`${folder}.old`, folder);
    expect(await (await start()).read(null)).toHaveLength(count);
  });
});

describe.each([/^snapshot-/, /^commands-/])('a member with a flipped bit in its file %s', (name) => {
  async function damagedMember(...learners: string[]) {
    const started = await streamingMember(...learners);
    for (const path of pathsIn(started.folder, name)) {
      const content = readFileSync(path);
      content[20] ^= 1;
      writeFileSync(path, content, { flag: 'r+' });
    }
    return started;
  }
  const REASON = /is damaged at byte 0: check the disk/;

  it('halts instead of sending it, and then refuses to start for the same reason', async () => {
    const { local, member, start } = await damagedMember('b');
    await start('b');
    await expect(member.stopped).rejects.toThrow(REASON);
    await expect(start()).rejects.toThrow(REASON);
    expect(local.lines.join()).not.toContain('fetched again');
  });

  it('halts instead of writing it to a backup', async () => {
    const { local, member } = await damagedMember();
    await expect(member.backup(local.path('backup'))).rejects.toMatchObject({
      code: 'HALTED',
      message: expect.stringMatching(REASON) as string,
    });
    await expect(member.stopped).rejects.toThrow(REASON);
    expect(existsSync(local.path('backup'))).toBe(false);
  });
});
