import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../../runner/create-backend.ts';

it.each(['accepts-after-promise', 'any-log', 'longest-log', 'no-nonce'])(
  'default seeds find %s',
  async (bug) => {
    const sandbox = new Sandbox();
    onTestFinished(() => sandbox.remove());
    sandbox.mutant = bug;
    const system = ['--system', join(import.meta.dirname, 'viewstamped.ts'), '--mutant', bug];
    const campaign = ['--seeds', '1..4000', '--until-failure', '--jobs', '1', '--no-shrink'];

    expect(await sandbox.run(createBackend(sandbox.host()), ...system, ...campaign)).toBe(1);
    expect(sandbox.stdout).toContain('✗ a-committed-operation-keeps-its-place');
  },
);
