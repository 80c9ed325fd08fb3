import { cpSync, existsSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { recoverMember, restoreMember } from 'lockstep/raft';
import { expect, it } from 'vitest';
import { LocalMembers } from '../../extensions/live/member/testing/local-members.ts';
import { streamingStore } from './63c6cb2c/project/removing-stores.ts';

const STORED = join(import.meta.dirname, '63c6cb2c/project/stored/members');

/** Copies a folder of release 0.5.0 whose journal has failed removals of the keys 1 to 7. */
async function storedMember() {
  const local = await LocalMembers.named('a');
  cpSync(join(STORED, '63c6cb2c-failed-streaming/a'), local.path('a'), { recursive: true });
  const start = () => local.startStreaming('a', streamingStore(2), { machineVersion: 1 });
  const expectKeys = async () => {
    const member = await start();
    for (let key = 1; key <= 7; key += 1) expect(await member.read(`key ${key}`)).toBe('é'.repeat(key));
  };
  return { local, settings: local.settings('a'), file: local.path('a/failed-commands'), start, expectKeys };
}

it('a start moves the failures into the records of their commands, and deletes their file', async () => {
  const { settings, file, start, expectKeys } = await storedMember();
  await (await start()).stop();
  expect(existsSync(file)).toBe(false);
  await recoverMember(settings, () => true);
  await expectKeys();
});

it('a member refuses to start while that file is damaged or missing, and starts once it is back', async () => {
  const { file, start } = await storedMember();
  const content = readFileSync(file);
  writeFileSync(file, content.with(20, content.readUInt8(20) ^ 1));
  await expect(start()).rejects.toThrow('failed-commands is damaged');
  rmSync(file);
  await expect(start()).rejects.toThrow('failed-commands is missing');
  writeFileSync(file, content);
  await expect(start()).resolves.toBeDefined();
});

it('the recovery of a folder in which that file is damaged says what can happen', async () => {
  const { settings, file } = await storedMember();
  writeFileSync(file, 'damaged');
  const recovered = await recoverMember(settings, () => true);
  expect(recovered?.text).toContain('a command that has failed can take effect');
});

it('the failures stay failed if a restore over that folder is undone', async () => {
  const { local, settings, expectKeys } = await storedMember();
  await restoreMember(settings, join(STORED, '63c6cb2c/members.backup'), () => true);
  for (const name of readdirSync(local.path('a')).filter((each) => each.includes('.before-'))) {
    const original = local.path(`a/${name.replace(/\.before-.*/, '')}`);
    rmSync(original, { recursive: true });
    cpSync(local.path(`a/${name}`), original, { recursive: true });
  }
  await recoverMember(settings, () => true);
  await expectKeys();
});
