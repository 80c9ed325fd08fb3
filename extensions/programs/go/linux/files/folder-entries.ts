/** The bytes of a `struct linux_dirent64` before its name. */
const HEADER_BYTES = 19;

/** An entry of a folder, with its inode number and `st_mode`. */
export interface Entry {
  readonly name: string;
  readonly id: number;
  readonly mode: number;
}

/** Writes as many entries as fit, and removes them from the list. Returns the number of bytes. */
export function writeEntries(entries: Entry[], into: Buffer): number {
  let [at, count] = [0, 0];
  for (const { name, id, mode } of entries) {
    const size = Math.ceil((HEADER_BYTES + Buffer.byteLength(name) + 1) / 8) * 8;
    if (at + size > into.length) break;
    into.fill(0, at, at + size).writeUInt32LE(id, at);
    into.writeUInt16LE(size, at + 16);
    into.writeUInt8(mode >> 12, at + 18);
    into.write(name, at + HEADER_BYTES);
    at += size;
    count += 1;
  }
  entries.splice(0, count);
  return at;
}
