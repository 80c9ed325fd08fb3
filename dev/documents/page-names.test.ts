import { expect, it } from 'vitest';
import { projectFiles } from './testing/project-files.ts';
import { anchorsOf, manual } from './testing/readme.ts';

it('messages and comments name only pages and headings that the manual has', () => {
  const named = [...projectFiles(/\.(?:tsx?|mjs|json|ya?ml|sh|txt)$/)].flatMap(([path, text]) =>
    [...text.matchAll(/\b(docs\/[\w/-]+\.md)\b(?:#([\w-]+))?/g)].map(([, page, anchor]) => ({
      path,
      page,
      anchor,
    })),
  );
  const missing = named.filter(
    ({ page, anchor }) => !manual.has(page) || (anchor && !anchorsOf(manual.get(page)).includes(anchor)),
  );
  expect(named).not.toEqual([]);
  expect(missing).toEqual([]);
});
