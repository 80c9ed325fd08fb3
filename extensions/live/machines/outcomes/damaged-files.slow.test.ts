import { cpSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { RaftError } from '../../member/raft-error.ts';
import { numbersBelow } from '../testing/list-machine.ts';
import { versionedCluster } from '../testing/versioned-cluster.ts';
import type { Kind } from '../testing/versioned-cluster.ts';

const MANY = numbersBelow(25);

const flipAt = (share: number) => (path: string) => {
  const content = readFileSync(path);
  const at = Math.floor(share * content.length);
  if (content.length > 0) writeFileSync(path, content.with(at, content.readUInt8(at) ^ 1));
};

describe.each<Kind>(['plain', 'streaming'])('an upgraded member with a %s machine', (kind) => {
  it.each([
    ['the first byte of any file has changed', flipAt(0)],
    ['a byte in the middle of any file has changed', flipAt(0.5)],
    ['a byte near the end of any file has changed', flipAt(0.99)],
    ['any file is deleted', rmSync],
  ])('refuses to start, or serves the right data, if %s', async (_how, damage) => {
    const { local, members, run, write, wordsAt } = await versionedCluster(kind, true, 1, 1, 1);
    await write([`large ${'x'.repeat(50_000)}`, ...MANY]);
    await expect(members.a.propose('new')).rejects.toMatchObject({ code: 'COMMAND_FAILED' });
    await write(MANY);
    const stopAll = () => Promise.all(Object.values(members).map((member) => member.stop()));
    await stopAll();
    const copyAll = (from: string, to: string): void => {
      for (const name of Object.keys(members)) {
        rmSync(local.path(name + to), { recursive: true, force: true });
        cpSync(local.path(name + from), local.path(name + to), { recursive: true });
      }
    };
    copyAll('', '.intact');
    const files = readdirSync(local.path('a'), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => `${parentPath}/${name}`);
    expect(files.length).toBeGreaterThanOrEqual(kind === 'plain' ? 3 : 5);

    for (const file of files) {
      copyAll('.intact', '');
      damage(file);
      const refusal = await run('a', 2).catch(({ code }: RaftError) => code);
      if (refusal === undefined) await Promise.all([run('b', 2), run('c', 2)]);
      const expected = refusal === undefined ? ['large', ...MANY, ...MANY] : 'CANNOT_START';
      expect(refusal ?? (await wordsAt('a')), file).toEqual(expected);
      await stopAll();
    }
  });
});
