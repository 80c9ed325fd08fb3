import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { claimOfStart } from './skipped-steps.ts';

/** Returns the id of what is reported about a project. Each file is a minute newer than the one before it. */
function reportedFor(
  entry: string,
  files: readonly string[],
  skipped: readonly string[],
): string | undefined {
  const root = mkdtempSync(join(tmpdir(), 'skipped-steps-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [index, name] of ['package.json', ...files].entries()) {
    const file = join(root, name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, '{}');
    utimesSync(file, 0, 1e9 + 60 * index);
  }
  return claimOfStart(join(root, entry), skipped)?.('api').text.match(/.*? of api/)?.[0];
}

it.each([
  ['a fresh build', 'dist/a.js', ['src/a.ts', 'dist/a.js'], ['rimraf dist', 'tsc'], undefined],
  ['a stale build', 'dist/a.js', ['dist/a.js', 'src/a.ts'], ['tsc'], 'the build of api'],
  ['a build of unknown sources', 'dist/a.js', ['dist/a.js', 'server/a.ts'], ['tsc'], 'the build of api'],
  ['a build of assets', 'src/a.js', ['src/a.js'], ['npm run build:css'], 'the start of api'],
  ['a removed file', 'a.js', ['a.js'], ['rm -f a.pid'], 'the start of api'],
  ['a migration', 'dist/a.js', ['src/a.ts', 'dist/a.js'], ['tsc', 'knex migrate:latest'], 'the start of api'],
])('judges a start with %s', (_name, entry, files, skipped, id) => {
  expect(reportedFor(entry, files, skipped)).toBe(id);
});
