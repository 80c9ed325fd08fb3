import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { createServerFolder } from './server-folder.ts';

/** Creates folders with these names in a short temporary one, and returns their paths. */
function foldersNamed(...names: readonly string[]): readonly string[] {
  const root = mkdtempSync('/tmp/l');
  chmodSync(root, 0o755);
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const name of names) mkdirSync(join(root, name), { recursive: true, mode: 0o755 });
  return names.map((name) => join(root, name));
}

it.runIf(ON_LINUX).each(['x'.repeat(60), 'a b', 'a:b', 'a,b', 'Zoë', 'a\nb'])(
  'passes over the folder %j',
  (name) => {
    const parents = foldersNamed(name, 'plain');
    const folder = createServerFolder('server-', null, parents);
    expect(dirname(folder)).toEqual(parents[1]);
    expect(readdirSync(folder)).toEqual([]);
    expect(readdirSync(parents[0])).toEqual([]);
  },
);

it.runIf(ON_LINUX)("passes over a folder that the server's user cannot reach", () => {
  const parents = foldersNamed('closed/open', 'plain');
  chmodSync(dirname(parents[0]), 0o700);
  expect(dirname(createServerFolder('server-', { uid: 65_123, gid: 65_123 }, parents))).toBe(parents[1]);
  expect(dirname(createServerFolder('server-', null, parents))).toBe(parents[0]);
});

it.runIf(ON_LINUX)('gives the reason for each folder if none will do', () => {
  const [spaced] = foldersNamed('a b');
  expect(() => createServerFolder('server-', null, [spaced, '/no/such'])).toThrow(
    `${spaced} has special characters; /no/such cannot be used (ENOENT). Set TMPDIR`,
  );
});

it.runIf(ON_LINUX)('accepts a parent of up to forty bytes', () => {
  const parents = foldersNamed('x'.repeat(28), 'x'.repeat(27));
  expect(dirname(createServerFolder('server-', null, parents))).toHaveLength(40);
});

it.runIf(ON_LINUX)('applies the permissions of the owner and the group to the server user', () => {
  const parents = foldersNamed('owner', 'group', 'all');
  chmodSync(parents[0], 0o700);
  chmodSync(parents[1], 0o710);
  const { uid, gid } = statSync(parents[0] ?? '');
  const users = [
    { uid, gid },
    { uid: uid + 1, gid },
    { uid: uid + 1, gid: gid + 1 },
  ];
  expect(users.map((user) => dirname(createServerFolder('server-', user, parents)))).toEqual(parents);
});
