import { truncateSync } from 'node:fs';
import { chmod, mkdir, mkdtemp, readFile, readdir, rm, stat, writeFile } from 'node:fs/promises';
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
};
const HAS_MODES = process.platform !== 'win32';

let path: string;
beforeEach(async () => {
  path = join(await mkdtemp(join(tmpdir(), 'lockstep-folder-')), 'data');
});
afterEach(() => rm(join(path, '..'), { recursive: true }));

const modeOf = async (name: string) => (await stat(join(path, name))).mode & 0o777;

async function saved(image = { raft: { incarnation: 1 } }) {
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
    await (await saved({ raft: { incarnation: 1 }, large: 'x'.repeat(2 ** 21) })).close();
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
  await expect(folder.save({ raft: { incarnation: 1 } })).rejects.toThrow(
    `the lock of ${path} has been deleted`,
  );
  await folder.close();
  expect(await readdir(path)).toEqual([]);
});

it.each([0, 2 ** 21])(
  'a save of %i bytes leaves a file alone that somebody else has written',
  async (bytes) => {
    const folder = await saved();
    await writeFile(join(path, KIND.file), 'other');
    const image = { raft: { incarnation: 1 }, large: 'x'.repeat(bytes) };
    await expect(folder.save(image)).rejects.toThrow('has been deleted or replaced');
    await folder.close();
    expect(await readFile(join(path, KIND.file), 'utf8')).toBe('other');
  },
);

it('a save fails if its file is emptied while it is synced', async () => {
  const folder = await saved();
  const saving = folder.state.save({ raft: { incarnation: 2 } });
  truncateSync(join(path, KIND.file));
  await expect(saving).rejects.toThrow('has been deleted or replaced');
  await folder.close();
});

it('a damaged marker of a recovery is reported as damage', async () => {
  await (await saved()).close();
  await writeFile(join(path, 'replaced'), '{"at');
  await expect(saved()).rejects.toThrow(`${join(path, 'replaced')} is damaged`);
});
