import { expect, it } from 'vitest';
import { execFileSync } from 'node:child_process';
import { closeSync, openSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ON_LINUX } from '../../dev/vitest/host.ts';
import { temporarySandbox } from '../testing/scripted-campaign.ts';
import { receivePipes, receivedFrom } from './input-pipe.ts';

it.runIf(ON_LINUX).each([
  ['to its end', 9, true],
  ['until it exceeds the limit, although it stays open', 2, false],
])('reads a named pipe %s', async (_, maxBytes, isClosed) => {
  const sandbox = temporarySandbox();
  const path = join(sandbox.directory, 'pipe');
  execFileSync('mkfifo', [path]);
  const writer = openSync(path, 'r+');
  const reading = receivePipes(['pipe'], maxBytes, sandbox.host());
  writeFileSync(writer, 'abc');
  if (!isClosed) await reading;
  closeSync(writer);
  await reading;
  expect(receivedFrom(path)?.toString()).toBe('abc');
});

it('leaves files, folders and missing paths to their readers', async () => {
  const sandbox = temporarySandbox();
  const names = ['file', '.', 'missing'];
  writeFileSync(join(sandbox.directory, 'file'), 'abc');
  await receivePipes(names, 9, sandbox.host());
  expect(names.filter((name) => receivedFrom(join(sandbox.directory, name)))).toEqual([]);
});
