/** What properties see of a storage service. */
export interface StorageState {
  /** By bucket and key: `'invoices/2026/1.pdf'`. `text`: the content, if it is a text of at most 1,000 bytes. */
  readonly objects: Record<string, { readonly size: number; readonly etag: string; readonly text?: string }>;
}
