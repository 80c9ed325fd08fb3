import { expect, it } from 'vitest';
import { lostNote } from './lost-files.ts';
import { imageOf, volumeWith, writing } from '../testing/volumes.ts';
import type { Change, Inode } from '../volume.ts';

const creating = (name: string, kind: Inode['kind'], target = ''): Change => ({
  kind: 'link',
  folder: 1,
  name,
  node: name.charCodeAt(0),
  creates: { kind, mode: 0, target },
});

it.each<[string, Change[], string[], number?]>([
  ['the same bytes', [writing(2, 0, 'old')], []],
  ['other bytes', [writing(2, 2, 'x')], ['/a']],
  ['a hole at the end', [{ kind: 'truncate', node: 2, size: 9 }], ['/a']],
  ['bytes in a hole', [writing(3, 8, 'x')], ['/hole']],
  ['a removal', [{ kind: 'unlink', folder: 1, name: 'a' }], ['/a']],
  ['the same symlink', [creating('link', 'link', 'a')], []],
  ['another symlink', [creating('link', 'link', 'b')], ['/link']],
  [
    'many empty folders',
    ['f', 'e', 'd', 'c', 'b'].map((name) => creating(name, 'folder')),
    ['/b', '/c', '/d'],
    2,
  ],
])('names the paths that differ after the loss of %s', (_what, changes, files, more = 0) => {
  const durable = volumeWith({ a: 'old', hole: '' });
  durable.apply({ kind: 'truncate', node: 3, size: 9 }, 0);
  durable.apply(creating('link', 'link', 'a'), 0);
  expect(lostNote(imageOf(durable, changes), durable)).toEqual(
    files.length === 0 ? null : { kind: 'lost', files, more },
  );
});
