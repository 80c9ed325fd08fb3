/** The files of a machine at its first start, by their paths. */
export type InitialFiles = Readonly<Record<string, string | Uint8Array>>;
