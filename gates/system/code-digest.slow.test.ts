import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { commandLine } from '../../extensions/live/testing/long-command.ts';
import { codeDigest } from './code-digest.ts';

it('a gate has the digest that the command writes into traces', () => {
  const sandbox = new Sandbox();
  onTestFinished(() => {
    sandbox.remove();
  });
  const [program, ...argv] = commandLine(
    ...'--scenario calm --seed 1 --duration 1s --trace --out .'.split(' '),
  );
  expect(spawnSync(program, argv, { cwd: sandbox.directory }).status).toBe(0);
  const [header = ''] = readFileSync(join(sandbox.directory, 'calm-1/trace.jsonl'), 'utf8').split('\n');
  expect(JSON.parse(header)).toMatchObject({ codeDigest: codeDigest() });
});
