import { posix } from 'node:path';
import { ImpureProcessError } from '../../../../sim/index.ts';
import type { FileStore } from '../disk/file-store.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import type { ProgramProcess } from '../../../../platform/programs/loadable-process.ts';
import { networkDiskOf } from './network-disk.ts';

/** Shared-disk node names, by mount point. */
export type Mounts = Readonly<Record<string, string>>;

/**
 * Validates mounts, and normalizes their paths.
 *
 * @throws {TypeError} if a mount is invalid
 */
export function validateMounts(mounts: Mounts): Mounts {
  const entries = Object.entries(mounts).map(([path, node]) => [posix.resolve('/', path), node] as const);
  for (const [path, node] of entries) {
    if (path === '/' || typeof node !== 'string')
      throw new TypeError("program: mounts must map folders to node names, such as { '/shared': 'nas' }");
    const outer = entries.find(([other]) => path.startsWith(`${other}/`));
    if (outer !== undefined) throw new TypeError(`program: ${path} cannot be mounted inside ${outer[0]}`);
  }
  return Object.fromEntries(entries);
}

/**
 * The disks that a program has mounted, by path.
 *
 * @param at where the mounts were declared
 * @throws {ImpureProcessError} if a node is not a shared disk: the system is invalid, so no run of it is meaningful
 */
export function resolveMounts(
  mounts: Mounts,
  { name, nodes, out }: Kernel,
  at?: Error,
): ReadonlyMap<string, FileStore> {
  const entries = Object.entries(mounts).map(([path, node]) => {
    const server = nodes.indexOf(node);
    const process = server < 0 ? undefined : out.peer?.(server).process;
    const files = (process as Partial<ProgramProcess> | undefined)?.sharedFiles;
    if (files !== undefined) return [path, networkDiskOf(nodes, server, files)] as const;
    const message = `${name} mounts '${node}' at ${path}, but there is no shared disk of that name. Add the node ${node}: sharedDisk().`;
    throw new ImpureProcessError('call', message, at ?? new Error('mounted here'));
  });
  return new Map(entries);
}
