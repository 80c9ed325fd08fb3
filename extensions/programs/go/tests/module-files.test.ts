import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { ModuleFiles } from './module-files.ts';

function filesOfStore(): ModuleFiles {
  const tree = { 'beside.txt': '', 'repo/.git/HEAD': '', 'repo/a.txt': 'a', 'repo/go/store/b.txt': 'b' };
  const root = join(temporaryProject(tree), 'repo');
  const module = { path: 'example.com/app', folder: join(root, 'go') };
  return new ModuleFiles({ root, folder: join(root, 'go/store'), module });
}

it.each([
  ['/src/go/store/b.txt', 'b'],
  ['/src/a.txt', 'a'],
  ['/src/go', 'folder'],
  ['/src/go/store/example.com', 'folder'],
  ['/src/go/store/example.com/app/store/b.txt', 'b'],
  ['/src/go/store/example', undefined],
  ['/src/a.txt/b', undefined],
  ['/beside.txt', undefined],
  ['/srcs', undefined],
])('has at %s: %s', (path, content) => {
  expect(filesOfStore().at(path)?.toString()).toBe(content);
});

it("lists the repository's own names, and starts in the package's folder", () => {
  const files = filesOfStore();

  expect(files.namesIn('/src')).toEqual(['a.txt', 'go']);
  expect(files.namesIn(files.directory)).toEqual(['b.txt']);
});
