import { expect, it } from 'vitest';
import { contentOf, formatFileAction, tracedFileAction } from './file-action.ts';
import type { FileAction } from './file-action.ts';

it.each<[Partial<FileAction>, string]>([
  [{ text: ' text\n' }, 'reads /a: text'],
  [{ text: '', before: 'bob' }, 'reads /a: nothing (just before the change by bob)'],
  [{ kind: 'write', size: 7 }, 'writes /a: 7 bytes'],
  [{ kind: 'write', size: 7, requested: 9 }, 'writes only 7 of 9 bytes to /a, without an error'],
  [{ kind: 'look', age: 2000 }, 'stats /a (changed 2 s before)'],
  [{ kind: 'fail', code: 'ENOENT' }, 'finds no /a'],
  [{ kind: 'fail', code: 'ENOSPC' }, 'fails with ENOSPC at /a'],
  [
    { kind: 'rename', file: '/abcdefghijklmnopqrstuvwx', to: '/abcdefghijklmnopqrstuvwxy' },
    'renames /abcdefghijklmnopqrstuvwx to /abcdefghijkl…rstuvwxy',
  ],
])('describes %j', (action, text) => {
  expect(formatFileAction({ kind: 'read', file: '/a', ...action })).toBe(text);
});

it.each<[FileAction, object]>([
  [{ kind: 'look', file: '/mount/a' }, { reads: ['/a'] }],
  [{ kind: 'write', file: '/mount/a' }, { changes: ['/a'] }],
  [
    { kind: 'rename', file: '/mount/a', to: '/mount/b' },
    { reads: ['/a'], changes: ['/a', '/b'] },
  ],
])('gives the paths of %j from the root of its disk', (did, paths) => {
  expect(tracedFileAction(did, '/mount')).toStrictEqual({ did, ...paths });
});

it('keeps the start of a text, and only the size of binary data', () => {
  expect(contentOf(Buffer.alloc(2001, 'x'))).toEqual({ size: 2001, text: 'x'.repeat(2000) });
  expect(contentOf(Buffer.from('a\0'))).toEqual({ size: 2 });
});
