import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { withMockFiles } from '../shared/testing/mock-files.ts';
import { findServerFolder, serverUser } from './installation.ts';

it('explains how to install a server if there is none', () => {
  const linux = { platform: 'linux', arch: 'x64' };
  expect(() => findServerFolder(linux, ['/nowhere'])).toThrow('apt-get install -y postgresql');
});

it('explains what to do on unsupported platforms', () => {
  expect(() => findServerFolder({ platform: 'linux', arch: 'ia32' })).toThrow('this is linux on ia32');
  const machine = { platform: 'darwin', arch: 'arm64' };
  expect(() => findServerFolder(machine)).toThrow(
    /needs Linux on x64 or arm64.* darwin on arm64\. .*docker run/,
  );
});

it.runIf(ON_LINUX)('prefers the server that is in PATH', () => {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'lockstep-path-')));
  for (const name of ['initdb', 'postgres']) writeFileSync(join(folder, name), '');
  vi.stubEnv('PATH', `/nowhere:${folder}`);
  try {
    expect(findServerFolder({ platform: 'linux', arch: 'x64' })).toBe(folder);
  } finally {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  }
});

it.runIf(ON_LINUX).each(['/usr/lib/postgresql/17/bin', '/usr/pgsql-17/bin', '/usr/libexec/postgresql17'])(
  'finds the newest complete installation in %s',
  (newest) => {
    const folders = [
      '/usr/lib/postgresql/1e9/bin',
      '/usr/lib/postgresql/9/bin',
      '/usr/other-99/bin',
      '/usr/pgsql-16/bin',
      newest,
    ];
    const paths = [
      '/usr/pgsql-18/bin/postgres',
      ...folders.flatMap((folder) => [`${folder}/initdb`, `${folder}/postgres`]),
    ];
    vi.stubEnv('PATH', '/nowhere');
    onTestFinished(() => void vi.unstubAllEnvs());
    expect(withMockFiles(Object.fromEntries(paths.map((path) => [path, ''])), findServerFolder)).toBe(newest);
  },
);

it.runIf(ON_LINUX).each([
  [0, 'nobody:x:1:2:\npostgres:x:3:4:', { uid: 3, gid: 4 }],
  [0, 'root:x:0:0:\nnobody:x:1:2:', { uid: 1, gid: 2 }],
  [0, '', { uid: 65_534, gid: 65_534 }],
  [1000, '', null],
])('chooses the user of the server for the uid %i and the accounts %j', (uid, accounts, user) => {
  vi.spyOn(process, 'getuid').mockReturnValue(uid);
  onTestFinished(() => void vi.restoreAllMocks());
  expect(withMockFiles({ '/etc/passwd': accounts }, serverUser)).toEqual(user);
});
