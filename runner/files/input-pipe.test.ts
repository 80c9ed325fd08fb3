import { expect, it } from 'vitest';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { ON_LINUX } from '../../dev/vitest/host.ts';
import { temporarySandbox } from '../testing/scripted-campaign.ts';
import { receivePipes, receivedFrom } from './input-pipe.ts';

it.runIf(ON_LINUX).each([
  ['to its end', 9, true],
  ['until it exceeds the limit, although it stays open', 2, false],
])('reads a named pipe %s', async (_, maxBytes, isClosed) => {
  const path = join(temporarySandbox().directory, 'pipe');
  execFileSync('mkfifo', [path]);
  const contents = `import { closeSync, openSync, writeFileSync } from 'node:fs';
import { receivePipes, receivedFrom } from './input-pipe.ts';
const writer = openSync(process.argv[2], 'r+');
const reading = receivePipes([process.argv[2]], ${maxBytes}, { directory: '.', onInterrupt: () => () => {}, yieldNow() {} });
writeFileSync(writer, 'abc');
if (!${isClosed}) await reading;
closeSync(writer);
await reading;
process.stdout.write(receivedFrom(process.argv[2]));`;
  const stdin = { contents, resolveDir: import.meta.dirname };
  const { outputFiles } = await build({
    stdin,
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    write: false,
  });
  // A worker thread would close the pipe's descriptor again at its end, when another thread may have that number.
  const options = { cwd: import.meta.dirname, input: outputFiles[0]?.text, encoding: 'utf8' } as const;
  expect(execFileSync(process.execPath, ['--input-type=module', '-', path], options)).toBe('abc');
});

it('leaves files, folders and missing paths to their readers', async () => {
  const sandbox = temporarySandbox();
  const names = ['file', '.', 'missing'];
  writeFileSync(join(sandbox.directory, 'file'), 'abc');
  await receivePipes(names, 9, sandbox.host());
  expect(names.filter((name) => receivedFrom(join(sandbox.directory, name)))).toEqual([]);
});
