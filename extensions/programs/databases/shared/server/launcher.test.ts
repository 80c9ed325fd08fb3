import { chmodSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { ON_LINUX } from '../../../../../dev/vitest/host.ts';
import { temporaryProject } from '../../../../../platform/testing/temporary-project.ts';
import { Launcher, findExecutable } from './launcher.ts';

afterEach(() => void vi.unstubAllEnvs().restoreAllMocks());

it.runIf(ON_LINUX)('finds the first executable file in PATH, on a supported platform', () => {
  const root = temporaryProject({ 'a/mock-server': '', 'b/mock-server': '' });
  const find = () => findExecutable('mock-server', 'mock()', 'Install it.');
  vi.stubEnv('PATH', `${root}/a:${root}/b`);
  expect(find).toThrow('mock() needs mock-server in PATH. Install it.');
  chmodSync(`${root}/b/mock-server`, 0o755);
  expect(find()).toBe(`${root}/b/mock-server`);
  vi.spyOn(process, 'arch', 'get').mockReturnValueOnce('ia32');
  expect(find).toThrow('this is linux on ia32');
  vi.spyOn(process, 'platform', 'get').mockReturnValueOnce('darwin');
  expect(find).toThrow('this is darwin');
});

it.runIf(ON_LINUX)(
  'gives each server a folder with its files and the names of all nodes, and needs setarch only for fixed addresses',
  async () => {
    const source = temporaryProject({ 'data/table': 'rows', setarch: '#!/bin/sh\nexit 1' });
    chmodSync(`${source}/setarch`, 0o755);
    vi.stubEnv('PATH', `${source}:${process.env['PATH']}`);
    const options = { name: 'mock', executable: '/bin/true', args: [] };
    expect(() => new Launcher({ ...options, needsFixedAddresses: true })).toThrow(
      "'setarch -R true' fails here",
    );
    const server = await new Launcher(options).createServer(
      { host: 'db', nodes: ['a b', 'db'] },
      { 'x/y/conf': 'on' },
      source,
    );
    onTestFinished(() => server.end());
    expect(basename(server.folder)).toBe('instance0000001');
    expect(
      ['data/table', 'x/y/conf', 'hostname', 'hosts'].map((name) =>
        readFileSync(`${server.folder}/${name}`, 'utf8'),
      ),
    ).toEqual(['rows', 'on', 'db\n', '10.0.0.1 a_b\n10.0.0.2 db\n']);
  },
);
