/** A machine's files at its first start, by path. */
export type InitialFiles = Readonly<Record<string, string | Uint8Array>>;
