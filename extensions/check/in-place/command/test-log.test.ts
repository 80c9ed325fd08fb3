import { readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { useSecretsOf } from '../../../../platform/secrets/secrets.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { finishTestLog, openTestLog } from './test-log.ts';

function logWith(...texts: string[]) {
  const path = join(temporaryProject({ 'out/tests.log': 'old' }), 'out/tests.log');
  const write = openTestLog(path, 6);
  for (const text of texts) write(text);
  return { path, write, read: () => readFileSync(path, 'utf8') };
}

it('replaces an old log, and appends each text at once', () => {
  expect(logWith('one', 'two').read()).toBe('onetwo');
});

it('starts again when it is full', () => {
  expect(logWith('one', 'two', 'six', 'ten').read()).toBe('(earlier output is missing)\nsixten');
});

it('continues after the tests have removed its folder', () => {
  const { path, write, read } = logWith('one');
  rmSync(dirname(path), { recursive: true });
  write('two');
  expect(read()).toBe('(earlier output is missing)\ntwo');
});

it('hides a credential at the end that it has taken before its name was known', () => {
  const directory = temporaryProject({});
  useSecretsOf(directory);
  const path = join(directory, 'tests.log');
  const write = openTestLog(path);
  for (const text of ['trying log-word-1\n', 'password=log-word-1\n']) write(text);
  finishTestLog(path);
  expect(readFileSync(path, 'utf8')).toBe('trying **********\npassword=**********\n');
});
