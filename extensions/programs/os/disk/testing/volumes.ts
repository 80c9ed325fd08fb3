import { install } from '../install.ts';
import type { DiskImage, JournalEntry } from '../journal.ts';
import { Volume } from '../volume.ts';
import type { Change } from '../volume.ts';

/** A volume whose root is inode 1, and whose files have the following numbers in turn. */
export function volumeWith(files: Record<string, string>): Volume {
  const volume = new Volume(0);
  install(volume, [], files, 0);
  return volume;
}

/** A disk image whose journal has these changes, from position 11 on. */
export function imageOf(durable: Volume, changes: readonly JournalEntry['change'][]): DiskImage {
  const last = changes.reduce<JournalEntry | null>(
    (before, change, at) => ({ before, position: 11 + at, at, change }),
    null,
  );
  return { durable, last };
}

/** The change that writes a text into a file. */
export function writing(node: number, position: number, text: string): Change {
  return { kind: 'write', node, position, data: Buffer.from(text) };
}
