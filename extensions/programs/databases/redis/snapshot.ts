import { fsConstants } from '../../os/linux/constants.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { bytesAt } from '../../os/disk/volume.ts';

const NAME = 'dump.rdb';
const { O_CREAT, O_TRUNC, O_WRONLY } = fsConstants;

/**
 * Reads the RDB snapshot, which a server writes on SIGTERM, from the simulated disk. Returns null if there is
 * none.
 */
export function readSnapshot({ files }: RunningProgram): Buffer | null {
  const { root, nodes } = files.disk.volume;
  const node = nodes.get(root.entries.get(NAME) ?? 0);
  return node?.kind === 'file' ? Buffer.from(bytesAt(node)) : null;
}

/** Writes an RDB snapshot to the simulated disk and syncs it. */
export function writeSnapshot({ files }: RunningProgram, data: Buffer): void {
  const descriptor = files.openFile(`/${NAME}`, O_CREAT | O_TRUNC | O_WRONLY, 0o644);
  files.write(descriptor, data, 0);
  files.disk.syncNow(files.inodeOf('fsync', descriptor).id);
  files.disk.syncNow(files.disk.volume.root.id);
  files.close(descriptor);
}

/** A trace note: a server without an append-only file starts after it has ended without saving. */
export interface MemoryLostNote {
  readonly kind: 'memory-lost';
  /** The number of changes that it had not saved. */
  readonly changes: number;
}
