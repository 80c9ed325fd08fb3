/** An inode: a file, a folder or a symlink. */
export type Inode = FileInode | FolderInode | SymlinkInode;

interface Attributes {
  readonly id: number;
  mode: number;
  /** Times in milliseconds since 1970. Reads do not update `accessed`, as with `noatime`, which most servers use. */
  accessed: number;
  modified: number;
  changed: number;
  readonly created: number;
}

/** A file. */
export interface FileInode extends Attributes {
  readonly kind: 'file';
  /**
   * The stored bytes. The buffer may be larger than `size`. It is smaller if the file ends in a hole, as the files do
   * that databases preallocate. {@link bytesAt} reads through a hole.
   */
  data: Buffer;
  size: number;
  /** The path of the project file that this file is a copy of. It is cleared once the file is written to. */
  projectPath?: string | undefined;
}

/** A folder, with inode numbers by name. */
export interface FolderInode extends Attributes {
  readonly kind: 'folder';
  /**
   * The inode numbers by name. Only `Volume.setEntry` may change them, because it maintains the link counts.
   */
  readonly entries: Map<string, number>;
}

/** A symbolic link. */
export interface SymlinkInode extends Attributes {
  readonly kind: 'link';
  /** The path that the symlink points to. */
  readonly target: string;
}

/** A change to a volume. Inodes are given by number, so that a change keeps its meaning after others are lost. */
export type Change =
  | { readonly kind: 'write'; readonly node: number; readonly position: number; readonly data: Buffer }
  | { readonly kind: 'truncate'; readonly node: number; readonly size: number }
  | {
      readonly kind: 'attributes';
      readonly node: number;
      readonly mode?: number;
      readonly accessed?: number;
      readonly modified?: number;
    }
  /** Adds a directory entry for an inode. If `creates` is given, the inode is new. */
  | {
      readonly kind: 'link';
      readonly folder: number;
      readonly name: string;
      readonly node: number;
      readonly creates?: { readonly kind: Inode['kind']; readonly mode: number; readonly target?: string };
    }
  | { readonly kind: 'unlink'; readonly folder: number; readonly name: string }
  | { readonly kind: 'rename'; readonly from: DirectoryEntry; readonly to: DirectoryEntry };

/** A directory entry. */
export interface DirectoryEntry {
  readonly folder: number;
  readonly name: string;
}

const ROOT = 1;

/** A file system: its inodes by number. */
export class Volume {
  /** An unlinked inode stays here, so that open descriptors still work. `copy` leaves it out. */
  readonly nodes = new Map<number, Inode>();
  /**
   * The paths of the project files that have already been copied to the volume. If one of them is missing, a
   * program has removed it.
   */
  readonly copiedProjectPaths = new Set<string>();
  /** How many directory entries name each inode. */
  private readonly linkCounts = new Map<number, number>();
  /** The highest inode number given out so far. */
  private created = ROOT;

  constructor(now: number) {
    this.nodes.set(ROOT, newFolderInode(ROOT, 0o755, now));
  }

  get root(): FolderInode {
    return this.nodes.get(ROOT) as FolderInode;
  }

  /** A new inode number. */
  nextInodeNumber(): number {
    this.created += 1;
    return this.created;
  }

  /**
   * Applies a change at `now`, in milliseconds since 1970. Nothing is validated or journaled here. After a
   * power loss, only some changes are replayed, so a change to a missing inode is ignored.
   */
  apply(change: Change, now: number): void {
    switch (change.kind) {
      case 'write': {
        const file = this.file(change.node);
        if (file !== undefined) writeTo(file, change.position, change.data, now);
        return;
      }
      case 'truncate': {
        const file = this.file(change.node);
        if (file !== undefined) resize(file, change.size, now);
        return;
      }
      case 'attributes': {
        const node = this.nodes.get(change.node);
        if (node === undefined) return;
        node.mode = change.mode ?? node.mode;
        node.accessed = change.accessed ?? node.accessed;
        node.modified = change.modified ?? node.modified;
        node.changed = now;
        return;
      }
      case 'link':
        if (change.creates !== undefined) {
          const { kind, mode, target = '' } = change.creates;
          // After a power loss, the journal is applied to an older volume, which has not counted these nodes.
          this.created = Math.max(this.created, change.node);
          const newInode =
            kind === 'file'
              ? newFileInode(change.node, mode, now)
              : kind === 'folder'
                ? newFolderInode(change.node, mode, now)
                : {
                    kind,
                    id: change.node,
                    mode,
                    accessed: now,
                    modified: now,
                    changed: now,
                    created: now,
                    target,
                  };
          this.nodes.set(change.node, newInode);
        }
        this.addEntry(change, change.node, now);
        return;
      case 'unlink':
        this.removeEntry(change, now);
        return;
      case 'rename': {
        const node = this.nodeAt(change.from);
        if (node === undefined) return;
        this.removeEntry(change.from, now);
        this.addEntry(change.to, node, now);
      }
    }
  }

  /** A deep copy, without unlinked inodes. Without `hasData`, each file of the copy is one hole. */
  copy({ hasData = true } = {}): Volume {
    const copy = new Volume(0);
    copy.created = this.created;
    for (const path of this.copiedProjectPaths) copy.copiedProjectPaths.add(path);
    for (const id of this.reachable()) {
      const node = this.nodes.get(id);
      if (node === undefined) continue;
      if (node.kind === 'folder') for (const entry of node.entries.values()) copy.countLinks(entry, 1);
      copy.nodes.set(
        id,
        node.kind === 'file'
          ? { ...node, data: Buffer.from(node.data.subarray(0, hasData ? node.size : 0)) }
          : node.kind === 'folder'
            ? { ...node, entries: new Map(node.entries) }
            : { ...node },
      );
    }
    return copy;
  }

  /** The link count of an inode. A folder's includes its own `.` and the `..` of its subfolders. */
  linkCountOf(id: number): number {
    const folder = this.folder(id);
    if (folder !== undefined)
      return 2 + [...folder.entries.values()].filter((entry) => this.folder(entry) !== undefined).length;
    return this.linkCounts.get(id) ?? 0;
  }

  /** Points a name in a folder at an inode, or removes the name if `node` is undefined. */
  setEntry({ entries }: FolderInode, name: string, node: number | undefined): void {
    const replaced = entries.get(name);
    if (replaced !== undefined) this.countLinks(replaced, -1);
    if (node === undefined) {
      entries.delete(name);
    } else {
      entries.set(name, node);
      this.countLinks(node, 1);
    }
  }

  file(id: number): FileInode | undefined {
    const node = this.nodes.get(id);
    return node?.kind === 'file' ? node : undefined;
  }

  folder(id: number): FolderInode | undefined {
    const node = this.nodes.get(id);
    return node?.kind === 'folder' ? node : undefined;
  }

  /** The inode number that a directory entry names, if the entry exists. */
  nodeAt({ folder, name }: DirectoryEntry): number | undefined {
    return this.folder(folder)?.entries.get(name);
  }

  private countLinks(id: number, added: number): void {
    this.linkCounts.set(id, (this.linkCounts.get(id) ?? 0) + added);
  }

  private reachable(): ReadonlySet<number> {
    const found = new Set([ROOT]);
    // Ids added during the loop are visited too.
    for (const id of found) {
      const node = this.nodes.get(id);
      if (node?.kind === 'folder') for (const entry of node.entries.values()) found.add(entry);
    }
    return found;
  }

  private addEntry({ folder, name }: DirectoryEntry, node: number, now: number): void {
    const found = this.folder(folder);
    if (found === undefined) return;
    this.setEntry(found, name, node);
    found.modified = now;
  }

  private removeEntry({ folder, name }: DirectoryEntry, now: number): void {
    const found = this.folder(folder);
    if (found?.entries.has(name) !== true) return;
    this.setEntry(found, name, undefined);
    found.modified = now;
  }
}

function newFileInode(id: number, mode: number, now: number): FileInode {
  return { kind: 'file', ...newAttributes(id, mode, now), data: Buffer.alloc(0), size: 0 };
}

function newFolderInode(id: number, mode: number, now: number): FolderInode {
  return { kind: 'folder', ...newAttributes(id, mode, now), entries: new Map() };
}

function newAttributes(id: number, mode: number, now: number): Attributes {
  return { id, mode, accessed: now, modified: now, changed: now, created: now };
}

/** The content of a file from `from` to before `to`, as far as the file reaches. It may be a view of the file's buffer. */
export function bytesAt({ data, size }: FileInode, from = 0, to = size): Buffer {
  const end = Math.min(to, size);
  const stored = data.subarray(from, end);
  return end <= data.length || from >= end ? stored : Buffer.concat([stored], end - from);
}

/** Fills the hole of a file up to `end`, so that its buffer can be changed there. */
export function store(file: FileInode, end: number): void {
  if (end <= file.data.length) return;
  const larger = Buffer.alloc(Math.max(end, 2 * file.data.length));
  file.data.copy(larger, 0, 0, file.size);
  file.data = larger;
}

function writeTo(file: FileInode, position: number, data: Buffer, now: number): void {
  const end = position + data.length;
  if (end > file.size) resize(file, end, now);
  store(file, end);
  data.copy(file.data, position);
  file.projectPath = undefined;
  file.modified = now;
}

/** Resizes a file, filling any extension with zeros. */
function resize(file: FileInode, size: number, now: number): void {
  file.data.subarray(Math.min(size, file.size), Math.max(size, file.size)).fill(0);
  file.size = size;
  file.projectPath = undefined;
  file.modified = now;
}
