import type { Disk as StoredDisk, HostOutbox, ProcessTypes } from '../../../../../sim/index.ts';
import { Kernel } from '../../../runtime/kernel.ts';
import { hostFor } from '../../machines/host.ts';
import { Disk } from '../disk.ts';
import { Files } from '../files.ts';
import type { DiskImage } from '../journal.ts';

/** An outbox that only stores the durable disk image. */
export function outbox(keep: (durable: unknown) => void): HostOutbox<ProcessTypes> {
  const nothing = (): void => {};
  return {
    nodes: ['a'],
    disk: { isFull: false, latency: [1000, 1000] },
    keep,
    save: keep,
    send: nothing,
    setTimer: nothing,
    clearTimer: nothing,
    respond: nothing,
    note: nothing,
    halt: nothing,
  };
}

/** Returns the files of a machine that boots from this disk. */
export function bootMachine(
  found: StoredDisk<ProcessTypes>,
  incarnation: number,
  out: HostOutbox<ProcessTypes>,
): { files: Files; kernel: Kernel } {
  const kernel = new Kernel(hostFor(0, null, out), 0, incarnation, 0, out);
  return { files: new Files(new Disk(found, kernel, null), new Map()), kernel };
}

/** Creates a machine with an empty disk, with access to the image that the world stores for it. */
export function machine(): { files: Files; kept: () => DiskImage; wait: () => void } {
  let image: unknown = null;
  const out = outbox((durable) => {
    image = durable;
  });
  const { files, kernel } = bootMachine({ kind: 'blank' }, 1, out);
  return {
    files,
    kept: () => {
      files.disk.settle();
      return image as DiskImage;
    },
    wait: () => {
      kernel.begin(kernel.now + 1000, out);
      kernel.wake();
    },
  };
}
