/** A query of {@link mongodb}: the documents of a collection that match `filter`, passed through `pipeline`. */
export interface MongodbQuery {
  readonly collection: string;
  /** The filter that documents must match. Default: all documents. */
  readonly filter?: Readonly<Record<string, unknown>>;
  /** The stages of an aggregation. */
  readonly pipeline?: readonly Readonly<Record<string, unknown>>[];
}
