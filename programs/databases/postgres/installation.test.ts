import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { installedServer } from './installation.ts';

it('says how to get a server where there is none', () => {
  const linux = { platform: 'linux', arch: 'x64' };
  expect(() => installedServer(linux, ['/nowhere'])).toThrow('apt-get install -y postgresql');
});

it('says what to do on other machines', () => {
  const machine = { platform: 'darwin', arch: 'arm64' };
  expect(() => installedServer(machine)).toThrow(
    /needs Linux on x64 or arm64.* darwin on arm64\. .*docker run/,
  );
});

it('prefers the server that is in PATH', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-path-'));
  for (const name of ['initdb', 'postgres']) writeFileSync(join(folder, name), '');
  vi.stubEnv('PATH', `/nowhere:${folder}`);
  try {
    expect(installedServer({ platform: 'linux', arch: 'x64' })).toBe(folder);
  } finally {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  }
});
