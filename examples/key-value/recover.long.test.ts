import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, rename } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { LocalMembers } from '../../extensions/live/member/testing/local-members.ts';

it('recovers the last member after a confirmation', async () => {
  const local = await LocalMembers.named('a', 'b');
  const folder = local.path('data/a');
  const [a, b] = await Promise.all([local.start('a', { folder }), local.start('b')]);
  await a.propose('kept');
  await Promise.all([a.stop(), b.stop()]);
  await mkdir(local.path('keys'));
  const identity = {
    cert: local.path('keys/a.pem'),
    key: local.path('keys/a.key'),
    ca: local.path('keys/ca.pem'),
  };
  for (const file of ['a.pem', 'a.key', 'ca.pem']) await rename(local.path(file), local.path(`keys/${file}`));

  const env = {
    ...process.env,
    TSX_TSCONFIG_PATH: fileURLToPath(new URL('../../tsconfig.json', import.meta.url)),
  };
  const command = [
    '--import',
    import.meta.resolve('tsx'),
    fileURLToPath(new URL('recover.ts', import.meta.url)),
    'a',
  ];
  const recovery = spawn(process.execPath, command, {
    cwd: local.folder,
    env,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  expect(String(await once(recovery.stdout, 'data'))).toMatch(/The other members \(b\) stop[^]*Type yes/);
  recovery.stdin.end('yes\n');
  expect(await once(recovery, 'exit')).toEqual([0, null]);
  expect(await (await local.start('a', { folder, identity })).read('all')).toEqual(['kept']);
});
