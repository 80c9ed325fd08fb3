import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { block, manual, transcript } from './testing/readme.ts';

it("shows the verdict on the guide's haproxy.cfg", async () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  writeFileSync(
    join(sandbox.directory, 'haproxy.cfg'),
    block('haproxy.cfg', manual.get('docs/cluster/haproxy.md')),
  );
  await sandbox.run(createBackend(sandbox.host()), 'check-config', 'haproxy.cfg');
  expect(sandbox.stdout.split('\n')[0]).toBe(transcript('check haproxy.cfg')[0]);
});
