import { chmodSync } from 'node:fs';
import { onTestFinished, vi } from 'vitest';
import { temporaryProject } from '../../../../../platform/testing/temporary-project.ts';

/** Puts scripts named `mongod` and `setarch` into `PATH` for the current test. They only exit with the given code. */
export function mockInstallation(exitCode = 0): void {
  const script = `#!/bin/sh\nexit ${exitCode}`;
  const folder = temporaryProject({ mongod: script, setarch: script });
  for (const name of ['mongod', 'setarch']) chmodSync(`${folder}/${name}`, 0o755);
  vi.stubEnv('PATH', `${folder}:${process.env['PATH'] ?? ''}`);
  onTestFinished(() => void vi.unstubAllEnvs());
}
