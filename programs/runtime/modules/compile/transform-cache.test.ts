import { readdirSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../testing/temporary-project.ts';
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
