import { truncateSync } from 'node:fs';
import { chmod, mkdir, mkdtemp, readFile, readdir, realpath, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { StateFolder } from './state-folder.ts';

const KIND = {
  file: 'test.state',
  changes: {
    between: (_before: unknown, after: unknown) => after,
    applyChange: (_before: unknown, change: unknown) => change,
  },
  isBlank: () => false,
  clusterIds: () => [],
};
const logOf = (...terms: number[]) => ({
  baseIndex: 0,
  baseTerm: 0,
  length: terms.length,
  entries: terms.map((term) => ({ kind: 'noop', term })),
});
const RAFT = { incarnation: 1, term: 3, vote: 0, log: logOf(1, 2) };
const HAS_MODES = process.platform !== 'win32';

let path: string;
beforeEach(async () => {
  path = join(await realpath(await mkdtemp(join(tmpdir(), 'lockstep-folder-'))), 'data');
});
afterEach(() => rm(join(path, '..'), { recursive: true }));

const modeOf = async (name: string) => (await stat(join(path, name))).mode & 0o777;

async function saved(image = { raft: RAFT }) {
  const folder = await StateFolder.open(path, 'a', KIND, () => {});
  await folder.state.save(image);
  return folder;
}

it.runIf(HAS_MODES)('a new data directory and all its files are private to their owner', async () => {
  const folder = await saved();
  const files = (await readdir(path, { withFileTypes: true })).filter((entry) => !entry.isSocket());
  const modes = await Promise.all(files.map(({ name }) => modeOf(name)));
  await folder.close();
  expect({ folder: await modeOf('.'), files: new Set(modes) }).toEqual({
    folder: 0o700,
    files: new Set([0o600]),
  });
});

it.runIf(HAS_MODES)(
  'an existing directory and its state file keep their modes when the file is rewritten',
  async () => {
    await (await saved()).close();
    await chmod(path, 0o750);
    await chmod(join(path, KIND.file), 0o660);
    await (await saved({ raft: RAFT, large: 'x'.repeat(2 ** 21) })).close();
    expect({ folder: await modeOf('.'), file: await modeOf(KIND.file) }).toEqual({
      folder: 0o750,
      file: 0o660,
    });
  },
);

it.runIf(HAS_MODES)('a first save does not go into a folder that has replaced the locked one', async () => {
  const folder = await StateFolder.open(path, 'a', KIND, () => {});
  await rm(path, { recursive: true });
  await mkdir(path);
  await expect(folder.save({ raft: RAFT })).rejects.toThrow(`the lock of ${path} has been deleted`);
  await folder.close();
  expect(await readdir(path)).toEqual([]);
});

it.each([0, 2 ** 21])(
  'a save of %i bytes leaves a file alone that somebody else has written',
  async (bytes) => {
    const folder = await saved();
    await writeFile(join(path, KIND.file), 'other');
    const image = { raft: RAFT, large: 'x'.repeat(bytes) };
    await expect(folder.save(image)).rejects.toThrow('has been deleted or replaced');
    await folder.close();
    expect(await readFile(join(path, KIND.file), 'utf8')).toBe('other');
  },
);

it('a save fails if its file is emptied while it is synced', async () => {
  const folder = await saved();
  const saving = folder.state.save({ raft: { ...RAFT, term: 2 } });
  truncateSync(join(path, KIND.file));
  await expect(saving).rejects.toThrow('has been deleted or replaced');
  await folder.close();
});

it('a damaged marker of a recovery is reported as damage', async () => {
  await (await saved()).close();
  await writeFile(join(path, 'replaced'), '{"at');
  await expect(saved()).rejects.toThrow(`${join(path, 'replaced')} is damaged`);
});

/** Saves a state, puts a file with the state `other` in its place while the folder is open, and closes the folder. */
async function replacedWith(other: Partial<typeof RAFT>) {
  await (await saved({ raft: { ...RAFT, ...other } })).close();
  const content = await readFile(join(path, KIND.file));
  const folder = await saved({ raft: RAFT, padding: 'changes the size' });
  await writeFile(join(path, KIND.file), content);
  await folder.close();
}

it.each([
  ['an earlier term', { term: 2 }],
  ['no vote', { vote: -1 }],
  ['fewer entries', { log: logOf(1) }],
  ['entries that were overwritten since', { log: logOf(1, 1, 1) }],
])('a file with %s that was put in place of an open one is refused', async (_, other) => {
  await replacedWith(other);
  await expect(saved()).rejects.toThrow('lacks writes that it has acknowledged');
});

it.each([
  ['the same state', {}],
  ['a later save', { log: logOf(1, 2, 3) }],
  ['a later term', { term: 4, vote: -1 }],
  ['the state of a recovery', { incarnation: 2, term: 1 }],
])('a file with %s that was put in place of an open one opens', async (_, other) => {
  await replacedWith(other);
  const folder = await StateFolder.open(path, 'a', KIND, () => {});
  await folder.close();
  expect(folder.state.image).toEqual({ raft: { ...RAFT, ...other } });
});
