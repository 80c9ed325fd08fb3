import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { formatted } from '../lint/testing/format.ts';
import { FOUND, foundBugs } from './testing/bugs.ts';
import type { FoundBug } from './testing/bugs.ts';

const PAGE = join(FOUND, 'README.md');
const bugs = foundBugs();
const counted = `${bugs.length} bugs in ${new Set(bugs.map((bug) => bug.package)).size} published packages`;

function rowOf({ folder, package: name, version, summary, downloads, report }: FoundBug): string {
  const cells = [
    `[${name} ${version}](${folder}/README.md)`,
    summary,
    downloads === null ? 'not known' : Number(downloads.toPrecision(2)).toLocaleString('en'),
    report === null ? 'none found' : `[report](${report})`,
  ];
  return `| ${cells.join(' | ')} |`;
}

it('the README of this folder lists each bug; `-u` updates its table', async () => {
  const page = readFileSync(PAGE, 'utf8');
  const rows = bugs.toSorted((a, b) => (b.downloads ?? 0) - (a.downloads ?? 0)).map(rowOf);
  const table = ['| package | bug | downloads a month | earlier report |', '| - | - | -: | - |', ...rows];
  const renewed = page.replace(/(?<=^## The bugs\n\n)(?:\|.*\n)*/m, () => `${table.join('\n')}\n`);
  await expect(await formatted(PAGE, renewed)).toMatchFileSnapshot(PAGE);
});

it.each(['README.md', 'docs/evidence.md'])('%s states the correct number of bugs', (page) => {
  expect(readFileSync(join(FOUND, '../..', page), 'utf8')).toContain(counted);
});

it.each(bugs)('$folder has a pinned version', ({ version }) => {
  expect(version).toMatch(/^\d+\.\d+\.\d+/);
});
