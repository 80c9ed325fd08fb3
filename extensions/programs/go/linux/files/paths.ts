import type { Inode, Volume } from '../../../os/disk/volume.ts';
import { ERRNO, fail } from '../errno.ts';
import type { LinuxProcess } from '../linux-process.ts';
import { DiskFile } from './disk-file.ts';

/** The descriptor that stands for the working directory. */
export const AT_FDCWD = -100;

const COMMAND = /^(?:\/usr(?:\/local)?)?\/s?bin\/([^/]+)$/;

/** The files that show the kernel's state. */
const KERNEL_FILE = /^\/(?:proc|sys|dev)\//;

/** Reads the path argument of a call such as `openat`, and makes it independent of the folder's descriptor. */
export function pathAt(process: LinuxProcess, folder: number, pointer: number): string {
  const name = process.memory.text(pointer);
  const [, command] = COMMAND.exec(name) ?? [];
  if (command !== undefined && name !== process.running.invocation.file)
    process.missing.add(`the command ${command}`);
  else if (KERNEL_FILE.test(name)) process.missing.add(kernelFileLabel(name));
  if (folder === AT_FDCWD || name === '' || name.startsWith('/')) return name;
  return `${pathOfFolder(process, folder)}/${name}`.replace(/^\/\//, '/');
}

/** Names a file of the kernel without its process ids, so that `tolerate` can match it. */
export function kernelFileLabel(path: string): string {
  return `the file ${path.replace(/\/\d+\b/g, '/N')}`;
}

/** The current path of an open folder, which may have been renamed or removed since. */
export function pathOfFolder({ descriptors, running }: LinuxProcess, descriptor: number): string {
  const file = descriptors.get(descriptor);
  if (!(file instanceof DiskFile) || file.node.kind !== 'folder') return fail(ERRNO.ENOTDIR);
  const { volume } = running.files.storeOf(file.node);
  return search(volume, volume.root, file.node)?.replace(/^$/, '/') ?? fail(ERRNO.ENOENT);
}

function search(volume: Volume, from: Inode | undefined, wanted: Inode): string | undefined {
  if (from === wanted) return '';
  if (from?.kind !== 'folder') return undefined;
  for (const [name, id] of from.entries) {
    const rest = search(volume, volume.nodes.get(id), wanted);
    if (rest !== undefined) return `/${name}${rest}`;
  }
  return undefined;
}
