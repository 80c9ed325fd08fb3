import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { block, timeless, transcript } from './testing/readme.ts';

it('the manual shows how the clients of its two regions are served', async () => {
  const sandbox = new Sandbox();
  writeFileSync(join(sandbox.directory, 'two-regions.yaml'), block('two-regions.yaml'));
  const code = await sandbox.run(
    createBackend(sandbox.host()),
    '--scenario',
    './two-regions.yaml',
    '--seed',
    '1',
  );
  expect(code).toBe(0);
  expect(timeless(sandbox.stdout).join('\n')).toContain(transcript('two regions').join('\n'));
  sandbox.remove();
});
