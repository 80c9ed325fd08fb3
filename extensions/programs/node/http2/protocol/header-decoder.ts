import type { Field } from './header-block.ts';
import { decodeHuffman } from './huffman.ts';

type Entry = Pick<Field, 'name' | 'value'>;

const withValues = (name: string, ...values: string[]): Entry[] => values.map((value) => ({ name, value }));
const withoutValues = (names: string): Entry[] => names.split(/\s+/).map((name) => ({ name, value: '' }));

/** The static table of RFC 7541, appendix A. */
const STATIC_TABLE: readonly Entry[] = [
  ...withoutValues(':authority'),
  ...withValues(':method', 'GET', 'POST'),
  ...withValues(':path', '/', '/index.html'),
  ...withValues(':scheme', 'http', 'https'),
  ...withValues(':status', '200', '204', '206', '304', '400', '404', '500'),
  ...withoutValues('accept-charset'),
  ...withValues('accept-encoding', 'gzip, deflate'),
  ...withoutValues(`accept-language accept-ranges accept access-control-allow-origin age allow authorization
    cache-control content-disposition content-encoding content-language content-length content-location content-range
    content-type cookie date etag expect expires from host if-match if-modified-since if-none-match if-range
    if-unmodified-since last-modified link location max-forwards proxy-authenticate proxy-authorization range referer
    refresh retry-after server set-cookie strict-transport-security transfer-encoding user-agent vary via
    www-authenticate`),
];

/** The initial max size of the dynamic table, in bytes. */
const INITIAL_TABLE_BYTES = 4096;
/** The size that an entry has in addition to its name and value. */
const ENTRY_BYTES = 32;

/** The first byte of each representation is at least this (RFC 7541, section 6). */
const FIRST_BYTE = { indexed: 0x80, withIndexing: 0x40, sizeUpdate: 0x20, neverIndexed: 0x10 };

class InvalidBlock extends Error {}

/** Reads the integers and strings of a header block. */
class BlockReader {
  private readonly block: Buffer;
  private at = 0;

  constructor(block: Buffer) {
    this.block = block;
  }

  /** The next byte, or undefined at the end. */
  peek(): number | undefined {
    return this.block[this.at];
  }

  integer(prefixBits: number): number {
    const max = 2 ** prefixBits - 1;
    let value = this.take(1).readUInt8() & max;
    for (let factor = 1, continues = value === max; continues; factor *= 128) {
      const byte = this.take(1).readUInt8();
      value += (byte & 0x7f) * factor;
      continues = byte > 0x7f;
    }
    if (!Number.isSafeInteger(value)) throw new InvalidBlock();
    return value;
  }

  string(): string {
    const first = this.peek();
    const bytes = this.take(this.integer(7));
    const text = first !== undefined && first > 0x7f ? decodeHuffman(bytes) : bytes.toString('latin1');
    if (text === null) throw new InvalidBlock();
    return text;
  }

  private take(count: number): Buffer {
    this.at += count;
    if (this.at > this.block.length) throw new InvalidBlock();
    return this.block.subarray(this.at - count, this.at);
  }
}

/**
 * Decodes the header blocks that one peer sends on a connection (HPACK, RFC 7541). Node programs send only literals,
 * but Go programs compress their headers.
 */
export class HeaderDecoder {
  /** The dynamic table, with the newest entry first. */
  private readonly entries: Entry[] = [];
  /** The size of the entries, which is at most `maxBytes` between two fields. */
  private bytes = 0;
  private maxBytes = INITIAL_TABLE_BYTES;

  /**
   * Returns the fields of the next block, or null if it is invalid. A block may change the dynamic table, so
   * every one must be decoded, in order, even if its stream is gone.
   */
  decode(block: Buffer): readonly Field[] | null {
    const reader = new BlockReader(block);
    const fields: Field[] = [];
    try {
      for (let first = reader.peek(); first !== undefined; first = reader.peek()) {
        if (first >= FIRST_BYTE.indexed)
          fields.push({ ...this.entry(reader.integer(7)), isSensitive: false });
        else if (first >= FIRST_BYTE.withIndexing) {
          const entry = this.literal(reader, 6);
          this.entries.unshift(entry);
          this.bytes += sizeOf(entry);
          fields.push({ ...entry, isSensitive: false });
        } else if (first >= FIRST_BYTE.sizeUpdate) this.maxBytes = reader.integer(5);
        else fields.push({ ...this.literal(reader, 4), isSensitive: first >= FIRST_BYTE.neverIndexed });
        while (this.bytes > this.maxBytes)
          for (const oldest of this.entries.splice(-1)) this.bytes -= sizeOf(oldest);
      }
    } catch (error) {
      if (error instanceof InvalidBlock) return null;
      throw error;
    }
    return fields;
  }

  private literal(reader: BlockReader, prefixBits: number): Entry {
    const index = reader.integer(prefixBits);
    return { name: index === 0 ? reader.string() : this.entry(index).name, value: reader.string() };
  }

  private entry(index: number): Entry {
    const found = STATIC_TABLE[index - 1] ?? this.entries[index - 1 - STATIC_TABLE.length];
    if (found === undefined) throw new InvalidBlock();
    return found;
  }
}

function sizeOf({ name, value }: Entry): number {
  return name.length + value.length + ENTRY_BYTES;
}
