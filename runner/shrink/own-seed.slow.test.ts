import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { releasedText } from '../../dev/released/testing/released-project.ts';
import { createBackend } from '../create-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';

it('a shrunk scenario from an older release still fails, although its duration now ends before the wrong response', async () => {
  const sandbox = new Sandbox();
  for (const file of ['server.ts', 'server-system.ts'])
    writeFileSync(join(sandbox.directory, file), releasedText(file));
  const text = releasedText('stored/server/scenario.yaml')
    .replace('../../', './')
    .replace('duration: 5s', 'duration: 4.101s');
  writeFileSync(join(sandbox.directory, 'old.yaml'), text);
  const backend = createBackend(sandbox.host());
  const argv = ['--scenario', './old.yaml', '--seeds', '1..5', '--jobs', '1', '--no-shrink'];
  expect(await sandbox.run(backend, ...argv)).toBe(1);
  writeFileSync(join(sandbox.directory, 'old.yaml'), `${text}seed: 1\n`);
  expect(await sandbox.run(backend, ...argv)).toBe(0);
  sandbox.remove();
});

it('a shrunk scenario fails again without any option', async () => {
  const sandbox = new Sandbox();
  const backend = createBackend(sandbox.host());
  writeFileSync(join(sandbox.directory, 'tickets.ts'), releasedText('tickets.ts'));
  const failing = await sandbox.failingSeed(backend, '--system', './tickets.ts');
  await sandbox.run(backend, '--system', './tickets.ts', '--seed', failing, '--quiet');
  const shrunk = `./reports/out/tickets-${failing}/scenario.yaml`;
  const text = readFileSync(join(sandbox.directory, shrunk), 'utf8');
  const seed = /^seed: (\d+)$/m.exec(text)?.[1] ?? 'none';
  expect(await sandbox.run(backend, '--scenario', shrunk, '--quiet')).toBe(1);
  expect(sandbox.stdout).toContain(`tickets-shrunk, seed ${seed} `);
  await sandbox.run(backend, '--scenario', shrunk, '--seed', '99', '--quiet');
  expect(sandbox.stdout).toContain('tickets-shrunk, seed 99 ');
  // The scenario as the first release wrote it.
  writeFileSync(join(sandbox.directory, shrunk), text.replace(/^(seed|shrunkWith):.*\n( .*\n)*/gm, ''));
  await sandbox.run(backend, '--scenario', shrunk);
  expect(sandbox.stdout).toContain(`--seeds 1..60 --scenario ${shrunk}`);
  sandbox.remove();
});
