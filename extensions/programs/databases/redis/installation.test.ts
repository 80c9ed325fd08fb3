import { expect, it } from 'vitest';
import { findRedisServer } from './installation.ts';

it('explains how to install a server if there is none', () => {
  const linux = { platform: 'linux', arch: 'x64' };
  expect(() => findRedisServer(linux, ['/nowhere'])).toThrow('apt-get install -y redis-server');
});

it('explains what to do on unsupported platforms', () => {
  expect(() => findRedisServer({ platform: 'linux', arch: 'ia32' })).toThrow('this is linux on ia32');
  const machine = { platform: 'darwin', arch: 'arm64' };
  expect(() => findRedisServer(machine)).toThrow(
    /needs Linux on x64 or arm64.* darwin on arm64\. .*docker run/,
  );
});
