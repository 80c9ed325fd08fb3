import { constants } from 'node:fs';
import type { RunningProgram } from '../../runtime/running-program.ts';

const NAME = 'dump.rdb';
const { O_CREAT, O_TRUNC, O_WRONLY } = constants;

/** The file with all data that a server writes before it ends by SIGTERM, on the simulated disk of its machine; null: there is none. */
export function readSnapshot({ files }: RunningProgram): Buffer | null {
  const { root, nodes } = files.disk.volume;
  const node = nodes.get(root.entries.get(NAME) ?? 0);
  return node?.kind === 'file' ? Buffer.from(node.data.subarray(0, node.size)) : null;
}

/** Writes it, and makes it durable. */
export function writeSnapshot({ files }: RunningProgram, data: Buffer): void {
  const descriptor = files.openFile(`/${NAME}`, O_CREAT | O_TRUNC | O_WRONLY, 0o644);
  files.write(descriptor, data, 0);
  files.disk.syncNow(files.inodeOf('fsync', descriptor).id);
  files.disk.syncNow(files.disk.volume.root.id);
  files.close(descriptor);
}
