import { posix } from 'node:path';
import type { Volume } from './volume.ts';
import type { InitialFiles } from '../../../../platform/programs/loadable-process.ts';

/** Creates the folders and files that do not exist on a volume yet. */
export function install(volume: Volume, folders: readonly string[], files: InitialFiles, now: number): void {
  const ensureInode = (path: string, content?: InitialFiles[string]): number => {
    if (path === '/') return volume.root.id;
    const folder = ensureInode(posix.dirname(path));
    const name = posix.basename(path);
    const found = volume.nodes.get(folder);
    const existing = found?.kind === 'folder' ? found.entries.get(name) : undefined;
    if (existing !== undefined) return existing;
    const node = volume.nextInodeNumber();
    const creates =
      content === undefined
        ? ({ kind: 'folder', mode: 0o755 } as const)
        : ({ kind: 'file', mode: 0o644 } as const);
    volume.apply({ kind: 'link', folder, name, node, creates }, now);
    if (content !== undefined)
      volume.apply({ kind: 'write', node, position: 0, data: Buffer.from(content) }, now);
    return node;
  };
  for (const path of folders) ensureInode(path);
  for (const [path, content] of Object.entries(files)) ensureInode(posix.resolve('/', path), content);
}
