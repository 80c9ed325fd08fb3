import { cpSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { LIBRARIES, rowOf } from './testing/compatibility-table.ts';

/** Splits each table row into cells, without the padding that aligns them. */
const rows = readFileSync('docs/reference/compatibility.md', 'utf8')
  .split('\n')
  .filter((line) => line.startsWith('|'))
  .map((line) =>
    line
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );

describe('docs/reference/compatibility.md', () => {
  // The programs are copied away from their tsconfig.json, whose decorator metadata needs the TypeScript 6 of
  // their own package.json.
  const folder = resolve('build/libraries');
  beforeAll(() => cpSync(LIBRARIES, folder, { recursive: true }));

  // Only libraries that the project itself depends on are tested here; the whole table takes minutes.
  it.each(['ajv.mjs', 'zod.mjs'])('%s behaves as the page states', async (file) => {
    expect(rows).toContainEqual(await rowOf(file, folder));
  });
});
