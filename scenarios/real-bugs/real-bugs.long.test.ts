import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isDetectedBy } from './testing/with-mutant.ts';

const folder = new URL('.', import.meta.url);
const [provoked = ''] = readFileSync(new URL('README.md', import.meta.url), 'utf8').split(
  '## Connections and recovery',
);
const rows = tableOf(provoked).map(([, , , properties = '', bugs = '', file = '']) => {
  return {
    properties: unquoted(properties).split(', '),
    bugs: unquoted(bugs).split(', '),
    file: unquoted(file),
  };
});
/** Where a row names several, the first bug breaks the first property, and so on. */
const breaks = rows.flatMap(({ properties, bugs, file }) =>
  properties.map((property, at) => ({ property, bug: bugs[at] ?? 'no bug', file })),
);

describe('the table of real bugs in README.md', () => {
  it('has a table row for each test file that reproduces a real bug, and a test file for each row', () => {
    const cases = readdirSync(folder).filter(
      (name) => name.endsWith('.test.ts') && name !== 'real-bugs.long.test.ts',
    );
    expect(rows.map(({ file }) => `${file}.slow.test.ts`).sort()).toEqual(cases.sort());
  });

  it.each(rows)('$file names a known bug for each of $properties', ({ properties, bugs }) => {
    expect(bugs).toHaveLength(properties.length);
  });

  it.each(breaks)('$file violates $property with $bug in the code', { timeout: 120_000 }, async (broken) => {
    expect(await isDetectedBy(broken.property, broken.bug, broken.file)).toBe(true);
  });
});

/** Returns the cells of a page's only table, without its header. */
function tableOf(page: string): string[][] {
  return page
    .split('\n')
    .filter((line) => line.startsWith('|'))
    .slice(2)
    .map((line) =>
      line
        .split('|')
        .slice(1, -1)
        .map((cell) => cell.trim()),
    );
}

function unquoted(cell: string): string {
  return cell.replaceAll('`', '');
}
