import { chmodSync, rmSync, writeFileSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { createServerFolder } from '../shared/server-folder.ts';
import { serverUser } from './installation.ts';
import { Template } from './template.ts';

it.runIf(ON_LINUX).each([
  ['has failed with the last locale', 0o755, /Command failed: .* --no-locale/],
  ['may not be executed', 0o644, /other users may not use the one in/],
])('reports an initdb that %s', async (_name, mode, message) => {
  const folder = createServerFolder('lockstep-mock-', serverUser());
  onTestFinished(() => (vi.unstubAllEnvs(), rmSync(folder, { recursive: true })));
  for (const name of ['initdb', 'postgres']) writeFileSync(`${folder}/${name}`, '#!/bin/sh\nexit 1');
  chmodSync(folder, 0o755);
  chmodSync(`${folder}/initdb`, mode);
  vi.stubEnv('PATH', `${folder}:${process.env['PATH']}`);
  await expect(Template.of({ schema: [], migrate: null }, '')).rejects.toThrow(message);
});
