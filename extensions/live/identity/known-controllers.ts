import { readFile, realpath, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { NodeIndex } from '../../../sim/index.ts';
import { PRIVATE_FILE } from '../storage/durable-folder.ts';
import { nodeNumber } from './node-number.ts';

/**
 * The file in a controller's data directory that lists the known controller names. It affects only what
 * operators see.
 */
const FILE = 'controllers.json';

/**
 * Maps node ids to controller names, and persists the names. The Raft log has only node ids, and a
 * disconnected peer cannot report its name.
 */
export class KnownControllers {
  private readonly path: string;
  private readonly ids: Map<NodeIndex, string>;
  private writing: Promise<void> = Promise.resolve();

  private constructor(path: string, ids: readonly string[]) {
    this.path = path;
    this.ids = new Map(ids.map((id) => [nodeNumber(id), id]));
  }

  static async in(folder: string, own: string): Promise<KnownControllers> {
    const path = join(await realpath(folder).catch(() => folder), FILE);
    const known = await readFile(path, 'utf8')
      .then(idsIn)
      .catch(() => []);
    return new KnownControllers(path, [...known, own]);
  }

  nameOf(node: NodeIndex): string {
    return this.ids.get(node) ?? `node ${node}`;
  }

  has(id: string): boolean {
    return this.ids.get(nodeNumber(id)) === id;
  }

  add(id: string): void {
    const node = nodeNumber(id);
    if (this.ids.get(node) === id) return;
    this.ids.set(node, id);
    const text = JSON.stringify([...this.ids.values()].sort());
    // A failed write is ignored, because the names can be learned again.
    this.writing = this.writing.then(() => this.write(text)).catch(() => undefined);
  }

  private async write(text: string): Promise<void> {
    await writeFile(`${this.path}.new`, text, { mode: PRIVATE_FILE });
    await rename(`${this.path}.new`, this.path);
  }
}

function idsIn(text: string): readonly string[] {
  const ids: unknown = JSON.parse(text);
  return Array.isArray(ids) ? ids.filter((id) => typeof id === 'string') : [];
}
