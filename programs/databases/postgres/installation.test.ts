import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { findServerFolder } from './installation.ts';

it('explains how to install a server if there is none', () => {
  const linux = { platform: 'linux', arch: 'x64' };
  expect(() => findServerFolder(linux, ['/nowhere'])).toThrow('apt-get install -y postgresql');
});

it('explains what to do on unsupported platforms', () => {
  const machine = { platform: 'darwin', arch: 'arm64' };
  expect(() => findServerFolder(machine)).toThrow(
    /needs Linux on x64 or arm64.* darwin on arm64\. .*docker run/,
  );
});

it('prefers the server that is in PATH', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-path-'));
  for (const name of ['initdb', 'postgres']) writeFileSync(join(folder, name), '');
  vi.stubEnv('PATH', `/nowhere:${folder}`);
  try {
    expect(findServerFolder({ platform: 'linux', arch: 'x64' })).toBe(folder);
  } finally {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  }
});
