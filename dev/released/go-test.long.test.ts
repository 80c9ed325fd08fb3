import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { commandLine } from '../../extensions/live/testing/long-command.ts';
import { missingOutput } from './testing/missing-output.ts';
import { releasedProject } from './testing/released-project.ts';

it('go test finds the flaky test, and its events have every field', { timeout: 600_000 }, () => {
  const sandbox = releasedProject();
  onTestFinished(() => sandbox.remove());
  const [program, ...rest] = commandLine('go', 'test', './...', '--seeds', '1..20', '--jobs', '1', '--json');
  const { status, stdout } = spawnSync(program, rest, {
    cwd: join(sandbox.directory, 'bank'),
    encoding: 'utf8',
  });
  expect(missingOutput('documents/go-test.jsonl', stdout)).toEqual([]);
  expect(status).toBe(1);
});
