import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { startHolder } from '../../extensions/live/storage/lock/testing/lock-holder.ts';
import { inRepository } from '../../extensions/live/testing/repository.ts';

// The job `last-release` builds that release before it runs this file. Its only lock is a process id.
const PATH = inRepository('build/release-413a96f4/live/storage/folder-lock.ts');
const RELEASED = { module: pathToFileURL(PATH).href };

it.each([
  { name: 'an older release keeps this one', first: RELEASED, second: {} },
  { name: 'this release keeps an older one', first: {}, second: RELEASED },
])('$name out of its folder until it is killed', async ({ first, second }) => {
  expect(existsSync(PATH)).toBe(true);
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-lock-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const holder = await startHolder(folder, first);
  await expect(startHolder(folder, second)).rejects.toThrow(`is in use by process ${holder.pid}:`);
  await holder.kill();
  await startHolder(folder, second);
});
