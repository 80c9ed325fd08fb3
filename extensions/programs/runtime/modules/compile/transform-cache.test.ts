import { readdirSync, statSync, truncateSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../../platform/testing/temporary-project.ts';
import { TransformCache } from './transform-cache.ts';
import type { TransformedModule } from './transformed-module.ts';

const entry = (code: string): TransformedModule => ({ code }) as TransformedModule;

it('the transform cache returns short and long entries to a later process, and treats a truncated entry as a miss', () => {
  const folder = temporaryProject({});
  const entries = { short: entry('a\n b'), long: entry('c'.repeat(5000)), torn: entry('d') };
  const first = new TransformCache(folder);
  for (const [key, module] of Object.entries(entries)) first.set(key, module);
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const shared = join(folder, files.find((file) => file.endsWith('short-entries')) ?? '');
  truncateSync(shared, statSync(shared).size - 1);
  first.set('next', entry('e'));
  const later = new TransformCache(folder);
  const found = ['short', 'long', 'torn', 'next', 'unknown'].map((key) => later.get(key));
  expect(found).toEqual([entries.short, entries.long, null, entry('e'), null]);
});

it("deletes other versions' entries after a week, and gives only long entries a file of their own", () => {
  const folder = temporaryProject({
    '.cache/lockstep/modules/v6/recent': '',
    '.cache/lockstep/modules/v8/old': '',
  });
  for (const days of [6, 8]) {
    const other = join(folder, `.cache/lockstep/modules/v${days}`);
    utimesSync(other, 0, statSync(other).mtimeMs / 1000 - days * 24 * 3600);
  }
  const cache = new TransformCache(folder);
  for (const length of [1000, 1001])
    cache.set(`of-${length}`, entry('a'.repeat(length - '{"code":""}'.length)));
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((each) => each.isFile());
  expect(files.map(({ name }) => name).sort()).toEqual(['of-1001', 'recent', 'short-entries']);
});
