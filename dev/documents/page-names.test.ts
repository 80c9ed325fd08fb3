import { expect, it } from 'vitest';
import { projectFiles } from './testing/project-files.ts';
import { manual } from './testing/readme.ts';

it('messages and comments name only pages that the manual has', () => {
  const named = [...projectFiles(/\.(?:tsx?|mjs|json|ya?ml|sh|txt)$/)].flatMap(([path, text]) =>
    [...text.matchAll(/\bdocs\/[\w/-]+\.md\b/g)].map(([page]) => ({ path, page })),
  );
  expect(named).not.toEqual([]);
  expect(named.filter(({ page }) => !manual.has(page))).toEqual([]);
});
