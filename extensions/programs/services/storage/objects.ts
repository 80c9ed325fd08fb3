import { createHash } from 'node:crypto';
import type { StorageState } from './storage-state.ts';

/** A stored S3 object, with its content. */
export interface StoredObject {
  readonly bytes: Buffer;
  readonly etag: string;
  /** The time of the last write, in milliseconds since the Unix epoch. */
  readonly modified: number;
  /** The headers that were stored with the object, and are returned when it is read. */
  readonly headers: Readonly<Record<string, string>>;
}

/** A multipart upload. */
export interface Upload {
  readonly name: string;
  readonly headers: StoredObject['headers'];
  readonly parts: Map<number, Buffer>;
  /** The part list and ETag with which the upload was completed, or null while it is open. */
  completed: { readonly partList: string; readonly etag: string } | null;
}

const MAX_TEXT_LENGTH = 1000;

const stores = new WeakMap<StorageState, ObjectStore>();

/**
 * Holds the full contents of the objects outside the service's state, because they would be too large for
 * properties and traces.
 */
export class ObjectStore {
  readonly uploads = new Map<string, Upload>();
  private readonly state: StorageState;
  private readonly stored = new Map<string, StoredObject>();

  private constructor(state: StorageState) {
    this.state = state;
    // A restored state has only the size of binary contents, so they are filled with zeros.
    for (const [name, { size, etag, text }] of Object.entries(state.objects)) {
      const bytes = text === undefined ? Buffer.alloc(size) : Buffer.from(text);
      this.stored.set(name, { bytes, etag, modified: 0, headers: {} });
    }
  }

  static of(state: StorageState): ObjectStore {
    return stores.getOrInsertComputed(state, () => new ObjectStore(state));
  }

  get(name: string): StoredObject | undefined {
    return this.stored.get(name);
  }

  /** Returns the objects whose names start with a prefix, sorted by name. */
  startingWith(prefix: string): readonly (readonly [string, StoredObject])[] {
    const found = [...this.stored].filter(([name]) => name.startsWith(prefix));
    return found.sort(([a], [b]) => Buffer.compare(Buffer.from(a), Buffer.from(b)));
  }

  put(name: string, stored: StoredObject): void {
    const { bytes, etag } = stored;
    const text = bytes.length <= MAX_TEXT_LENGTH ? bytes.toString() : '\0';
    this.stored.set(name, stored);
    this.state.objects[name] = { size: bytes.length, etag, ...(!/[\0\ufffd]/.test(text) && { text }) };
  }

  delete(name: string): void {
    this.stored.delete(name);
    Reflect.deleteProperty(this.state.objects, name);
  }
}

/** Returns the ETag of a content: its MD5 digest, in quotes. */
export function etagOf(bytes: Buffer): string {
  return `"${createHash('md5').update(bytes).digest('hex')}"`;
}
