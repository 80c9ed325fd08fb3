import { appendFile, mkdtemp, readFile, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { StateFile } from './state-file.ts';
import type { ImageChanges } from './state-format.ts';

type Words = readonly string[];

/** The difference encoding for test states, which are lists that only grow. */
const changes: ImageChanges<Words> = {
  between: (before, after) => after.slice(before?.length ?? 0),
  applyChange: (before, change) => [...(before ?? []), ...(change as Words)],
};

let folder: string;
let path: string;

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'lockstep-state-'));
  path = join(folder, 'a/b/words.state');
});
afterEach(() => rm(folder, { recursive: true }));

const opened = (more: { owner?: string; shortest?: number } = {}): Promise<StateFile<Words>> =>
  StateFile.open({ path, owner: 'ann', changes, ...more });

/** Saves a series of states, each one word longer than the last. */
async function saved(words: Words, shortest?: number): Promise<void> {
  const file = await opened(shortest === undefined ? {} : { shortest });
  const before = file.image ?? [];
  for (let count = 1; count <= words.length; count += 1)
    await file.save([...before, ...words.slice(0, count)]);
  await file.close();
}

async function readBack(): Promise<Words | null> {
  const file = await opened();
  await file.close();
  return file.image;
}

describe('a state file', () => {
  it('returns the last saved state when it is reopened, and accepts further saves', async () => {
    expect(await readBack()).toBeNull();
    await saved(['one', 'two']);
    expect(await readBack()).toEqual(['one', 'two']);
    await saved(['three']);
    expect(await readBack()).toEqual(['one', 'two', 'three']);
  });

  it('is rewritten when it has grown too large', async () => {
    const words = Array.from({ length: 300 }, (_, word) => `word ${word}`);
    await saved(words, 1000);
    const { length } = await readFile(path);
    expect(length).toBeLessThan(4 * JSON.stringify(words).length);
    expect(await readdir(join(folder, 'a/b'))).toEqual(['words.state']);
    expect(await readBack()).toEqual(words);
  });

  it('loses a torn record at its end, and nothing else', async () => {
    await saved(['one', 'two', 'three']);
    const whole = await readFile(path);
    const last = whole.lastIndexOf(Buffer.from([0xff]));
    for (const end of [whole.length - 1, last + 13, last + 3]) {
      await writeFile(path, whole.subarray(0, end));
      expect(await readBack()).toEqual(['one', 'two']);
      await saved(['four']);
      expect(await readBack()).toEqual(['one', 'two', 'four']);
    }
    // This simulates space that the file system allocated to the file but never filled.
    await writeFile(path, whole);
    await appendFile(path, Buffer.alloc(5000));
    expect(await readBack()).toEqual(['one', 'two', 'three']);
  });

  it('is refused with advice when it is damaged before its end', async () => {
    await saved(['one', 'two', 'three']);
    const whole = await readFile(path);
    const last = whole.lastIndexOf(Buffer.from([0xff]));
    for (let at = 0; at < last; at += 1) {
      const damaged = Buffer.from(whole);
      damaged[at] = (damaged[at] ?? 0) ^ 0x10;
      await writeFile(path, damaged);
      const advice = expect.stringContaining('another name') as string;
      await expect(readBack(), `byte ${at}`).rejects.toMatchObject({ name: 'StateFileError', advice });
    }
    await writeFile(path, '');
    await expect(readBack()).rejects.toThrow(/is damaged at byte 0/);
  });

  it('is rejected if it has another owner, or a newer format than the program can read', async () => {
    await saved(['one']);
    await expect(opened({ owner: 'bob' })).rejects.toThrow(/holds the state of ann, not of bob/);
    const { recordOf } = await import('./records.ts');
    const title = { format: 'lockstep-state', version: 5, owner: 'ann' };
    await writeFile(path, Buffer.concat([title, ['one']].map((part) => recordOf(JSON.stringify(part)))));
    await expect(readBack()).rejects.toThrow(/has version 5 of its format, .* versions up to 4/);
  });
});
