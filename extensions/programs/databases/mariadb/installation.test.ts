import { expect, it } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { findInstallation } from './installation.ts';

it.runIf(ON_LINUX)('finds the first server that has its system tables, on a supported platform', () => {
  const tables = 'whole/share/mysql/mariadb_system_tables.sql';
  const root = temporaryProject({ 'part/bin/mariadbd': '', 'whole/bin/mariadbd': '', [tables]: '' });
  const folders = ['none', 'part', 'whole'].map((name) => `${root}/${name}/bin`);
  const linux = { platform: 'linux', arch: 'arm64' };

  expect(findInstallation(linux, folders)).toEqual({
    server: `${root}/whole/bin/mariadbd`,
    systemTables: `${root}/${tables}`,
  });
  expect(() => findInstallation(linux, folders.slice(0, 2))).toThrow('none is installed');
  expect(() => findInstallation({ ...linux, arch: 'ia32' }, folders)).toThrow('this is linux on ia32');
  expect(() => findInstallation({ ...linux, platform: 'darwin' }, folders)).toThrow('this is darwin');
});
