import { createHash } from 'node:crypto';
import type { StorageState } from './storage-state.ts';

/** An object with its content. */
export interface Stored {
  readonly bytes: Buffer;
  readonly etag: string;
  /** In milliseconds since 1970. */
  readonly modified: number;
  /** Those that it was written with, and is read with. */
  readonly headers: Readonly<Record<string, string>>;
}

/** An object that is written in parts. */
export interface Upload {
  readonly name: string;
  readonly headers: Stored['headers'];
  readonly parts: Map<number, Buffer>;
  /** The request that completed it, and the result; null while it is open. */
  completed: { readonly partList: string; readonly etag: string } | null;
}

const MAX_TEXT_LENGTH = 1000;

const stores = new WeakMap<StorageState, Objects>();

/** The contents that belong to a state, which would be too large for properties and traces. */
export class Objects {
  readonly uploads = new Map<string, Upload>();
  private readonly state: StorageState;
  private readonly stored = new Map<string, Stored>();

  private constructor(state: StorageState) {
    this.state = state;
    // A restored state has no binary contents: they keep only their size.
    for (const [name, { size, etag, text }] of Object.entries(state.objects)) {
      const bytes = text === undefined ? Buffer.alloc(size) : Buffer.from(text);
      this.stored.set(name, { bytes, etag, modified: 0, headers: {} });
    }
  }

  static of(state: StorageState): Objects {
    const objects = stores.get(state) ?? new Objects(state);
    stores.set(state, objects);
    return objects;
  }

  get(name: string): Stored | undefined {
    return this.stored.get(name);
  }

  /** In the order of their names. */
  startingWith(prefix: string): readonly (readonly [string, Stored])[] {
    const found = [...this.stored].filter(([name]) => name.startsWith(prefix));
    return found.sort(([a], [b]) => Buffer.compare(Buffer.from(a), Buffer.from(b)));
  }

  put(name: string, stored: Stored): void {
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

/** The tag of a content, in quotes. */
export function etagOf(bytes: Buffer): string {
  return `"${createHash('md5').update(bytes).digest('hex')}"`;
}
