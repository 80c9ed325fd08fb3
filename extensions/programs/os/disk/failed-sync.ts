import { entriesOf } from './journal.ts';
import type { DiskImage } from './journal.ts';
import { bytesAt } from './volume.ts';
import type { Change, FileInode } from './volume.ts';

/**
 * Returns the writes that undo a file's unsynced writes; none if it has no unsynced data. A sync that is still in
 * progress covers the writes up to the journal position `syncing`.
 *
 * When write-back fails, Linux reports the error once, and marks the pages as clean. So a second sync succeeds, and the
 * data is lost as soon as the pages leave the cache. Here they leave it at once. The file keeps its size.
 */
export function discardingWrites(image: DiskImage, file: FileInode, syncing: number): readonly Change[] {
  const entries = entriesOf(image);
  const synced = entries.reduce(
    (upTo, { change }) =>
      change.kind === 'synced' && change.node === file.id ? Math.max(upTo, change.upTo) : upTo,
    syncing,
  );
  const device = image.durable.copy();
  const ranges: (readonly [from: number, to: number])[] = [];
  for (const { change, position, at } of entries) {
    if (change.kind === 'synced' || !('node' in change) || change.node !== file.id) continue;
    if (change.kind !== 'write' || position <= synced) device.apply(change, at);
    else ranges.push([change.position, Math.min(file.size, change.position + change.data.length)]);
  }
  const stored = device.file(file.id);
  return ranges.flatMap(([from, to]) => {
    if (from >= to) return [];
    const data = Buffer.concat(
      stored === undefined ? [Buffer.alloc(0)] : [bytesAt(stored, from, to)],
      to - from,
    );
    return { kind: 'write', node: file.id, position: from, data } as const;
  });
}
