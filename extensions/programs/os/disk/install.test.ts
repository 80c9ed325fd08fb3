import { expect, it } from 'vitest';
import { install } from './install.ts';
import { volumeWith } from './testing/volumes.ts';
import { bytesAt } from './volume.ts';

it('adds missing files and folders, and keeps existing ones', () => {
  const volume = volumeWith({ 'a/old': 'kept' });
  install(volume, ['/a', '/empty'], { 'a/old': 'replaced', '/a/new': 'added' }, 0);
  const inodes = [...volume.nodes.values()].map((each) =>
    each.kind === 'file' ? String(bytesAt(each)) : each.kind === 'folder' && [...each.entries.keys()],
  );
  expect(inodes).toEqual([['a', 'empty'], ['old', 'new'], 'kept', [], 'added']);
});
