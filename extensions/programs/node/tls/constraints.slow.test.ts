import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { logsOf } from '../../testing/logs-of.ts';

const FOLDER = join(import.meta.dirname, '../../testing/certificates/constrained');

const logsWith = (name: string) => logsOf(`node connect.mjs ${name}`, { cwd: FOLDER });

it.each([
  ['within', 'authorized'],
  ['too-long', 'PATH_LENGTH_EXCEEDED'],
  ['within current.crl', 'authorized'],
  ['within expired.crl', 'CRL_HAS_EXPIRED'],
  ['within future.crl', 'CRL_NOT_YET_VALID'],
  ['within forged.crl', 'CRL_SIGNATURE_FAILURE'],
])('verifies the chain %s as Node does: %s', async (name, expected) => {
  const real = execFileSync(process.execPath, ['connect.mjs', ...name.split(' ')], {
    cwd: FOLDER,
    encoding: 'utf8',
  });
  expect(real.trim()).toBe(expected);
  expect(await logsWith(name)).toEqual([expected]);
});

it('refuses a CA with name constraints', async () => {
  await expect(logsWith('named')).rejects.toThrow('name constraints');
});
