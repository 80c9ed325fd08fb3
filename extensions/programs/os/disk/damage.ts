import type { Stream } from '../../../../sim/index.ts';
import { SECTOR } from './power-loss/file-content.ts';
import { store } from './volume.ts';
import type { Volume } from './volume.ts';

/** Corrupts a disk: overwrites up to one sector of a randomly chosen file with random bytes. */
export function damage(volume: Volume, random: Stream): void {
  const files = [...volume.nodes.values()]
    .filter((inode) => inode.kind === 'file')
    .filter(({ size }) => size > 0);
  if (files.length === 0) return;
  const file = random.pick(files);
  const { size } = file;
  const from = random.int(0, size - 1);
  const to = Math.min(size, from + random.int(1, SECTOR));
  store(file, to);
  for (let at = from; at < to; at += 1) file.data[at] = random.int(0, 255);
}
