import { cpSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { LIBRARIES, rowOf } from './testing/compatibility-table.ts';

/** The cells of each row, without the spaces that line them up. */
const rows = readFileSync('docs/compatibility.md', 'utf8')
  .split('\n')
  .filter((line) => line.startsWith('|'))
  .map((line) =>
    line
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );

describe('docs/compatibility.md', () => {
  // Away from their tsconfig.json, whose decorator metadata needs the TypeScript 6 of their own package.json.
  const folder = resolve('build/libraries');
  beforeAll(() => cpSync(LIBRARIES, folder, { recursive: true }));

  // The project has these itself; the whole table takes minutes.
  it.each(['ajv.mjs', 'zod.mjs'])('%s does what the page says', async (file) => {
    expect(rows).toContainEqual(await rowOf(file, folder));
  });
});
