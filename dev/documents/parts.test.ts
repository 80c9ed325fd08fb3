import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { manual } from './testing/readme.ts';

const GUIDE_FOLDERS = ['docs/cluster', 'docs/your-code', 'docs/real-machines'];

/** Returns the pages that a page links to, by their paths from the root. */
function linksOf(path: string): string[] {
  const links = (manual.get(path) ?? '').matchAll(/\]\(([\w./-]+\.md)[#)]/g);
  return [...links].map(([, link = '']) => posix.join(posix.dirname(path), link));
}

it.each(GUIDE_FOLDERS)(
  'no handwritten page of %s sends its reader to the guides of another part',
  (folder) => {
    const handwritten = [...manual].filter(
      ([path, page]) => posix.dirname(path) === folder && !page.startsWith('<!-- Generated'),
    );
    const others = GUIDE_FOLDERS.filter((other) => other !== folder);
    const crossings = handwritten.flatMap(([path]) =>
      linksOf(path).flatMap((link) => (others.includes(posix.dirname(link)) ? [{ path, link }] : [])),
    );
    expect(handwritten).not.toEqual([]);
    expect(crossings).toEqual([]);
  },
);

it("the manual's first page lists every page of its parts", () => {
  const listed = linksOf('docs/README.md');
  const pages = [...manual.keys()].filter((path) =>
    [...GUIDE_FOLDERS, 'docs/guides', 'docs/reference'].includes(posix.dirname(path)),
  );
  expect(pages.filter((path) => !listed.includes(path))).toEqual([]);
});
