import { reportUnsimulated, unsupported } from '../../../node/unsupported/unsupported.ts';
import { bytesAt } from '../../../os/disk/volume.ts';
import type { FileInode, Inode } from '../../../os/disk/volume.ts';
import { ERRNO } from '../errno.ts';
import type { GoMemory } from '../memory.ts';

const PAGE_BYTES = 4096;
/** A large mapping of a file has at least this much memory behind it, and at least four times the size of the file. */
const MIN_WINDOW_BYTES = 64 << 20;

/** Mappings are searched for changes in pieces of this size, and page by page only within a piece that differs. */
const PIECE_BYTES = 256 << 10;
const ZEROS = Buffer.alloc(PIECE_BYTES);

const ALIASED_WRITE = 'a write to a page that is mapped twice';
const ALIAS_HINT = 'The other mapping shows it only after the next call that uses the file.';

/** Memory outside Go's heap. All of it beyond the first `used` bytes is zero. */
export interface Window {
  readonly start: number;
  readonly size: number;
  used: number;
}

/** What a mapping needs of an open file. */
export interface MappedFile {
  readonly node: Inode;
  writeMapped(bytes: Buffer, position: number): void;
  retain(): void;
  release(): void;
}

/** The arguments of `mmap`. */
export interface MappingRequest {
  /** Null for anonymous memory. */
  readonly file: MappedFile | null;
  readonly offset: number;
  readonly length: number;
  readonly isWritable: boolean;
  readonly isShared: boolean;
}

interface Mapping extends MappingRequest {
  readonly window: Window;
}

/**
 * The memory mappings of a process. WebAssembly has no virtual memory, so each is a copy of a part of a file. It follows
 * the file's changes, and its own changes are written back before any call uses the file.
 *
 * Databases map far more than they use: etcd maps 10 GiB, and WebAssembly has 4. Linux forbids an access beyond the end
 * of the file, so only a window at the start of a mapping has memory behind it.
 */
export class Mappings {
  readonly windows: Window[] = [];
  private readonly mapped = new Map<number, Mapping>();
  private readonly memory: GoMemory;
  private readonly reserve: (size: number) => number | null;

  constructor(memory: GoMemory, reserve: (size: number) => number | null) {
    this.memory = memory;
    this.reserve = reserve;
  }

  /** Returns the address of a new mapping, or ENOMEM. */
  map(request: MappingRequest): number {
    const node = fileOf(request);
    const size = Math.min(
      request.length,
      node === null ? Infinity : Math.max(MIN_WINDOW_BYTES, 4 * node.size),
    );
    const window = this.windowOf(Math.ceil(size / PAGE_BYTES) * PAGE_BYTES);
    if (window === null) return ERRNO.ENOMEM;
    const mapping = { ...request, window };
    if (request.isWritable) window.used = window.size;
    if (node !== null) {
      this.writeBack(node);
      this.copy(mapping, node, request.offset, node.size);
    }
    request.file?.retain();
    this.mapped.set(window.start, mapping);
    return window.start;
  }

  /** Returns false unless a whole mapping begins at the address. */
  unmap(address: number, length: number): boolean {
    const mapping = this.mapped.get(address);
    if (mapping === undefined || length < mapping.length) return false;
    const { window, file } = mapping;
    if (file !== null) this.writeBack(file.node);
    this.mapped.delete(address);
    this.clear(window.start, window.used);
    window.used = 0;
    file?.release();
    return true;
  }

  /** The mapping that contains an address. */
  at(address: number): MappingRequest | undefined {
    return [...this.mapped.values()].find(
      ({ window: { start, size } }) => address >= start && address < start + size,
    );
  }

  /** Shows in the mappings of a file that its bytes from `from` to `to` have changed, or its size. */
  refresh(node: Inode, from: number, to: number): void {
    for (const mapping of this.mapped.values()) {
      // A private mapping that can be written is a snapshot.
      if (mapping.file?.node !== node || node.kind !== 'file' || (mapping.isWritable && !mapping.isShared))
        continue;
      const { window, offset } = mapping;
      const end = Math.max(0, node.size - offset);
      if (from === to && end < window.used) this.clear(window.start + end, window.used - end);
      this.copy(mapping, node, from, to);
    }
  }

  /** Writes to a file, or to all files for null, the pages that the program has changed in shared mappings. */
  writeBack(only: Inode | null): void {
    for (const mapping of this.mapped.values()) {
      const { file, window, offset, isWritable, isShared } = mapping;
      const node = fileOf(mapping);
      if (!isWritable || !isShared || file === null || node === null || (only !== null && only !== node))
        continue;
      const end = Math.min(window.size, node.size - offset);
      const bytesIn = (at: number, size: number): Buffer =>
        this.memory.slice(window.start + at, Math.min(size, end - at));
      for (let piece = 0; piece < end; piece += PIECE_BYTES) {
        if (hasBytes(node, offset + piece, bytesIn(piece, PIECE_BYTES))) continue;
        for (let at = piece; at < Math.min(end, piece + PIECE_BYTES); at += PAGE_BYTES) {
          const [page, position] = [bytesIn(at, PAGE_BYTES), offset + at];
          if (hasBytes(node, position, page)) continue;
          if (this.isAliased(mapping, position)) reportUnsimulated(ALIASED_WRITE, ALIAS_HINT);
          file.writeMapped(page, position);
          this.refresh(node, position, position + page.length);
        }
      }
    }
  }

  /** Whether another shared mapping shows the same position of a mapping's file. */
  private isAliased(mapping: Mapping, position: number): boolean {
    return [...this.mapped.values()].some(
      (other) =>
        other !== mapping &&
        other.isShared &&
        fileOf(other) === fileOf(mapping) &&
        position >= other.offset &&
        position < other.offset + other.length,
    );
  }

  /** Zeroes memory. It skips what is zero already, because a write would commit its pages. */
  private clear(start: number, size: number): void {
    for (let at = 0; at < size; at += PIECE_BYTES) {
      const piece = this.memory.slice(start + at, Math.min(PIECE_BYTES, size - at));
      if (!isZero(piece)) piece.fill(0);
    }
  }

  private copy({ window, offset, length }: Mapping, node: FileInode, from: number, to: number): void {
    if (Math.min(length, node.size - offset) > window.size)
      unsupported(
        'a mapped file that has grown fourfold, and beyond 64 MiB',
        'Map it again after it has grown, or keep it smaller.',
        fileOf,
      );
    // The hole at the end of a file is zero in the window already.
    const [first, last] = [Math.max(from, offset), Math.min(to, node.data.length, offset + window.size)];
    if (first >= last) return;
    bytesAt(node, first, last).copy(this.memory.slice(window.start + first - offset, last - first));
    window.used = Math.max(window.used, last - offset);
  }

  private windowOf(size: number): Window | null {
    // A small mapping must not take the window that the next large one needs.
    const fits = (each: Window): boolean =>
      each.size >= size && each.size <= Math.max(2 * size, MIN_WINDOW_BYTES);
    const free = this.windows.find((each) => fits(each) && !this.mapped.has(each.start));
    if (free !== undefined) return free;
    const start = this.reserve(size);
    if (start === null) return null;
    const window = { start, size, used: 0 };
    this.windows.push(window);
    return window;
  }
}

/** Whether a file has these bytes, at most a piece, at a position. */
function hasBytes(node: FileInode, position: number, bytes: Buffer): boolean {
  return position >= node.data.length
    ? isZero(bytes)
    : bytes.equals(bytesAt(node, position, position + bytes.length));
}

function isZero(piece: Buffer): boolean {
  return ZEROS.compare(piece, 0, piece.length, 0, piece.length) === 0;
}

function fileOf({ file }: MappingRequest): FileInode | null {
  return file?.node.kind === 'file' ? file.node : null;
}
