/** The state of {@link storageService}. */
export interface StorageState {
  /**
   * Objects by bucket and key: `'invoices/2026/1.pdf'`. `text` is the content, if that is text of at most 1,000 bytes.
   */
  readonly objects: Record<string, { readonly size: number; readonly etag: string; readonly text?: string }>;
}
